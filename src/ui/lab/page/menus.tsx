/**
 * The page's menus, except the node menu: parameter values, list of lessons or runs, keyboard shortcuts,
 * share and export.
 */
import type { JSX } from 'preact';
import { PARAMETERS, type ParameterName, parameterChoices } from '../parameters.ts';
import { describeChange } from '../scenarioChanges.ts';
import { copyShareLink, downloadRunResult, downloadScenario, scenarioFile } from './exportRun.ts';
import { showInputFile } from './loadInput.ts';
import { chooseFiles } from './openFiles.ts';
import { MenuItem, openPopover } from './Popover.tsx';
import {
  addChange,
  changeSeed,
  changes,
  inputList,
  inputListKind,
  isRecorded,
  labInput,
  prepared,
  seed,
} from './store.ts';

export function openParameterMenu(name: ParameterName, anchor: Element): void {
  const { label, text } = PARAMETERS[name];
  const originalScenario = labInput.value!.prepared!.scenario;
  const value = PARAMETERS[name].read(prepared.value!.scenario);
  openPopover(anchor, label, () =>
    parameterChoices(name, originalScenario).map((choice) => (
      <MenuItem
        key={choice}
        label={text(choice)}
        note={choice === PARAMETERS[name].read(originalScenario) ? 'as it was' : ''}
        isChosen={choice === value}
        onSelect={() => void addChange({ kind: 'value', dial: name, value: choice })}
      />
    )),
  );
}

export function openInputList(anchor: Element): void {
  openPopover(anchor, `${inputListKind.value}s`, () =>
    inputList.value.map(({ file, title }, index) => (
      <MenuItem
        key={file}
        mark={String(index + 1)}
        label={title}
        isChosen={title === labInput.value?.title}
        onSelect={() => void showInputFile(file)}
      />
    )),
  );
}

export function showNextInput(): void {
  const index = inputList.value.findIndex(({ title }) => title === labInput.value?.title);
  const next = inputList.value[(index + 1) % inputList.value.length];
  if (next !== undefined) void showInputFile(next.file);
}

export const SHORTCUT_HELP: readonly (readonly [string, string])[] = [
  ['Space', 'play, pause'],
  ['← →', 'previous, next event'],
  [', .', 'a tenth of a second back, on'],
  ['[ ]', 'slower, faster'],
  ['+ − 0', 'zoom, the whole run'],
  ['T', 'time to scale, or by event'],
  ['O', 'original, changed'],
  ['U', 'undo the last change'],
  ['N', 'the same with other luck'],
  ['L', 'lessons, or the runs that were found'],
  ['F', 'full screen with large type, for teaching'],
  ['D', 'dark, light'],
  ['Enter', 'on a node: ask, and change the past'],
];

export function openShortcutHelp(anchor: Element): void {
  openPopover(anchor, 'Keys', () => (
    <dl class="keys">
      {SHORTCUT_HELP.map(([key, meaning]) => (
        <div key={key}>
          <dt>
            <kbd>{key}</kbd>
          </dt>
          <dd>{meaning}</dd>
        </div>
      ))}
    </dl>
  ));
}

export function openExportMenu(anchor: Element): void {
  openPopover(anchor, 'This run', () => <ExportMenu />);
}

async function showScenario(): Promise<void> {
  const { name, text } = await scenarioFile();
  openPopover(document.getElementById('keep')!, name, () => <pre>{text}</pre>);
}

function ExportMenu(): JSX.Element {
  return (
    <>
      {changes.value.length > 0 && (
        <ul class="changes">
          {changes.value.map((each) => (
            <li key={describeChange(each)}>{describeChange(each)}</li>
          ))}
        </ul>
      )}
      {!isRecorded.value && (
        <MenuItem
          label="The same with other luck"
          note={`seed ${seed.value + 1}`}
          onSelect={() => void changeSeed(seed.value + 1)}
        />
      )}
      <MenuItem label="Copy a link to it" note="holds everything" onSelect={() => void copyShareLink()} />
      <MenuItem label="Open your own files" note="read here, never sent" onSelect={chooseFiles} />
      {!isRecorded.value && (
        <>
          <MenuItem
            label="Read it as a scenario"
            note="each change is a line"
            onSelect={() => void showScenario()}
          />
          <MenuItem label="Download it as a scenario" note="YAML" onSelect={() => void downloadScenario()} />
        </>
      )}
      <MenuItem label="Download what happened" note="JSON" onSelect={downloadRunResult} />
    </>
  );
}
