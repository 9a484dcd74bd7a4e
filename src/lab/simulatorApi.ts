/**
 * What `live.js` takes from the worker that evaluates it. A second copy of these modules would be large, and would lack
 * the state of the first, such as the installed platforms.
 */

export { assertFitsInLab } from '../domain/scenario/scenarioLimits.ts';
export { explainDocument } from '../explain/explain.ts';
export { ExchangeLog } from '../explain/trace/exchangeLog.ts';
export { periodsOfLostWrites } from '../explain/trace/lossPeriods.ts';
export { messageFields } from '../explain/trace/messageFields.ts';
export { rowsOf } from '../explain/trace/messageTable.ts';
export { appendIfChanged, recordFrom, TRACE_LEAD_MS } from '../explain/trace/recordTrace.ts';
export { unmetConditionAt } from '../simulation/conditions/breakdown.ts';
export { obstacleOfNextCrash } from '../simulation/conditions/trialObstacle.ts';
export { lostAckTimesUs, writeRecordsOf } from '../simulation/run/clientLostWrites.ts';
export { lastWritableUs } from '../simulation/run/idleTime.ts';
export { judgeNextCrash } from '../simulation/run/nextCrash.ts';
export { masterForClient, processOf } from '../simulation/run/nodeRoles.ts';
export { copyOfRun } from '../simulation/run/referenceRun.ts';
export { Simulation, simulatorFor } from '../simulation/run/simulation.ts';
export { withStandIns } from '../simulation/run/trialClients.ts';
export { narrationOf } from './narration.ts';
export { analysisWithoutNarration } from './runView.ts';
