/**
 * The page's menus, except the node menu: parameter values, list of lessons or runs, keyboard shortcuts,
 * share and export.
 */
import type { JSX } from 'preact';
import { changeWords } from '../changes.ts';
import { choicesOf, DIALS, type DialName } from '../dials.ts';
import { chooseFiles } from './drops.ts';
import { showExhibit } from './exhibits.ts';
import { linkToThis, saveDocument, saveScenario, scenarioFile } from './keeping.ts';
import { Item, open } from './Popover.tsx';
import {
  change,
  changes,
  exhibit,
  isTold,
  listed,
  listedKind,
  otherLuck,
  prepared,
  seed,
} from './theatre.ts';

export function openDialMenu(name: DialName, anchor: Element): void {
  const { label, text } = DIALS[name];
  const originalScenario = exhibit.value!.prepared!.scenario;
  const value = DIALS[name].read(prepared.value!.scenario);
  open(anchor, label, () =>
    choicesOf(name, originalScenario).map((choice) => (
      <Item
        key={choice}
        label={text(choice)}
        note={choice === DIALS[name].read(originalScenario) ? 'as it was' : ''}
        isChosen={choice === value}
        onSelect={() => void change({ kind: 'value', dial: name, value: choice })}
      />
    )),
  );
}

export function openList(anchor: Element): void {
  open(anchor, `${listedKind.value}s`, () =>
    listed.value.map(({ file, title }, index) => (
      <Item
        key={file}
        mark={String(index + 1)}
        label={title}
        isChosen={title === exhibit.value?.title}
        onSelect={() => void showExhibit(file)}
      />
    )),
  );
}

export function openNext(): void {
  const index = listed.value.findIndex(({ title }) => title === exhibit.value?.title);
  const next = listed.value[(index + 1) % listed.value.length];
  if (next !== undefined) void showExhibit(next.file);
}

export const KEYS: readonly (readonly [string, string])[] = [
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

export function openKeys(anchor: Element): void {
  open(anchor, 'Keys', () => (
    <dl class="keys">
      {KEYS.map(([key, meaning]) => (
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

export function openKeepMenu(anchor: Element): void {
  open(anchor, 'This run', () => <ExportMenu />);
}

async function showScenario(): Promise<void> {
  const { name, text } = await scenarioFile();
  open(document.getElementById('keep')!, name, () => <pre>{text}</pre>);
}

function ExportMenu(): JSX.Element {
  return (
    <>
      {changes.value.length > 0 && (
        <ul class="changes">
          {changes.value.map((each) => (
            <li key={changeWords(each)}>{changeWords(each)}</li>
          ))}
        </ul>
      )}
      {!isTold.value && (
        <Item
          label="The same with other luck"
          note={`seed ${seed.value + 1}`}
          onSelect={() => void otherLuck(seed.value + 1)}
        />
      )}
      <Item label="Copy a link to it" note="holds everything" onSelect={() => void linkToThis()} />
      <Item label="Open your own files" note="read here, never sent" onSelect={chooseFiles} />
      {!isTold.value && (
        <>
          <Item label="Read it as a scenario" note="each change is a line" onSelect={() => void showScenario()} />
          <Item label="Download it as a scenario" note="YAML" onSelect={() => void saveScenario()} />
        </>
      )}
      <Item label="Download what happened" note="JSON" onSelect={saveDocument} />
    </>
  );
}
