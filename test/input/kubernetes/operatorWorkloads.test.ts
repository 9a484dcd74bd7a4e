import { expect, test } from 'vitest';
import { prepare } from '../../../src/load/prepare.ts';
import { writeFiles } from '../../support/inputFiles.ts';

test("an operator's workload is recognised by its label alone", () => {
  const manifest = `apiVersion: apps/v1
kind: StatefulSet
metadata: { name: rfr-jobs, labels: { app.kubernetes.io/managed-by: redis-operator } }
spec:
  replicas: 3
  serviceName: rfr-jobs
  selector: { matchLabels: { app: jobs } }
  template:
    metadata: { labels: { app: jobs } }
    spec: { containers: [{ name: redis, image: "redis:7.0", command: [redis-server] }] }
`;
  expect(() => prepare(writeFiles({ 'a.yaml': manifest }))).toThrow(/managed by redis-operator.*snapshot/s);
});
