import { testPartitions } from './partitions.ts';

testPartitions([1, 2, 3, 4, 5]);
