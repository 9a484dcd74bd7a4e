/**
 * The address of a page names its screen, so that a reload, Back and Forward find it again.
 *
 * | address | screen |
 * |---|---|
 * | none | the target, or the start page |
 * | `lab=lesson:TITLE`, `lab=2` | an entry of the list |
 * | `lab=example`, `lab=editor` | Try a cluster, Build a cluster |
 * | `lab=files:KEY` | files that the user has opened |
 * | `run=…&work=ID` | a link. Each opening gets an id, so that it begins with what the sender saw |
 * | `…&sandbox`, `…&run=KEY` | the sandbox of that deployment, a run of that layout |
 */

import { effect, signal } from '@preact/signals';
import { differenceWith, isEqual, uniqWith } from 'es-toolkit';
import { nodeNamesOf } from '../../domain/deployment/deployment.ts';
import type { InputListEntry, LabInput, LayoutInput, PageInput } from '../labInput.ts';
import { PRESETS } from '../layout/presets.ts';
import { PARAMETERS } from '../parameters.ts';
import { sandboxOf } from '../sandbox.ts';
import { decodeShareLink } from '../shareLink.ts';
import { NewerLinkError } from '../storedInput.ts';
import { takeOverProgress } from './earlierProgress.ts';
import { BROKEN_LINK, loadInputFile, loadTarget, type Screen, showScreen } from './loadInput.ts';
import { loadScript } from './loadScript.ts';
import { setPlaying } from './playback.ts';
import {
  changes,
  errorMessage,
  inputList,
  inputListKind,
  prepared,
  screen,
  showError,
  showWithoutRun,
} from './store.ts';
import {
  clearWork,
  courseKey,
  EDITOR_KEY,
  lessonKey,
  savePosition,
  updateWork,
  work,
  workKey,
  workOf,
} from './work.ts';

const NEW_LAYOUT: LayoutInput = {
  title: 'Build a cluster',
  ask: 'Place servers and Sentinels on hosts, and hosts in sites. After each edit, the page simulates every single failure.',
  layout: PRESETS['Three hosts'],
  exercise: null,
};

/** Null if the lab was opened without one. */
let target: PageInput | null = null;
export const hasStartPage = signal(false);
/** Opened files and the runs of a layout, by their keys. They do not outlast the page. */
const inMemory = new Map<string, LabInput>();
let address = '';
let latestRequestId = 0;

/** It goes by names alone, so it depends on no secret, and outlasts an edit of the user's files. */
function keyOfRun({ title, seed, at, prepared }: LabInput): string {
  const scenario = prepared?.scenario;
  const values = scenario && [scenario.name, scenario.timeline.length, nodeNamesOf(scenario.deployment)];
  let hash = 0;
  for (const letter of JSON.stringify([title, seed, at, values]))
    hash = (Math.imul(hash, 31) + letter.charCodeAt(0)) >>> 0;
  return hash.toString(36);
}

/** `place` tells the runs of a list apart. */
function screenOf(input: PageInput, place = ''): Screen {
  return {
    input,
    key: 'layout' in input || input.course !== undefined ? lessonKey(input) : keyOfRun(input) + place,
  };
}

export function addressOf(entry: InputListEntry): string {
  if (inputListKind.value === 'Run') return `lab=${inputList.value.indexOf(entry) + 1}`;
  return `lab=lesson:${encodeURIComponent(entry.title)}`;
}

async function linkedInput(hash: string): Promise<PageInput> {
  try {
    return (await decodeShareLink(hash))!;
  } catch (error) {
    throw error instanceof NewerLinkError ? error : new Error(BROKEN_LINK);
  }
}

/** Null for the start page, and for files that the page no longer has. */
async function baseScreenAt(base: string, workId: string | undefined): Promise<Screen | null> {
  if (base.startsWith('run=')) return { input: await linkedInput(`#${base}`), key: `link ${workId}` };
  if (base === 'lab=editor') return { input: NEW_LAYOUT, key: EDITOR_KEY };
  if (base === 'lab=example') return { input: await loadInputFile('example.js'), key: 'example' };
  const entry = inputList.value.find((each) => addressOf(each) === base);
  if (entry !== undefined) return screenOf(await loadInputFile(entry.file), base);
  const input = base.startsWith('lab=files:') ? inMemory.get(base.slice('lab=files:'.length)) : target;
  return input ? screenOf(input) : null;
}

async function screenAt(wanted: string): Promise<Screen | null> {
  const [base = '', ...parts] = wanted.split('&');
  const options = new URLSearchParams(parts.join('&'));
  const found = await baseScreenAt(base, options.get('work') ?? undefined);
  if (found === null) return null;
  const { input, key } = found;
  if ('layout' in input) {
    const run = inMemory.get(options.get('run') ?? '');
    return run === undefined ? found : { ...screenOf(run), origin: input };
  }
  if (input.prepared === null || !options.has('sandbox')) return found;
  return { input: sandboxOf(input), key: `${key} sandbox` };
}

