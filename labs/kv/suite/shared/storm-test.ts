import { slowDisk } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Test } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { LOG_BYTES } from './choices.ts';
import { drawStorm, storm } from './storm.ts';
import type { StormOptions, StormPlan } from './storm.ts';
import { reliable, unreliable } from './networks.ts';

/** The definition of one storm test. */
interface Row extends Partial<StormOptions> {
  readonly id: string;
  readonly title: string;
  readonly points: number;
  readonly course?: readonly string[];
  readonly isUnreliable?: boolean;
}

/** Creates a storm test. */
export function stormTest({ id, title, points, course, isUnreliable = false, ...row }: Row): Test<Cluster> {
  const options = { clients: 5, servers: 5, keys: 3, restMs: 100, ...row };
  const { clients, servers, isPartitioned, isCrashing, isCompacted } = options;
  const faults = [
    ...(isUnreliable ? ['Messages are lost. '] : []),
    ...(isPartitioned === true ? ['The servers are partitioned repeatedly. '] : []),
    ...(isCrashing === true ? ['All servers lose power at a random moment. '] : []),
    ...(isCompacted === true ? ['Snapshots keep the Raft log short. '] : []),
  ];
  return defineTest<Cluster, StormPlan>({
    id,
    title,
    about:
      `${clients === 1 ? 'One client uses' : `${clients} clients use`} ${options.keys} keys on ` +
      `${servers === 1 ? 'one server' : `${servers} servers`}. ${faults.join('')}` +
      'The history must be linearizable, and no write may apply twice. ' +
      'After the faults end, every operation must complete.',
    points,
    servers,
    ...(course === undefined ? {} : { course }),
    network: isUnreliable ? unreliable : reliable,
    ...(isCrashing === true ? { disk: slowDisk } : {}),
    settings: { clients, ...(isCompacted === true ? { maxLogBytes: LOG_BYTES } : {}) },
    situations: { 'every client got answers': 'always' },
    plan: (draw) => drawStorm(draw, options),
    run: (cluster, plan) => storm(cluster, plan, options),
  });
}
