/** The main menu, and those for parameter values, the list of lessons or runs, and keyboard shortcuts. */

import { computed } from '@preact/signals';
import { Fragment, type JSX } from 'preact';
import { isLesson } from '../labInput.ts';
import { LIVE_SETTINGS } from '../liveSettings.ts';
import { PARAMETERS, type ParameterName, parameterChoices } from '../parameters.ts';
import { isExploring, lessonSteps, visibleParts } from './lessonProgress.ts';
import { openLiveSettingMenu } from './liveSettingMenu.tsx';
import {
  hasStartPage,
  restartCourse,
  showEditor,
  showInputFile,
  showSandbox,
  showStartPage,
} from './loadInput.ts';
import { hasScript } from './loadScript.ts';
import { MenuItem, openPopover } from './Popover.tsx';
import { courseProgress } from './savedPlace.ts';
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

export function openParameterMenu(name: ParameterName, anchor: Element): void {
  const { label, text } = PARAMETERS[name];
  const originalScenario = labInput.value!.prepared!.scenario;
  const value = PARAMETERS[name].read(prepared.value!.scenario);
  const liveSetting = LIVE_SETTINGS.find((setting) => setting.name === name);
  openPopover(anchor, label, () => (
    <>
      {parameterChoices(name, originalScenario).map((choice) => (
        <MenuItem
          key={choice}
          label={text(choice)}
          note={choice === PARAMETERS[name].read(originalScenario) ? 'original' : ''}
          isChosen={choice === value}
          onSelect={() => void addChange({ kind: 'value', dial: name, value: choice })}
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
      {list.map(({ file, title, chapter }, index) => (
        <Fragment key={file}>
          {beginsChapter(chapter, index) && <h3 class="chapter">{chapter}</h3>}
          <MenuItem
            mark={String(index + 1)}
            label={title}
            note={courseProgress.value.done.includes(title) ? 'done' : ''}
            isChosen={index === listIndex.value}
            onSelect={() => void showInputFile(file)}
          />
        </Fragment>
      ))}
      {courseProgress.value.place !== null && <MenuItem label="Reset progress" onSelect={restartCourse} />}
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
      {hasStartPage.value && <MenuItem label="Start page" onSelect={showStartPage} />}
      {hasRun && input?.prepared?.isDeployment && !isLesson(input) && (
        <MenuItem label="Start without the crash" onSelect={() => showSandbox(input)} />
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
        <MenuItem label="Build a cluster" onSelect={() => showEditor()} />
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
    return { label: 'Back to the first lesson', show: () => void showInputFile(list[0]!.file) };
  return next === undefined
    ? { label: 'Build your own cluster', show: () => showEditor() }
    : { label: `Next ${inputListKind.value.toLowerCase()}`, show: () => void showInputFile(next.file) };
});

export function NextButton(): JSX.Element | null {
  if (inputList.value.length === 0) return null;
  return (
    <button type="button" id="next" onClick={nextInput.value.show}>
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
