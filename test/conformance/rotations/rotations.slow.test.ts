/**
 * Rotations of passwords, each followed by a crash, against real servers. One recording cannot show how often a
 * replica is chosen, so only the outcome is compared.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { RunDocument } from '../../../src/domain/runResult/runDocument.ts';
import { parseScenario } from '../../../src/load/loadScenario.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';

const SEEDS = 20;
const CRASH_MS = 35_000;
const FOLDER = new URL('.', import.meta.url);

function outcomeOf({ actions, clients: [client], events }: RunDocument) {
  const switches = events.filter(({ event }) => event === '+switch-master');
  const downs = events.filter(({ event, message }) => event === '+sdown' && message.startsWith('master'));
  return {
    replies: actions.filter((action) => action.do === 'command').map(({ reply }) => reply),
    hasEarlierGap: client!.gaps.some(([fromMs]) => fromMs < CRASH_MS - 1000),
    switches: switches.length,
    resumesWrites: client!.hasOpenOutage !== true,
    losesNewMaster: downs.some(({ t }) => t > switches.at(-1)!.t),
  };
}

test.each(readdirSync(FOLDER).filter((file) => file.endsWith('.json')))(
  '%s has the recorded outcome',
  (file) => {
    const fixture = JSON.parse(readFileSync(new URL(file, FOLDER), 'utf8'));
    const prepared = {
      scenario: parseScenario(JSON.stringify(fixture.scenario), file),
      isDeployment: false,
      path: '',
    };
    for (let seed = 1; seed <= SEEDS; seed++)
      expect(outcomeOf(simulate(prepared, seed).document)).toEqual(outcomeOf(fixture.recordings[0]));
  },
);
