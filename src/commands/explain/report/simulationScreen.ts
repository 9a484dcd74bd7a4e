/** The screens of `explain` for a simulation. The default is that of `run`, with the steps of the protocol. */

import { afterLines } from '../../../cli/afterRow.ts';
import { explanationText } from '../../../cli/explanation/explanationText.ts';
import { type Footer, footerLines, labelledRow } from '../../../cli/footer.ts';
import { fullAdviceParagraphs, otherSeedsLines } from '../../../cli/runScreen/adviceRows.ts';
import type { ReportOptions } from '../../../cli/runScreen/reportContext.ts';
import { runScreenText } from '../../../cli/runScreen/runScreen.ts';
import type { RunDiagnosis } from '../../../diagnosis/diagnoseRun.ts';
import { explainWithDefects, resultTexts } from '../../../diagnosis/explainWithFixes.ts';
import { ineffectiveActionText } from '../../../domain/runResult/actions/ineffectiveActions.ts';
import type { PreparedRun } from '../../../domain/scenario/preparedRun.ts';
import { assumptionsOfRun } from '../../../experiment/assumptions.ts';
import type { Explanation, Step } from '../../../explain/explanation.ts';
import { decisiveSteps } from '../../../explain/ranking.ts';
import type { RunResult } from '../../../simulation/run/simulate.ts';
import { formatExactMs } from '../../../util/text/format.ts';
import type { Paint } from '../../../util/text/terminalColours.ts';
import { PAGE_WIDTH, wrap } from '../../../util/text/wrap.ts';
import { gatherEvidence, LEADING_ROWS } from '../../../verdict/evidence.ts';
import { exhaustedResourcesOf } from '../../../verdict/exhaustedResources.ts';
import { glossaryHints, LAB_HINT, scenarioRow } from './explainScreen.ts';

/** The polling of INFO, which the part `promotion` already tells of. */
const INFO_POLLING_RULE = 'S-PERIOD-3';

/** The decisive steps that have a reason. Those of refused writes only explain the names of errors. */
function protocolStepsOf({ findings }: Explanation): Step[] {
  return findings
    .filter(({ kind }) => ['failover', 'no-failover', 'attempt', 'waited', 'pod', 'oom-kill'].includes(kind))
    .flatMap(decisiveSteps)
    .filter(
      ({ importance, because, rule }) =>
        importance === 'high' && because !== '' && rule !== INFO_POLLING_RULE,
    );
}

function footerOf(
  prepared: PreparedRun,
  { seed, durationMs }: Explanation,
  hasClientOption: boolean,
): Footer {
  return {
    assumptions: assumptionsOfRun(prepared),
    alsoAssumes: [
      `seed ${seed}`,
      prepared.isDeployment ? 'built-in failover test' : `${formatExactMs(durationMs)} run`,
    ],
    // The lab needs a Sentinel, and takes no `--client`.
    next: hasClientOption || prepared.scenario.deployment.sentinels.length === 0 ? [] : [LAB_HINT],
  };
}

export function simulationScreen(
  { document, tests }: RunResult,
  diagnosis: RunDiagnosis,
  options: ReportOptions,
  maxLines: number,
  hasClientOption: boolean,
): string {
  const { prepared, datasetKeys } = diagnosis.original();
  const { deployment } = prepared.scenario;
  const context = {
    ...diagnosis,
    deployment,
    tests,
    datasetKeys,
    knownFailures: gatherEvidence('run', { prepared, run: { document, tests } }, LEADING_ROWS),
    exhaustedResources: exhaustedResourcesOf(prepared.scenario, document),
    steps: protocolStepsOf(diagnosis.explanation()),
    footer: footerOf(prepared, diagnosis.explanation(), hasClientOption),
  };
  return runScreenText(document, context, options, maxLines);
}

/** Every step of every finding, and all parts and fixes. */
export function verboseSimulationText(
  diagnosis: RunDiagnosis,
  paint: Paint,
  hasClientOption = false,
): string {
  const explanation = explainWithDefects(diagnosis);
  const text = explanationText(explanation, paint);
  const { prepared } = diagnosis.original();
  const footer = footerOf(prepared, explanation, hasClientOption);
  const { ineffectiveActions = [] } = diagnosis.original().document;
  const paragraphs = [
    ineffectiveActions.flatMap((each) => wrap(ineffectiveActionText(each), PAGE_WIDTH)),
    [text],
    labelledRow('Result', resultTexts(diagnosis)),
    afterLines(diagnosis, prepared.scenario.deployment, !prepared.isDeployment),
    ...fullAdviceParagraphs(diagnosis.advice()),
    otherSeedsLines(diagnosis),
    [
      ...scenarioRow(explanation),
      ...footerLines({ ...footer, next: [...glossaryHints(explanation), ...footer.next] }),
    ],
  ];
  return paragraphs
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.join('\n'))
    .join('\n\n');
}
