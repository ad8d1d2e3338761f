import { MAPREDUCE_CONTRACT } from '@lockstep/api';
import { defineLab } from '@lockstep/test-harness/suite';
import type { Budget, WorldView } from '@lockstep/test-harness/suite';
import { explainers } from './explain/index.ts';
import { unbegun } from './explain/unbegun.ts';
import { judges } from './judges/index.ts';
import { picture } from './picture/index.ts';
import { boot, COORDINATOR } from './src/boot.ts';
import { Cluster } from './src/cluster.ts';
import type { Driver } from './src/driver.ts';
import { firstSteps } from './src/first-steps.ts';
import { devices } from './src/lab-devices.ts';
import { withTraceObservations } from './src/trace-observations.ts';
import type { MapReduceObservation } from './src/seen.ts';
import { Watch } from './src/watch.ts';
import { MAPREDUCE } from './src/words.ts';
import { partA } from './suite/a/index.ts';
import { partB } from './suite/b/index.ts';
import { partC } from './suite/c/index.ts';
import { searchedScaleJobs, searchedScaleWorlds } from './suite/scale/tests.ts';
import { costBounds } from './suite/shared/cost-names.ts';
import { searchedWorlds } from './suite/worlds/tests.ts';

/**
 * A correct implementation needs a few tens of thousands of events per run. This budget stops a runaway one early.
 */
const budget: Partial<Budget> = { events: 100_000, messages: 30_000, bytes: 20_000_000 };

/** The bookkeeping of each run, shared between its judges and its script. */
const watches = new WeakMap<object, Watch>();

function watchOf(world: WorldView): Watch {
  return watches.getOrInsertComputed(world, () => new Watch());
}

export default defineLab<Driver, Cluster, MapReduceObservation>({
  id: 'mapreduce',
  title: 'MapReduce',
  entry: 'mapreduce.ts',
  contract: MAPREDUCE_CONTRACT,
  reference: '../../libs/mapreduce/src/index.ts',
  layers: [],
  place: 1,
  firstSteps,
  parts: [partA, partB, partC],
  costs: costBounds,
  words: MAPREDUCE,
  searched: [...searchedWorlds, searchedScaleWorlds, searchedScaleJobs],
  common: { budget, devices },
  extraNodes: () => [{ id: COORDINATOR, role: 'coordinator' }],
  boot: (context) => boot(withTraceObservations(context)),
  sample: (driver) => driver.sample(),
  judges: (world) => [
    ...judges(world.settings['showsProgress'] === true, world.settings['countsEveryJob'] === true),
    watchOf(world),
  ],
  traceHints: { picture, unbegun, helperFiles: { 'files.ts': 'd8395212d42efe8d' } },
  explainers,
  script: (world) => new Cluster(world, watchOf(world)),
});
