/** What the lab opens on without a target. */

import type { JSX } from 'preact';
import { FailoverPicture } from './FailoverPicture.tsx';
import { continueCourse, showEditor, showInputFile } from './loadInput.ts';
import { chooseFiles } from './openFiles.ts';
import { courseProgress } from './savedPlace.ts';
import { errorMessage, inputList, isLoading } from './store.ts';

export function StartPage(): JSX.Element {
  const lessons = inputList.value;
  const { done, place } = courseProgress.value;
  const doneCount = lessons.filter(({ title }) => done.includes(title)).length;
  const choices = [
    [
      'course',
      place === null ? 'Take the course' : 'Continue the course',
      place === null
        ? `${lessons.length} lessons: a core path, then extras.`
        : `${doneCount} of ${lessons.length} done. ${place.title}`,
      continueCourse,
    ],
    ['example', 'Try a cluster', 'Crash or partition nodes.', () => showInputFile('example.js')],
    ['build', 'Build a cluster', 'Test your own layout.', () => showEditor()],
    [
      'files',
      'Open your own files',
      'Compose, Kubernetes or Redis configuration. Nothing is uploaded.',
      chooseFiles,
    ],
  ] as const;
  return (
    <main class="start">
      <p class="muted">sentinelsim lab</p>
      <h1>See how Redis Sentinel handles a failure</h1>
      <FailoverPicture />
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
