import type { RaftFactory } from '@lockstep/api';
import { Server } from './server.ts';
import type { Promised, Rules } from './server.ts';
import { Storage } from './storage.ts';
import type { Entry } from './storage.ts';

/*
 * Multi-Paxos without no-ops. An acceptor takes a ballot's values only in order, so if an instance is chosen, all
 * earlier ones are too. Instances and indexes are therefore the same.
 */

/** Returns the value with the highest ballot for an instance, among those that follow a command from `prevTerm`. */
function valueAt(index: number, prevTerm: number | undefined, promises: readonly Promised[]): Entry | undefined {
  const values = promises.flatMap(({ tail }) => {
    const place = index - tail.prev - 1;
    const entry = tail.entries[place];
    return entry !== undefined && (tail.entries[place - 1]?.[0] ?? tail.prevTerm) === prevTerm ? [entry] : [];
  });
  return values.sort((a, b) => b[2] - a[2])[0];
}

const createPaxos: RaftFactory = async (host, peers, apply, options) => {
  const storage = await new Storage(host).load();
  const servers = [host.id, ...peers].sort();
  const rules: Rules = {
    nextBallot: () => (Math.floor(storage.promised / servers.length) + 1) * servers.length + servers.indexOf(host.id),

    recover(ballot, promises) {
      for (const { tail } of promises) if (tail.snapshot !== undefined) storage.compact(tail.snapshot);
      for (let index = storage.committed + 1; ; index++) {
        const value = valueAt(index, storage.termAt(index - 1), promises);
        if (value === undefined) return storage.dropAfter(index - 1);
        storage.put(index, [value[0], value[1], ballot]);
      }
    },

    accept({ ballot, tail: { snapshot, prev, entries } }) {
      if (snapshot !== undefined && snapshot.index > storage.committed) storage.compact(snapshot);
      let held = storage.committed;
      while (storage.at(held + 1)?.[2] === ballot) held++;
      if (prev <= held) for (const [term, command] of entries.slice(held - prev)) storage.put(++held, [term, command, ballot]);
      return { held, counts: true };
    },
  };
  return new Server(host, peers, apply, options, storage, rules);
};

export default createPaxos;
