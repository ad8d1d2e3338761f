import { DYNAMO_CONTRACT } from '@lockstep/api';
import { defineLab } from '@lockstep/test-harness/suite';
import { judges } from './judges/index.ts';
import { boot } from './src/boot.ts';
import type { Driver } from './src/boot.ts';
import { Cluster } from './src/cluster.ts';
import { firstSteps } from './src/first-steps.ts';
import type { DynamoSeen } from './src/seen.ts';
import { DYNAMO } from './src/words.ts';
import { costBounds } from './suite/cost-bounds.ts';
import { partA } from './suite/part-a.ts';
import { partB } from './suite/part-b.ts';
import { partC } from './suite/part-c.ts';
import { partD } from './suite/part-d.ts';
import { searchedScales } from './suite/scale/index.ts';
import { searched } from './suite/storms.ts';

export default defineLab<Driver, Cluster, DynamoSeen>({
  id: 'dynamo',
  title: 'Always writable store',
  entry: 'dynamo.ts',
  contract: DYNAMO_CONTRACT,
  reference: '../../libs/dynamo/src/index.ts',
  layers: [],
  place: 6,
  parts: [partA, partB, partC, partD],
  costs: costBounds,
  words: DYNAMO,
  firstSteps,
  searched: [...searched, ...searchedScales],
  boot,
  sample: (driver) => driver.sample(),
  judges,
  script: (world) => new Cluster(world),
});
