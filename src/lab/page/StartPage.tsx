/** What the lab opens on without a target, and where it asks for the user's files again. */

import type { JSX } from 'preact';
import { FailoverPicture } from './FailoverPicture.tsx';
import { chooseFiles, chooseFolder } from './openFiles.ts';
import { continueCourse, coursePlace, goTo } from './screens.ts';
import { errorMessage, inputList, isLoading, screen } from './store.ts';
import { lessonKey, workOf } from './work.ts';

type Choice = readonly [id: string, title: string, text: string, choose: () => unknown];

const FILE_CHOICES: readonly Choice[] = [
  ['folder', 'Open a project folder', 'Compose or Kubernetes.', chooseFolder],
  ['files', 'Open your own files', 'Nothing is uploaded.', chooseFiles],
];

function courseChoice(): Choice {
  const [lessons, place] = [inputList.value, coursePlace()];
  if (place === undefined)
    return [
      'course',
      'Take the course',
      `${lessons.length} lessons: a core path, then extras.`,
      continueCourse,
    ];
  const done = lessons.filter((each) => workOf(lessonKey(each)).isDone);
  return [
    'course',
    'Continue the course',
    `${done.length} of ${lessons.length} done. ${place.title}`,
    continueCourse,
  ];
}

export function StartPage(): JSX.Element {
  const needsFiles = screen.value === 'files';
  const choices: readonly Choice[] = needsFiles
    ? [...FILE_CHOICES, ['leave', 'Go on without them', '', () => goTo('')]]
    : [
        courseChoice(),
        ['example', 'Try a cluster', 'Crash or partition nodes.', () => goTo('lab=example')],
        ['build', 'Build a cluster', 'Test your own layout.', () => goTo('lab=editor')],
        ...FILE_CHOICES,
      ];
  return (
    <main class="start">
      <p class="muted">sentinelsim lab</p>
      <h1 tabIndex={-1}>
        {needsFiles ? 'Open your files again' : 'See how Redis Sentinel handles a failure'}
      </h1>
      {needsFiles ? (
        <p>The browser has kept your actions, but it never stores your files.</p>
      ) : (
        <FailoverPicture />
      )}
      <div>
        {choices.map(([id, title, text, choose]) => (
          <button type="button" key={id} id={id} onClick={() => void choose()}>
            <b>{title}</b> <span>{text}</span>
          </button>
        ))}
      </div>
      <p class="loading" role="status">
        {isLoading.value ? 'Loading …' : null}
      </p>
      {errorMessage.value !== '' && (
        <pre class="trouble" role="alert">
          {errorMessage.value}
        </pre>
      )}
    </main>
  );
}
