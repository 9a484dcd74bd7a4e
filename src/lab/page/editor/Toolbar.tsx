/** The editor's commands: start from another layout, undo, share and save. */
import type { JSX } from 'preact';
import type { Scenario } from '../../../domain/scenario/scenario.ts';
import type { LayoutInput } from '../../labInput.ts';
import { LAYOUT_FILE, layoutOfScenario, layoutScenarioText } from '../../layout/layoutScenario.ts';
import { PRESETS } from '../../layout/presets.ts';
import { shareWarning } from '../../shareLink.ts';
import { copyShareLink, download } from '../download.ts';
import { isSelfContained } from '../loadScript.ts';
import { MenuItem, openPopover } from '../Popover.tsx';
import { canUndo, edit, layout, problems, undo } from './state.ts';

interface ToolbarProps {
  readonly input: LayoutInput;
  readonly lastScenario: Scenario | null;
}

function openPresets(anchor: Element, lastScenario: Scenario | null): void {
  const last = lastScenario && layoutOfScenario(lastScenario);
  openPopover(anchor, 'Start from', () => (
    <>
      {Object.entries(PRESETS).map(([label, preset]) => (
        <MenuItem key={label} label={label} onSelect={() => edit(() => preset)} />
      ))}
      {last !== null && (
        <MenuItem
          label="The last run"
          note="placement and four settings only"
          onSelect={() => edit(() => last)}
        />
      )}
    </>
  ));
}

async function copyLink(anchor: Element, input: LayoutInput): Promise<void> {
  const result = await copyShareLink({ ...input, layout: layout.value });
  const warning = shareWarning(new URL(location.href), isSelfContained());
  openPopover(anchor, 'Link to this layout', () => (
    <div id="why">
      <p class="why">{result}.</p>
      {warning !== null && (
        <p class="why warning">{warning} The part of the link from # on opens this layout there.</p>
      )}
    </div>
  ));
}

export function Toolbar({ input, lastScenario }: ToolbarProps): JSX.Element {
  const isImpossible = problems.value.length > 0;
  return (
    <div class="toolbar">
      {input.exercise === null ? (
        <button
          type="button"
          aria-haspopup="dialog"
          onClick={(event) => openPresets(event.currentTarget, lastScenario)}
        >
          Start from <span aria-hidden="true">▾</span>
        </button>
      ) : (
        <button type="button" onClick={() => edit(() => input.layout)}>
          Start over
        </button>
      )}
      <button type="button" aria-disabled={!canUndo.value} onClick={undo}>
        Undo
      </button>
      <span class="room wide" />
      <button
        type="button"
        disabled={isImpossible}
        onClick={(event) => void copyLink(event.currentTarget, input)}
      >
        Copy link
      </button>
      <button
        type="button"
        disabled={isImpossible}
        onClick={() => download(layoutScenarioText(layout.value), 'text/yaml', LAYOUT_FILE)}
      >
        Save scenario
      </button>
    </div>
  );
}
