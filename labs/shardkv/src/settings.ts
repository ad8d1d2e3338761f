import type { NodeId, ShardOptions } from '@lockstep/api';

/**
 * The settings of a test's machines; see `Test.settings`. The test's `servers` option refers to the controller's
 * servers.
 */
export interface ShardSettings extends ShardOptions {
  /** The number of groups, numbered from 1. Default 3. */
  readonly groups?: number;
  /** The number of servers per group. Default 3. */
  readonly groupSize?: number;
  /** The number of client machines. Default 1. */
  readonly clients?: number;
  /** The number of administrator machines. Default 1. */
  readonly administrators?: number;
  /** The number of servers in a second, independent controller. Default 0. */
  readonly otherControllers?: number;
  /** True if no server fails, so nothing needs to be on disk. Default false. */
  readonly isForgetful?: true;
}

/** A group of servers in a test. */
export interface Group {
  readonly id: number;
  readonly servers: readonly NodeId[];
}

/** All machines of a test, by role. */
export interface Topology {
  /** The controller's servers, and those of a second controller. */
  readonly controllers: readonly NodeId[];
  readonly otherControllers: readonly NodeId[];
  readonly groups: readonly Group[];
  readonly clients: readonly NodeId[];
  readonly administrators: readonly NodeId[];
}

/** Names the machines: `n1` in the controller, `m1` in a second controller, `g2a` in group 2, `c1`, `admin1`. */
export function topologyOf(controllers: readonly NodeId[], settings: ShardSettings): Topology {
  const { groups = 3, groupSize = 3, clients = 1, administrators = 1, otherControllers = 0 } = settings;
  const numbered = (name: string, count: number): NodeId[] =>
    Array.from({ length: count }, (_, i) => `${name}${i + 1}`);
  return {
    controllers,
    otherControllers: numbered('m', otherControllers),
    groups: Array.from({ length: groups }, (_, i) => ({
      id: i + 1,
      servers: Array.from({ length: groupSize }, (__, place) => `g${i + 1}${LETTERS[place] ?? place}`),
    })),
    clients: numbered('c', clients),
    administrators: numbered('admin', administrators),
  };
}

const LETTERS = 'abcdefg';
