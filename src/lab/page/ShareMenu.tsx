/** The menu that copies a link to the run, downloads it, or opens other files. */

import { useSignal } from '@preact/signals';
import type { JSX } from 'preact';
import type { PageInput } from '../labInput.ts';
import { describeChange } from '../scenarioChanges.ts';
import { shareWarning } from '../shareLink.ts';
import { copyShareLink } from './download.ts';
import {
  currentInput,
  downloadRunResult,
  downloadScenario,
  lessonInput,
  scenarioFile,
  sharesSecrets,
} from './exportRun.ts';
import { isSelfContained } from './loadScript.ts';
import { chooseFiles, chooseFolder } from './openFiles.ts';
import { MenuItem, openPopover } from './Popover.tsx';
import { dropLinkFromUrl } from './screens.ts';
import { changes, isRecorded, labInput } from './store.ts';

export function openShareMenu(anchor: Element): void {
  sharesSecrets.value = false;
  openPopover(anchor, 'Share', () => <ShareMenu anchor={anchor} />);
}

/** A menu item that stays open to report whether the link was copied. */
function CopyLink(props: {
  readonly label: string;
  readonly note: string;
  input(): Promise<PageInput>;
}): JSX.Element {
  const result = useSignal('');
  const copy = async () => {
    result.value = await copyShareLink(await props.input());
  };
  return (
    <button type="button" onClick={() => void copy()}>
      <span>{props.label}</span>
      <small role="status">{result.value || props.note}</small>
    </button>
  );
}

function SecretsChoice(): JSX.Element {
  const isOn = sharesSecrets.value;
  return (
    <button
      type="button"
      role="switch"
      aria-checked={isOn}
      onClick={() => {
        sharesSecrets.value = !isOn;
        dropLinkFromUrl();
      }}
    >
      <span>
        <i aria-hidden="true">{isOn ? '☑' : '☐'}</i>--with-secrets
      </span>
      <small>{isOn ? 'shares your files as they are' : 'your scripts stay here'}</small>
    </button>
  );
}

function ShareMenu({ anchor }: { readonly anchor: Element }): JSX.Element {
  const input = labInput.value!;
  const warning = shareWarning(new URL(location.href), isSelfContained());
  const { containerSetup } = input.prepared?.scenario.deployment ?? {};
  // Without scripts, stand-ins give the same run.
  const hasChoice = containerSetup !== undefined && !containerSetup.isShipped;
  const isEdited = changes.value.length > 0;
  const showScenario = async () => {
    const { name, text } = await scenarioFile();
    openPopover(anchor, name, () => <pre>{text}</pre>);
  };
  return (
    <>
      {warning !== null && (
        <p class="why warning" id="why">
          {warning}
          {isEdited && ' To include your edits, download the scenario and export that with sentinelsim lab.'}
        </p>
      )}
      {isEdited && (
        <ul class="changes">
          {changes.value.map((each) => (
            <li key={describeChange(each)}>{describeChange(each)}</li>
          ))}
        </ul>
      )}
      {hasChoice && <SecretsChoice />}
      <CopyLink key={sharesSecrets.value} label="Copy link" note="opens at this point" input={currentInput} />
      {input.prediction !== null && input.quizChoice === undefined && (
        <CopyLink label="Copy lesson link" note="opens at the question" input={lessonInput} />
      )}
      {!isRecorded.value && (
        <>
          <MenuItem label="View scenario" note="includes your edits" onSelect={() => void showScenario()} />
          <MenuItem label="Download scenario" note="YAML" onSelect={() => void downloadScenario()} />
        </>
      )}
      <MenuItem label="Download run result" note="JSON" onSelect={() => void downloadRunResult()} />
      <MenuItem label="Open your own files" note="not uploaded" onSelect={chooseFiles} />
      <MenuItem label="Open a project folder" note="not uploaded" onSelect={chooseFolder} />
    </>
  );
}
