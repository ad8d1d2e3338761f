import { once } from 'node:events';
import { connect, createServer, type AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { expect, onTestFinished, test } from 'vitest';
import { slowLink } from '../src/slow-link.ts';

test('a slow link delivers and counts all that a server has sent before it closed', async () => {
  const sent = '0123456789'.repeat(5_000);
  const server = createServer((socket) => socket.end(sent));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const link = await slowLink((server.address() as AddressInfo).port, { mbitPerSecond: 10, roundTripMs: 1 });
  onTestFinished(() => (link.close(), void server.close()));
  const received = await Promise.all([1, 2].map(() => text(connect(link.port, '127.0.0.1'))));
  expect([received, link.received()]).toEqual([[sent, sent], 2 * sent.length]);
});
