/** The figures of one fault, which every report of a study shows before the yearly ones. */

import { formatNumber } from '../../../../util/text/format.ts';
import type { Answer, VariantAnswer } from '../../shared/studyResult.ts';
import { downtimeText } from '../changeTexts.ts';

interface SingleFaultColumn {
  readonly head: string;
  cell(variant: VariantAnswer): string;
}

const COLUMNS: readonly SingleFaultColumn[] = [
  {
    head: 'Downtime of a master crash',
    cell: ({ crash }) => (crash === null ? '' : downtimeText(crash.median.value)),
  },
  {
    head: 'Longest pause without failover',
    cell({ singleFaults }) {
      if (singleFaults === undefined) return '';
      return singleFaults.longestPauseMs === null ? 'any' : downtimeText(singleFaults.longestPauseMs);
    },
  },
  {
    head: 'Writes lost in a partition',
    cell: ({ singleFaults }) =>
      singleFaults === undefined ? '' : formatNumber(singleFaults.partitionLostWrites),
  },
];

/** The columns that have been measured. */
export function singleFaultColumns({ variants }: Answer): SingleFaultColumn[] {
  return COLUMNS.filter(({ cell }) => variants.some((variant) => cell(variant) !== ''));
}

export function singleFaultLegend({ variants }: Answer): string[] {
  const figures = variants[0]?.singleFaults;
  if (figures === undefined) return [];
  return [
    `Partition: ${figures.partitionMs / 1000} s, with a master-side client. Only the yearly figures rest on assumed fault rates.`,
  ];
}
