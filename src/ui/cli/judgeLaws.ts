import { catalogue } from '../../../properties/catalogue.ts';
import { checkRun } from '../../../properties/checkRun.ts';
import type { JudgeLaws, SearchPlan } from '../../analysis/test/plan.ts';
import { performer } from '../../analysis/test/work.ts';

/** Hands the laws of Sentinel to a search. */
export const judgeLaws: JudgeLaws = (prepared, seed, names) => {
  const laws = names.map((name) => catalogue.find((law) => law.name === name)!);
  const checked = checkRun(prepared, seed, laws);
  return {
    verdicts: checked.judgements.map(({ verdict }) => verdict),
    simulatedMs: checked.simulatedMs,
    get document() {
      return checked.document;
    },
  };
};

/** The work of a search that knows these laws. */
export const searching = (plan: SearchPlan) => performer(plan, judgeLaws);
