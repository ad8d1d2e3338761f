import { RAFT_CONTRACT } from '@lockstep/api';
import { defineLab } from '@lockstep/test-harness/suite';
import type { Budget, Part } from '@lockstep/test-harness/suite';
import { explainers } from './explain/index.ts';
import { unbegun } from './explain/unbegun.ts';
import { judges } from './judges/index.ts';
import { picture } from './picture/index.ts';
import { boot, RAFT_SCOPE } from './src/boot.ts';
import { Cluster } from './src/cluster.ts';
import type { Driver } from './src/driver.ts';
import { firstSteps } from './src/first-steps.ts';
import type { RaftObservation } from './src/seen.ts';
import { RAFT } from './src/words.ts';
import { partA } from './suite/a/index.ts';
import { partB } from './suite/b/index.ts';
import { partC } from './suite/c/index.ts';
import { partD } from './suite/d/index.ts';
import { partE } from './suite/e/index.ts';
import { searchedScales } from './suite/scale/tests.ts';
import { costBounds } from './suite/shared/cost-names.ts';
import { events } from './suite/worlds/events.ts';
import { scenarios } from './suite/worlds/scenarios.ts';
import { searched } from './suite/worlds/tests.ts';

/** A correct implementation needs about ten thousand events per run. This budget stops a runaway one early. */
const budget: Partial<Budget> = { events: 600_000, messages: 200_000, bytes: 100_000_000 };

/**
 * The virtual time for a whole test. Every wait has its own deadline, so this only stops a script that would never end.
 * It leaves room for the longest heartbeat interval and election timeout.
 */
const TIME_LIMIT_MS = 600_000;

/** Persistence is required from part C on. */
function complete(part: Part<Cluster>): Part<Cluster> {
  const isDurable = part.id >= 'C';
  return {
    ...part,
    tests: part.tests.map((test) => ({
      timeLimitMs: TIME_LIMIT_MS,
      ...test,
      settings: { ...test.settings, isDurable },
    })),
  };
}

export default defineLab<Driver, Cluster, RaftObservation>({
  id: 'raft',
  title: 'Raft',
  entry: 'raft.ts',
  contract: RAFT_CONTRACT,
  reference: '../../libs/raft/src/index.ts',
  layers: [],
  traceHints: { replicationScopes: [RAFT_SCOPE], picture, unbegun },
  explainers,
  place: 3,
  firstSteps,
  parts: [partA, partB, partC, partD, partE].map(complete),
  costs: costBounds,
  words: RAFT,
  common: { budget },
  scenarios,
  searched: [...searched, events, ...searchedScales],
  neededParts: {
    'scenario/election': 'C',
    'scenario/agreement': 'C',
    'search/worlds': 'C',
    'search/succession-worlds': 'C',
    'search/disk-worlds': 'C',
    '*': 'D',
  },
  boot: (context) => boot(context),
  sample: (driver) => driver.sample(),
  judges,
  script: (world) => new Cluster(world),
});
