import type { NodeId } from '@lockstep/api';
import type { NodeSpec } from '@lockstep/test-harness/suite';
import { serversOf } from './names.ts';

/** The size of a log at which a server must take a snapshot, in a test that has snapshots. */
export const MAX_LOG_BYTES = 1000;

/** The settings of a test. */
export type Settings = {
  /** The groups that the test may use. The store for configurations isn't included. */
  readonly gids?: readonly number[];
  /** The client machines. The default is `admin` and `c1`. */
  readonly clients?: readonly NodeId[];
  /** If true, the servers must take snapshots; see {@link MAX_LOG_BYTES}. */
  readonly hasSnapshots?: boolean;
  /** True in a test that measures time. The language must then add no pauses of its own. */
  readonly isTimed?: boolean;
};

/** Returns all machines except the store for configurations. The test declares that as its `servers`. */
export function machinesOf({ gids = [], clients = ['admin', 'c1'] }: Settings = {}): NodeSpec[] {
  return [
    ...gids.flatMap(serversOf).map((id) => ({ id, role: 'server' })),
    ...clients.map((id) => ({ id, role: 'client' })),
  ];
}
