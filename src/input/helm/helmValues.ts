/** Reads the values of a Bitnami chart as a deployment of pods, each with a Redis server and a Sentinel. */

import { defaultRedisConfig } from '../../../models/redis/config/config.ts';
import type { ConfLine } from '../../domain/deployment/config/confFile.ts';
import { applyRedisLines } from '../../domain/deployment/config/redisConf.ts';
import { readSentinelLines } from '../../domain/deployment/config/sentinelConf.ts';
import type { DeploymentDraft } from '../../domain/deployment/deploymentDraft.ts';
import { imageFromName } from '../../platforms/containers/images/knownImages.ts';
import { addError, type Problems, throwIfErrors } from '../../util/parsing/problems.ts';
import type { YamlNode } from '../../util/parsing/yamlTree.ts';
import { shownValue } from '../../util/text/shownWords.ts';
import { readObjects } from '../kubernetes/readManifests.ts';
import { monitorLine, sentinelLines, serverLines } from './chartConfig.ts';
import { type DeclaredChart, identifyChart } from './chartDetection.ts';
import { chartManifests } from './chartManifests.ts';
import {
  type ChartValues,
  fullNameOf,
  imageOf,
  isOn,
  isSet,
  positionOf,
  serviceHostOf,
  textAt,
  valueAt,
} from './chartValues.ts';
import { reportUnsimulatedValues } from './valueCoverage.ts';

const NODES_MAX = 50;

/** Reports an error if the chart installs no Sentinel or the count is invalid. */
function countPods(values: ChartValues, problems: Problems): number {
  const architecture = textAt(values, 'architecture');
  if (!isSet(valueAt(values, 'sentinel.enabled')) || architecture !== 'replication') {
    addError(
      problems,
      positionOf(values, 'sentinel.enabled'),
      'the chart installs no Sentinel, so no failover is possible',
      {
        shown: `architecture: ${shownValue(architecture, ['standalone', 'replication'])}, sentinel.enabled: ${shownValue(textAt(values, 'sentinel.enabled') || 'false', ['true', 'false'])}`,
        expected: 'architecture: replication, sentinel.enabled: true',
      },
    );
    return 0;
  }
  const name = 'replica.replicaCount';
  // A StatefulSet without a number has one pod.
  const count = Number(textAt(values, name) || 1);
  if (Number.isInteger(count) && count > 0 && count <= NODES_MAX) return count;
  addError(problems, positionOf(values, name), `${name} is not a valid number of nodes`, {
    found: textAt(values, name),
    expected: `a whole number from 1 to ${NODES_MAX}`,
  });
  return 0;
}

/** Checks the lines at their place in the values, and returns where each directive is set. */
function placesOf(
  values: ChartValues,
  redis: readonly ConfLine[],
  sentinel: readonly ConfLine[],
  problems: Problems,
) {
  const [server, sentinelServer] = (['replica', 'sentinel'] as const).map(
    (each) => imageFromName(imageOf(values, each)).server!,
  );
  const monitor = monitorLine(
    values,
    problems,
    `${fullNameOf(values)}-node-0.${serviceHostOf(values, '-headless')}`,
  );
  return {
    redis: applyRedisLines(defaultRedisConfig(), redis, problems, server),
    sentinel: readSentinelLines([...monitor, ...sentinel], problems, sentinelServer).places,
  };
}

export function readHelmValues(root: YamlNode, file: string, declared?: DeclaredChart): DeploymentDraft {
  const problems: Problems = [];
  const values = identifyChart(root, file, problems, declared);
  const count = countPods(values, problems);
  throwIfErrors(problems);
  reportUnsimulatedValues(values, problems);
  const config = { redis: serverLines(values, problems), sentinel: sentinelLines(values, problems) };
  const places = placesOf(values, config.redis, config.sentinel, problems);
  const pods = Array.from({ length: count }, (_, index) => `${fullNameOf(values)}-node-${index}`);
  const draft = readObjects(file, chartManifests(values, pods, config));
  // The pods repeat the problems of the lines, but without their positions.
  const known = new Set(problems.map(({ message }) => message));
  return {
    ...draft,
    chart: values.chart.product,
    chartValues: values.values,
    ...(isOn(values, 'tls.enabled') && { hasChartTls: true }),
    findChartValue: (key) => valueAt({ ...values, values: values.given }, key)?.at,
    redis: draft.redis.map((each) => ({ ...each, places: new Map([...each.places, ...places.redis]) })),
    sentinels: draft.sentinels.map((each) => ({
      ...each,
      places: new Map([...each.places, ...places.sentinel]),
    })),
    problems: [...problems, ...draft.problems.filter(({ message }) => !known.has(message))],
  };
}
