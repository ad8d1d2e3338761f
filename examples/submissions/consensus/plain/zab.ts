import type { RaftFactory } from '@lockstep/api';
import { Server } from './server.ts';
import type { Rules } from './server.ts';
import { Storage } from './storage.ts';
import type { Tail } from './storage.ts';

/* Zab, in which a follower's first proposal of an epoch serves as NEWLEADER. */

const createZab: RaftFactory = async (host, peers, apply, options) => {
  const storage = await new Storage(host).load();

  /** Appends the transactions that this server lacks. */
  function extend({ snapshot, prev, entries }: Tail): void {
    if (snapshot !== undefined && snapshot.index > storage.committed) storage.compact(snapshot);
    if (prev > storage.last) return;
    for (const entry of entries.slice(storage.last - prev)) storage.put(storage.last + 1, entry);
  }

  /** Replaces the uncommitted history and the current epoch, in one write. */
  function adopt(epoch: number, tail: Tail): void {
    storage.dropAfter(storage.committed);
    extend(tail);
    storage.enterEpoch(epoch);
  }

  const rules: Rules = {
    nextBallot: () => storage.promised + 1,

    recover(epoch, promises) {
      const [latest] = promises.toSorted((a, b) => b.currentEpoch - a.currentEpoch || b.last - a.last);
      if (latest !== undefined) adopt(epoch, latest.tail);
    },

    accept({ ballot: epoch, tail }) {
      // Every proposal reaches to the end of the leader's history, so it includes all that the leader recovered.
      if (storage.currentEpoch === epoch) extend(tail);
      else if (tail.snapshot !== undefined || tail.prev <= storage.committed) adopt(epoch, tail);
      const counts = storage.currentEpoch === epoch;
      return { held: counts ? storage.last : storage.committed, counts };
    },
  };
  return new Server(host, peers, apply, options, storage, rules);
};

export default createZab;