const urlOf = (each: string): string => location.href.replace(/#.*/, '') + (each && `#${each}`);

/** `isNew` adds an entry to the history. The entry keeps the address, because a copied link takes its place in the URL. */
async function show(wanted: string, isNew: boolean): Promise<void> {
  const requestId = ++latestRequestId;
  const onShown = (): void => {
    if (isNew && wanted !== address) history.pushState(wanted, '', urlOf(wanted));
    else history.replaceState(wanted, '');
    address = wanted;
  };
  try {
    const found = await screenAt(wanted);
    if (requestId !== latestRequestId) return;
    if (found !== null) return await showScreen(found, onShown);
    setPlaying(false);
    showWithoutRun(wanted.startsWith('lab=files:') ? 'files' : 'start');
    onShown();
    document.title = 'sentinelsim lab';
  } catch (error) {
    showError(error);
  }
}

export async function goTo(wanted: string): Promise<void> {
  await show(wanted, true);
  if (errorMessage.value !== '') return;
  // Focus the title, so that screen readers start there.
  requestAnimationFrame(() => document.querySelector('h1')?.focus());
  scrollTo(0, 0);
}

/** The sandbox takes over what was set, or set back, since its last visit. */
export function showSandbox(): void {
  const settings = changes.value.filter(({ kind }) => kind !== 'entries');
  const { scenario } = prepared.value!;
  updateWork(`${workKey.value} sandbox`, ({ edits = [], inherited = [] }) => {
    const setBack = differenceWith(inherited, settings, isEqual).flatMap((each) =>
      each.kind === 'value' ? { ...each, value: PARAMETERS[each.dial].read(scenario) ?? each.value } : [],
    );
    const added = uniqWith([...setBack, ...differenceWith(settings, inherited, isEqual)], isEqual);
    return { edits: [...edits, ...added], inherited: settings };
  });
  void goTo(`${address || 'lab=1'}&sandbox`);
}

export function restartSandbox(): void {
  const key = workKey.value;
  clearWork(key);
  // A link has actions and a position of its own.
  updateWork(key, () => ({ edits: [] }));
  savePosition(key, { at: 0, isPaused: false });
  void goTo(address);
}

function remembered(input: LabInput): string {
  const key = keyOfRun(input);
  inMemory.set(key, input);
  return key;
}

const layoutAddress = (): string => address.replace(/&run=\w+$/, '');
export const showLayout = (): void => void goTo(layoutAddress());
export const showLayoutRun = (run: LabInput): void =>
  void goTo(`${layoutAddress() || 'lab=1'}&run=${remembered(run)}`);

export function showFiles(input: LabInput): Promise<void> {
  const own = `lab=files:${remembered(input)}`;
  return goTo(screen.value === 'files' && address.startsWith(own) ? address : own);
}

/** The lesson that was last open. */
export function coursePlace(): InputListEntry | undefined {
  const { place } = workOf(courseKey(inputList.value[0]?.course));
  return inputList.value.find(({ title }) => title === place);
}

export const continueCourse = (): Promise<void> => goTo(addressOf(coursePlace() ?? inputList.value[0]!));

export function restartCourse(): void {
  for (const entry of inputList.value) clearWork(lessonKey(entry));
  clearWork(courseKey(inputList.value[0]!.course));
  void continueCourse();
}

function currentAddress(): string {
  const own: string = history.state ?? location.hash.slice(1);
  if (own.startsWith('run=') && !own.includes('&work=')) return `${own}&work=${Date.now().toString(36)}`;
  // A teacher's course has no start page on which to continue.
  const isOwnList = own === '' && target !== null && inputList.value[0]?.file.startsWith('runs/');
  return isOwnList ? addressOf(coursePlace() ?? inputList.value[0]!) : own;
}

export const dropLinkFromUrl = (): void => history.replaceState(address, '', urlOf(address));

/** A link in the URL lacks what is edited afterwards. */
function dropLinkAfterEdit(): void {
  let before: string[] = [];
  effect(() => {
    const [key, text] = [workKey.value, JSON.stringify(work.value)];
    if (key === before[0] && text !== before[1]) dropLinkFromUrl();
    before = [key, text];
  });
}

export async function showFirstScreen(): Promise<void> {
  try {
    [target] = await Promise.all([loadTarget(), loadScript('lessons.js')]);
    hasStartPage.value = target === null;
    await takeOverProgress(inputList.value, loadInputFile);
  } catch (error) {
    showError(error);
  }
  addEventListener('popstate', () => void show(currentAddress(), false));
  dropLinkAfterEdit();
  await show(currentAddress(), false);
  if (address !== '' || errorMessage.value === '') return;
  // A damaged link still leads into the lab.
  const problem = errorMessage.value;
  await show('', false);
  errorMessage.value = problem;
}
