/** The main menu, and those for parameter values, the list of lessons or runs, and keyboard shortcuts. */

import { computed } from '@preact/signals';
import { Fragment, type JSX } from 'preact';
import { isLesson } from '../labInput.ts';
import { LIVE_SETTINGS } from '../liveSettings.ts';
import { PARAMETERS, type ParameterName, parameterChoices } from '../parameters.ts';
import { isExploring, lessonSteps, visibleParts } from './lessonProgress.ts';
import { openLiveSettingMenu } from './liveSettingMenu.tsx';
import { hasScript } from './loadScript.ts';
import { askFirst, MenuItem, openPopover } from './Popover.tsx';
import { addressOf, coursePlace, goTo, hasStartPage, restartCourse, showSandbox } from './screens.ts';
import {
  addChange,
  inputList,
  inputListKind,
  isEditorShown,
  labInput,
  layoutInput,
  listIndex,
  prepared,
} from './store.ts';
import { isDark, isPresentationMode, setPresentationMode } from './theme.ts';
import { lessonKey, workOf } from './work.ts';

export function openParameterMenu(name: ParameterName, anchor: Element): void {
  const { label, text } = PARAMETERS[name];
  const originalScenario = labInput.value!.prepared!.scenario;
  const value = PARAMETERS[name].read(prepared.value!.scenario);
  const liveSetting = LIVE_SETTINGS.find((setting) => setting.name === name);
  const choose = (choice: number): void => {
    if (choice !== value) void addChange({ kind: 'value', dial: name, value: choice });
  };
  openPopover(anchor, label, () => (
    <>
      {parameterChoices(name, originalScenario).map((choice) => (
        <MenuItem
          key={choice}
          label={text(choice)}
          note={choice === PARAMETERS[name].read(originalScenario) ? 'original' : ''}
          isChosen={choice === value}
          onSelect={() => choose(choice)}
        />
      ))}
      {lessonSteps.value.length === 0 && liveSetting !== undefined && (
        <button type="button" onClick={() => openLiveSettingMenu(liveSetting, anchor)}>
          Change it in mid-run …
        </button>
      )}
    </>
  ));
}

export function openInputList(anchor: Element): void {
  const list = inputList.value;
  const beginsChapter = (chapter: string | undefined, index: number): boolean =>
    chapter !== undefined &&
    chapter !== list.slice(0, index).findLast((each) => each.chapter !== undefined)?.chapter;
  openPopover(anchor, `${inputListKind.value}s`, () => (
    <>
      {list.map((entry, index) => (
        <Fragment key={entry.file}>
          {beginsChapter(entry.chapter, index) && <h3 class="chapter">{entry.chapter}</h3>}
          <MenuItem
            mark={String(index + 1)}
            label={entry.title}
            note={workOf(lessonKey(entry)).isDone ? 'done' : ''}
            isChosen={index === listIndex.value}
            onSelect={() => void goTo(addressOf(entry))}
          />
        </Fragment>
      ))}
      {coursePlace() !== undefined && (
        <MenuItem
          label="Reset progress"
          onSelect={() => askFirst(anchor, 'your answers and edits in all lessons', restartCourse)}
        />
      )}
    </>
  ));
}

export function openMainMenu(anchor: Element): void {
  const input = labInput.value;
  const hasRun = !isEditorShown.value;
  const isBuilding = isEditorShown.value && layoutInput.value!.exercise === null;
  const hidesParts = lessonSteps.value.length > 0 || Object.keys(visibleParts.value).length > 0;
  openPopover(anchor, 'Menu', () => (
    <>
      {hasStartPage.value && <MenuItem label="Start page" onSelect={() => void goTo('')} />}
      {hasRun && input?.prepared?.isDeployment && !isLesson(input) && layoutInput.value === null && (
        <MenuItem label="Start without the crash" onSelect={showSandbox} />
      )}
      {hasRun && hidesParts && (
        <MenuItem
          label="Explore the whole run"
          onSelect={() => {
            isExploring.value = true;
          }}
        />
      )}
      {hasScript('editor.js') && !isBuilding && (
        <MenuItem label="Build a cluster" onSelect={() => void goTo('lab=editor')} />
      )}
      <MenuItem
        label={isDark.value ? 'Light theme' : 'Dark theme'}
        onSelect={() => {
          isDark.value = !isDark.value;
        }}
      />
      <div class="wide">
        <MenuItem
          label={isPresentationMode.value ? 'Exit full screen' : 'Full screen'}
          onSelect={() => setPresentationMode(!isPresentationMode.value)}
        />
        {hasRun && <MenuItem label="Keyboard shortcuts" onSelect={() => openShortcutHelp(anchor)} />}
      </div>
    </>
  ));
}

/** What follows the input on display. The course ends in the editor, and a list of runs starts again. */
export const nextInput = computed(() => {
  const list = inputList.value;
  const next = list[listIndex.value + 1] ?? (inputListKind.value === 'Run' ? list[0] : undefined);
  if (next === undefined && !hasScript('editor.js'))
    return { label: 'Back to the first lesson', show: () => void goTo(addressOf(list[0]!)) };
  return next === undefined
    ? { label: 'Build your own cluster', show: () => void goTo('lab=editor') }
    : { label: `Next ${inputListKind.value.toLowerCase()}`, show: () => void goTo(addressOf(next)) };
});

/** The second click of a double click hits the button that has taken the place of the first one. */
export const isSingleClick = ({ detail }: MouseEvent): boolean => detail < 2;

export function NextButton(): JSX.Element | null {
  if (inputList.value.length === 0) return null;
  return (
    <button type="button" id="next" onClick={(event) => isSingleClick(event) && nextInput.value.show()}>
      {nextInput.value.label}
    </button>
  );
}

export const SHORTCUT_HELP: readonly (readonly [string, string])[] = [
  ['Space', 'play, pause'],
  ['← →', 'previous, next event or lesson step'],
  ['PgUp PgDn', 'the same, for a presenter’s remote'],
  [', .', 'small step back, forward'],
  ['[ ]', 'slower, faster'],
  ['+ − 0', 'zoom in, out, whole run'],
  ['T', 'time axis: linear, by event'],
  ['O', 'original, edited run'],
  ['U', 'undo the last change'],
  ['N', 'next seed'],
  ['L', 'list of lessons or runs'],
  ['F', 'full screen with large text'],
  ['D', 'dark, light theme'],
  ['Enter', 'on a node, host or site: details, faults'],
];

export function openShortcutHelp(anchor: Element): void {
  openPopover(anchor, 'Keyboard shortcuts', () => (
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
