import { setImmediate as nextTurn } from 'node:timers/promises';
import type { Host, KvClerk, StartRaft } from '@lockstep/api';
import { createClerk, createServer } from '../../../../libs/kv/src/index.ts';
import type { KvRpc } from '../../../../libs/kv/src/messages.ts';

/** Returns a number from 0 to 9, which decides a delay or a fault. With 0, nothing goes wrong. */
export type Luck = () => number;

const FAULT = 9;

/** Waits for some turns of the event loop. */
export async function delay(luck: Luck): Promise<void> {
  for (let turns = luck(); turns > 0; turns--) await nextTurn();
}

/** Our key/value server, whose messages overtake each other, whose replies get lost, and whose leader steps down. */
export async function startUnreliableKv(
  luck: Luck,
): Promise<{ readonly clerk: () => KvClerk; readonly calls: readonly string[] }> {
  const clock = { sleep: () => nextTurn() };
  const service = await new Promise<KvRpc>((serve) => {
    void createServer({ id: 'n1', serve, clock } as unknown as Host, [], { raft: unreliableLog(luck) }, {});
  });
  const calls: string[] = [];
  const call = async <Reply>(method: string, handle: () => Promise<Reply>): Promise<Reply> => {
    calls.push(method);
    await delay(luck);
    const reply = await handle();
    if (luck() === FAULT) throw new Error('timed out');
    return reply;
  };
  const peer: KvRpc = {
    get: (args) => call('get', () => service.get(args)),
    query: (query) => call('query', () => service.query(query)),
    submit: (command) => call('submit', () => service.submit(command)),
  };
  // Every draw differs, so no two sessions have the same nonce.
  let draws = 0;
  const random = {
    integer: (lo: number, hi: number) => lo + (Math.floor(Math.sqrt(++draws)) % (hi - lo + 1)),
  };
  const host = { id: 'c1', random, clock, peer: () => peer } as unknown as Host;
  return { clerk: () => createClerk(host, ['n1']), calls };
}

/** A log whose leader sometimes steps down for a turn, so that a command has to be sent again. */
function unreliableLog(luck: Luck): StartRaft {
  let index = 0;
  let isLeader = true;
  return async (apply) => ({
    start: (command) => {
      if (isLeader && luck() === FAULT) {
        isLeader = false;
        setImmediate(() => (isLeader = true));
      }
      if (!isLeader) return undefined;
      const place = { index: ++index, term: 1 };
      setImmediate(() => void apply({ kind: 'command', ...place, command }));
      return place;
    },
    status: () => ({ term: 1, isLeader }),
    snapshot: () => undefined,
  });
}
