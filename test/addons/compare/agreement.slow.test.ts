import { describe, expect, test } from 'vitest';
import { evaluateAgreement, type MeasureUnit } from '../../../src/addons/compare/agreement.ts';

const sample = (values: readonly number[], runs = values.length) => ({ values, runs });
const spread = (from: number, step: number, length = 200) =>
  Array.from({ length }, (_, index) => from + index * step);

function agreementOf(unit: MeasureUnit, recorded: readonly number[], simulated: readonly number[]) {
  return evaluateAgreement(unit, sample(recorded), sample(simulated));
}

describe('agreement of a measure', () => {
  test('a measure in all 5 recordings agrees if half of 200 seeds have it, and differs if only a tenth do', () => {
    expect(evaluateAgreement('count', sample([1, 1, 1, 1, 1]), sample(spread(1, 0, 100), 200)).agrees).toBe(
      true,
    );
    const rare = evaluateAgreement('count', sample([1, 1, 1, 1, 1]), sample(spread(1, 0, 20), 200));
    expect(rare).toMatchObject({ agrees: false, by: 'occurrence' });
    expect(rare.fisherP).toBeLessThan(0.01);
  });

  test('a measure in no recording agrees if at most 10 % of the seeds have it', () => {
    expect(evaluateAgreement('count', sample([], 5), sample(spread(1, 0, 20), 200)).agrees).toBe(true);
    expect(evaluateAgreement('count', sample([], 5), sample(spread(1, 0, 21), 200))).toMatchObject({
      agrees: false,
      by: 'unrecorded',
    });
  });

  test('times agree when shifted by 90 ms and differ when shifted by 150 ms', () => {
    const simulated = spread(1000, 0.1);
    expect(agreementOf('ms', [1091, 1095, 1100, 1104, 1109], simulated)).toMatchObject({
      agrees: true,
      by: 'values',
    });
    const tooFar = agreementOf('ms', [1151, 1155, 1160, 1164, 1169], simulated);
    expect(tooFar.agrees).toBe(false);
    expect(Math.abs(tooFar.shift)).toBeLessThanOrEqual(100);
  });

  test('large times may be shifted by 5 % of the recorded median', () => {
    const simulated = spread(20_000, 0.1);
    expect(agreementOf('ms', [20_900, 20_905, 20_910, 20_915, 20_919], simulated).agrees).toBe(true);
    expect(agreementOf('ms', [21_200, 21_205, 21_210, 21_215, 21_219], simulated).agrees).toBe(false);
  });

  test('a bimodal recording agrees only with a simulation that has both modes', () => {
    const oneMode = spread(5000, 0.2);
    const twoModes = [...spread(5000, 0.2, 100), ...spread(6000, 0.2, 100)];
    const recorded = [5003, 5010, 6004, 6011, 6019, 6024];
    expect(agreementOf('ms', recorded, oneMode).agrees).toBe(false);
    expect(agreementOf('ms', recorded, twoModes)).toMatchObject({ agrees: true, shift: 0 });
  });

  test('counts allow no shift, and lost writes allow a shift of 3', () => {
    expect(agreementOf('count', [4, 4, 4, 4, 4], spread(5, 0)).agrees).toBe(false);
    expect(agreementOf('count', [5, 5, 5, 5, 5], spread(5, 0)).agrees).toBe(true);
    expect(agreementOf('lost', [53, 53, 53, 53, 53], spread(50, 0))).toMatchObject({
      agrees: true,
      shift: 3,
    });
    expect(agreementOf('lost', [54, 54, 54, 54, 54], spread(50, 0)).agrees).toBe(false);
  });
});
