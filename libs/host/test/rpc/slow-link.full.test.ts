import { connect, createServer } from 'node:net';
import type { AddressInfo } from 'node:net';
import { once } from 'node:events';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { startHost } from '../../src/index.ts';
import type { RunningHost } from '../../src/index.ts';
import { Nodes } from '../support/nodes.ts';

/** The timeout for a silent peer, and the time that a message takes here. */
const LIMITS = {
  probeAfterMs: 50,
  cutOffAfterMs: 200,
  maxFrameBytes: 64_000_000,
  maxQueuedBytes: 64_000_000,
};
const PAUSE_MS = 5;

interface Service {
  double(bytes: Uint8Array): Uint8Array;
}

let nodes: Nodes;
let caller: RunningHost;
const link = createServer((socket) => {
  const other = connect({ ...nodes.address('n2') });
  for (const [from, to] of [
    [socket, other],
    [other, socket],
  ] as const) {
    from.on('error', () => to.destroy());
    from.on('close', () => to.destroy());
    from.on('data', (chunk) => {
      to.write(chunk);
      from.pause();
      setTimeout(() => from.resume(), PAUSE_MS);
    });
  }
});

beforeAll(async () => {
  nodes = await Nodes.prepare(2);
  const { host } = await nodes.start('n2', LIMITS);
  host.serve({ double: (bytes: Uint8Array) => Buffer.concat([bytes, bytes]) });
  await once(link.listen(0, '127.0.0.1'), 'listening');
  const { port } = link.address() as AddressInfo;
  caller = await startHost({ ...nodes.options('n1', LIMITS), peers: { n2: { host: '127.0.0.1', port } } });
});
afterAll(async () => {
  await caller.close();
  await nodes.close();
  link.close();
});

test('a message that takes longer than the silence timeout still arrives, and so does its reply', async () => {
  const begun = performance.now();
  const sent = new Uint8Array(2_000_000);
  const reply = await caller.host.peer<Service>('n2').double(sent, { timeoutMs: 60_000 });
  expect(reply.length).toBe(2 * sent.length);
  expect(performance.now() - begun).toBeGreaterThan(LIMITS.cutOffAfterMs);
});
