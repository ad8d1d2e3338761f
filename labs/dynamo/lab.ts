import { DYNAMO_CONTRACT } from '@lockstep/api';
import { defineLab } from '@lockstep/test-harness/suite';
import { explainers } from './explain/index.ts';
import { unbegun } from './explain/unbegun.ts';
import { judges } from './judges/index.ts';
import { picture } from './picture/index.ts';
import { boot } from './src/boot.ts';
import type { Driver } from './src/boot.ts';
import { Cluster } from './src/cluster.ts';
import { firstSteps } from './src/first-steps.ts';
import type { DynamoObservation } from './src/seen.ts';
import { DYNAMO } from './src/words.ts';
import { costBounds } from './suite/shared/cost-names.ts';
import { partA } from './suite/a/index.ts';
import { partB } from './suite/b/index.ts';
import { partC } from './suite/c/index.ts';
import { partD } from './suite/d/index.ts';
import { searchedScales } from './suite/scale/tests.ts';
import { searched } from './suite/worlds/tests.ts';

export default defineLab<Driver, Cluster, DynamoObservation>({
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
  traceHints: { picture, unbegun, helperFiles: { 'journal.ts': '730160afe0539db1' } },
  explainers,
  script: (world) => new Cluster(world),
});
