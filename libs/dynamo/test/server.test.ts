import type { Client, DynamoOptions, Host, NodeId } from '@lockstep/api';
import { describe, expect, test } from 'vitest';
import { Receivers } from '../src/receivers.ts';
import { Server } from '../src/server.ts';
import { Store } from '../src/store.ts';

const IDS = ['n1', 'n2', 'n3', 'n4'];

/** Starts servers that call each other directly. There is no anti-entropy, so only requests spread data. */
async function start(options: DynamoOptions): Promise<{ server: Server; written: string[] }[]> {
  const services = new Map<NodeId, object>();
  const ignore = (): void => undefined;
  return Promise.all(
    IDS.map(async (id) => {
      const written: string[] = [];
      const host: Host = {
        id,
        clock: { now: () => 0, sleep: async () => undefined, after: () => ({ cancel: ignore }) },
        random: { uniform: () => 0, integer: (lo) => lo },
        disk: {
          write: async (batch) => void written.push(JSON.stringify(batch)),
          read: async () => undefined,
          entries: async () => [],
          usedBytes: 0,
        },
        log: { debug: ignore, info: ignore, warn: ignore },
        serve: ignore,
        peer: <S extends object>(to: NodeId) => services.get(to) as Client<S>,
        scope: () => host,
      };
      const store = await Store.open(
        host,
        IDS.filter((other) => other !== id),
        options,
      );
      const server = new Server(host, store, options.quorum ?? 1);
      services.set(id, new Receivers(store));
      return { server, written };
    }),
  );
}

/** Returns the result, or 'no reply' if the request still waits when nothing is left to run. */
function reply<T>(request: Promise<T>): Promise<T | string> {
  return Promise.race([request, new Promise<string>((resolve) => setImmediate(resolve, 'no reply'))]);
}

describe.each([
  { copies: 1, quorum: 2 },
  { copies: 2, quorum: 3 },
  { copies: 1, quorum: 4 },
])('with $copies copies and a larger quorum of $quorum', (options) => {
  test('any server confirms a write once a quorum has written it to disk', async () => {
    const nodes = await start(options);
    for (const [i, { server }] of nodes.entries()) {
      const value = `item${i}`;
      expect(await reply(server.put(`key${i}`, value))).toBeUndefined();
      // A stand-in may already have handed the key off, so count the writes instead of the copies.
      const writers = nodes.filter(({ written }) => written.some((batch) => batch.includes(value)));
      expect(writers.length).toBeGreaterThanOrEqual(options.quorum);
    }
  });

  test('any server answers a read', async () => {
    const nodes = await start(options);
    await reply(Promise.all(nodes.slice(0, 1).map(({ server }) => server.put('cart', 'milk'))));
    for (const { server } of nodes)
      expect(await reply(server.get('cart'))).toMatchObject({ values: ['milk'] });
  });
});
