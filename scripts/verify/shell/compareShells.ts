import { generateScript, SHELLS, type ShellName } from './generateScript.ts';
import { type Outcome, RealShells, runSimulated } from './runShells.ts';

interface Sample {
  readonly seed?: number;
  readonly shell: ShellName;
  readonly script: string;
}

export interface Comparison extends Sample {
  readonly real: Outcome;
  /** A string is the reason why the script could not be simulated. */
  readonly simulated: Outcome | string;
  readonly verdict: 'equal' | 'not simulated' | 'different';
}

function verdictOf(real: Outcome, simulated: Outcome | string): Comparison['verdict'] {
  if (typeof simulated === 'string') return 'not simulated';
  return real.stdout === simulated.stdout && real.status === simulated.status ? 'equal' : 'different';
}

/** The seed also decides the shell. */
export function generatedSamples(firstSeed: number, count: number): Sample[] {
  return Array.from({ length: count }, (_, index) => {
    const seed = firstSeed + index;
    const shell = SHELLS[seed % SHELLS.length]!;
    return { seed, shell, script: generateScript(seed, shell) };
  });
}

/** Compares standard output and exit status. */
export async function compareShells(samples: readonly Sample[]): Promise<Comparison[]> {
  const shells = new RealShells();
  const comparisons: Comparison[] = [];
  try {
    for (const sample of samples) {
      const { script, shell } = sample;
      const [real, simulated] = [shells.run(script, shell), await runSimulated(script, shell)];
      comparisons.push({ ...sample, real, simulated, verdict: verdictOf(real, simulated) });
    }
  } finally {
    shells.close();
  }
  return comparisons;
}
