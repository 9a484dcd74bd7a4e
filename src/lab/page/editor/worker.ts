/** The worker that tests the editor's layout. A new request cancels the previous one. */
import { prepare } from '../../../load/prepare.ts';
import { LAYOUT_FILE } from '../../layout/layoutScenario.ts';
import { type LayoutReport, testLayout } from '../../layout/testLayout.ts';
import { mount } from '../../shims/fs.ts';

export interface EditorTestRequest {
  readonly id: number;
  /** The scenario file. Null only cancels. */
  readonly text: string | null;
}

export type TestResponse = { readonly id: number } & (
  | { readonly report: LayoutReport }
  | { readonly message: string }
);

const REPORT_INTERVAL_MS = 100;
const respond = (response: TestResponse) => postMessage(response);
let latestId = 0;

async function handleRequest({ data: { id, text } }: MessageEvent<EditorTestRequest>): Promise<void> {
  latestId = id;
  const isSuperseded = () => new Promise<boolean>((resolve) => setTimeout(() => resolve(id !== latestId)));
  if (text === null || (await isSuperseded())) return;
  try {
    mount(new Map([[LAYOUT_FILE, new TextEncoder().encode(text)]]));
    let dueAt = 0;
    for (const report of testLayout(prepare(LAYOUT_FILE))) {
      if (report.finishedRuns < report.runs && performance.now() < dueAt) continue;
      respond({ id, report });
      if (await isSuperseded()) return;
      dueAt = performance.now() + REPORT_INTERVAL_MS;
    }
  } catch (error) {
    respond({ id, message: error instanceof Error ? error.message : String(error) });
  }
}

export const serveLayoutTests = (): void => addEventListener('message', handleRequest);
