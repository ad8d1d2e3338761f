import type { Apply, Host, NodeId, Raft, RaftOptions } from '@lockstep/api';

/*
 * Saves a copy of the whole state on every timer tick, with room for the largest possible log. It never frees any of
 * these copies.
 */

const MOST_ENTRIES = 1_000_000;

export default function makeRaft(
  host: Host,
  _peers: readonly NodeId[],
  _apply: Apply,
  _options: RaftOptions,
): Raft {
  const history: (string | undefined)[][] = [];

  const tick = (): void => {
    history.push(new Array<string | undefined>(MOST_ENTRIES).fill(undefined));
    host.clock.after(10, tick);
  };
  tick();

  return {
    start: () => undefined,
    status: () => ({ term: 0, isLeader: false }),
    snapshot: () => undefined,
  };
}
