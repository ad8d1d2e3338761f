import raft from '@lockstep/lab-raft';
import { boot } from '@lockstep/lab-raft/boot';
import type { Cluster } from '@lockstep/lab-raft/cluster';
import type { Driver } from '@lockstep/lab-raft/driver';
import { logExplainers } from '@lockstep/lab-raft/explain';
import type { RaftObservation } from '@lockstep/lab-raft/seen';
import { defineLab } from '@lockstep/test-harness/suite';
import type { Lab, Vocabulary } from '@lockstep/test-harness/suite';
import { partA } from '../suite/a/index.ts';
import { partB } from '../suite/b/index.ts';
import { partC } from '../suite/c/index.ts';
import { partD } from '../suite/d/index.ts';
import { partE } from '../suite/e/index.ts';
import { firstSteps } from './first-steps.ts';
import { partOf } from './shared.ts';

export type { Vocabulary };

/** The settings that differ between the labs of different algorithms. */
export interface Algorithm {
  readonly id: string;
  readonly title: string;
  readonly entry: string;
  readonly reference: string;
  readonly libraries: Readonly<Record<string, string>>;
  /** The algorithm's own terms, which replace Raft's terms in messages. */
  readonly vocabulary?: Vocabulary;
  /** True if a restarted server never needs its stored entries again. The cost limits then apply to restarts too. */
  readonly keepsLog?: boolean;
}

/**
 * Defines the lab for an algorithm that implements the replicated-log contract. All such labs share one suite. They
 * use the Raft lab's service, script and judges, which rely only on that contract.
 */
export function replicatedLogLab({
  vocabulary,
  keepsLog = false,
  ...algorithm
}: Algorithm): Lab<Driver, Cluster, RaftObservation> {
  const parts = [partA, partB, partC, partD, partE];
  // Copy only these fields. The others, such as the lab's position in the course, apply only to Raft.
  const {
    contract,
    layers,
    traceHints = {},
    common,
    sample,
    judges,
    script,
    costs = [],
    searched = [],
    neededParts = {},
  } = raft;
  return defineLab<Driver, Cluster, RaftObservation>({
    ...algorithm,
    contract,
    layers,
    traceHints: { ...traceHints, ...(vocabulary === undefined ? {} : { vocabulary }) },
    common: { ...common, settings: { ...common?.settings, isRaft: false, keepsLog } },
    ...(sample === undefined ? {} : { sample }),
    costs,
    ...(raft.words === undefined ? {} : { words: raft.words }),
    explainers: logExplainers,
    judges,
    script,
    boot: (context) => boot(context, algorithm.entry),
    firstSteps: partOf(algorithm.id, firstSteps),
    searched: searched.map((test) => ({ ...test, id: test.id.replace('raft/', `${algorithm.id}/`) })),
    neededParts: {
      ...neededParts,
      'A/later-term': 'B',
      'A/stale-leader': 'B',
      'A/deaf-candidate': 'B',
      'A/rivals': 'B',
    },
    parts: parts.map((part) => partOf(algorithm.id, part)),
  });
}
