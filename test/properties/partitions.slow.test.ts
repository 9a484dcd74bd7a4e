import { testPartitions } from './partitions.ts';

testPartitions([6, 7]);
