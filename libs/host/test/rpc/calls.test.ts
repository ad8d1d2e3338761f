import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { codeOf, Nodes, until } from '../support/nodes.ts';
import { RawServer } from '../support/raw-peer.ts';

interface Service {
  echo<T>(args: T): T;
  hang(args: unknown): never;
}

const LONG = { timeoutMs: 60_000 };
const service = {
  echo: (args: unknown): unknown => args,
  hang: (): Promise<never> => new Promise(() => undefined),
};

describe('calls between two nodes', () => {
  let nodes: Nodes;
  beforeEach(async () => {
    nodes = await Nodes.prepare(2);
  });
  afterEach(() => nodes.close());

  it('wait one second for a reply by default', async () => {
    const { host } = await nodes.start('n1');
    host.serve(service);
    const start = host.clock.now();
    await expect(host.peer<Service>('n1').hang(1)).rejects.toThrow('hang to n1: no reply within 1000 ms');
    expect(host.clock.now() - start).toBeGreaterThanOrEqual(1000);
  });

  it('find a peer that starts later, one that has restarted, and one that was down when it was called', async () => {
    const { host } = await nodes.start('n1', { backOffMs: 1, maxBackOffMs: 5 });
    const n2 = host.peer<Service>('n2');
    expect(await codeOf(n2.echo(0, LONG))).toBe('unavailable');
    for (let boot = 1; boot <= 3; boot++) {
      const peer = await nodes.start('n2');
      peer.host.serve(service);
      await succeed(() => n2.echo(boot, LONG), boot);
      const lost = n2.hang(0, LONG);
      await n2.echo(0, LONG);
      await peer.close();
      expect(await codeOf(lost)).toBe('unavailable');
      expect(await codeOf(n2.echo(0, LONG))).toBe('unavailable');
    }
  });

  it('are sent at once when the peer gets in touch, despite the backoff', async () => {
    const one = await nodes.start('n1', { backOffMs: 1_000_000, maxBackOffMs: 1_000_000 });
    one.host.serve(service);
    const n2 = one.host.peer<Service>('n2');
    expect(await codeOf(n2.echo(0, LONG))).toBe('unavailable');
    const waiting = n2.echo('patience', LONG);
    const two = await nodes.start('n2');
    two.host.serve(service);
    await two.host.peer<Service>('n1').echo('here I am', LONG);
    expect(await waiting).toBe('patience');
  });

  it("aren't sent if they are cancelled or time out before there is a connection", async () => {
    const { host } = await nodes.start('n1', { backOffMs: 30, maxBackOffMs: 30 });
    const n2 = host.peer<Service>('n2');
    await codeOf(n2.echo(0, LONG));
    const abort = new AbortController();
    const calls = [
      n2.echo('impatient', { timeoutMs: 1 }),
      n2.echo('unwanted', { ...LONG, signal: abort.signal }),
    ];
    abort.abort();
    expect(await Promise.all(calls.map(codeOf))).toEqual(['unavailable', 'cancelled']);
    const server = await RawServer.listen(nodes.address('n2'), (peer) =>
      peer.say({ kind: 'welcome', id: 'n2' }),
    );
    try {
      void n2.echo('wanted', LONG);
      await until(() => (server.peers[0]?.heard.length ?? 0) >= 2);
      // A ping may follow when the machine is slow.
      expect(server.peers[0]?.kinds().slice(0, 2)).toEqual(['hello', 'request']);
    } finally {
      await server.close();
    }
  });

  it('are rejected if their arguments are too large, and fail if the result is', async () => {
    const { host } = await nodes.start('n1', { maxFrameBytes: 1_000 });
    host.serve({ ...service, long: () => 'x'.repeat(1_000) });
    const self = host.peer<Service & { long(args: unknown): string }>('n1');
    await expect(self.echo('x'.repeat(1_000))).rejects.toMatchObject({
      code: 'invalid-argument',
      message: 'echo: the arguments have 1003 bytes, but the message limit is 1000: send less at a time',
    });
    await expect(self.long(1)).rejects.toMatchObject({ code: 'handler-failed' });
    for (let length = 850; length < 1_000; length++) {
      const code = await codeOf(self.echo('x'.repeat(length), LONG));
      expect(['none', 'invalid-argument'], `length ${length}`).toContain(code);
    }
  });

  it('are logged once if no retry can help, even if the caller ignores the error', async () => {
    const { host } = await nodes.start('n1', { maxFrameBytes: 1_000 });
    host.serve({ echo: service.echo });
    const self = host.peer<Service>('n1');
    for (const text of ['x', 'y'])
      await Promise.allSettled([self.echo(text.repeat(1_000)), self.hang(1, LONG)]);
    expect(JSON.stringify(nodes.log.lines).match(/\w+ to n1 failed[^"]*/g)).toEqual([
      expect.stringMatching(/^echo .* a retry won't help: .* 1003 bytes/),
      expect.stringMatching(/^hang /),
    ]);
  });

  it('carry a snapshot of 17 MiB by default', async () => {
    const { host } = await nodes.start('n1');
    host.serve({ echo: (bytes: Uint8Array) => bytes.length });
    expect(await host.peer<Service>('n1').echo(new Uint8Array(17 << 20), LONG)).toBe(17 << 20);
  });

  it('fail if too many are in flight, but only after yielding to other events', async () => {
    const { host } = await nodes.start('n1', { maxCallsPerPeer: 2 });
    host.serve(service);
    const self = host.peer<Service>('n1');
    const hanging = [1, 2].map((n) => self.hang(n, { timeoutMs: 50 }));
    let turns = 0;
    setImmediate(() => turns++);
    await expect(self.echo(1)).rejects.toThrow('2 calls to n1 are already in flight');
    expect(turns).toBe(1);
    expect(await Promise.all(hanging.map(codeOf))).toEqual(['unavailable', 'unavailable']);
    expect(await self.echo(1)).toBe(1);
  });

  it('fail if too much data is queued, although a single large call is always allowed', async () => {
    const { host } = await nodes.start('n1', { maxQueuedBytes: 1_000 });
    host.serve(service);
    const self = host.peer<Service>('n1');
    const large = 'x'.repeat(5_000);
    const [first, second] = [self.echo(large, LONG), self.echo(large, LONG)];
    await expect(second).rejects.toThrow(/bytes are already queued for n1/);
    expect(await first).toBe(large);
  });

  it('deliver bytes as plain arrays with their own memory', async () => {
    const { host } = await nodes.start('n1');
    host.serve(service);
    const reply = (await host.peer<Service>('n1').echo(Buffer.from('abc'), LONG)) as Uint8Array;
    expect(Object.getPrototypeOf(reply)).toBe(Uint8Array.prototype);
    expect(reply.buffer.byteLength).toBe(3);
  });

  it('to a handler that throws any value fail with a message, and log a warning', async () => {
    const { host } = await nodes.start('n1');
    const thrown: unknown[] = [
      new TypeError('no such thing'),
      'a text',
      undefined,
      null,
      Object.create(null),
      5n,
    ];
    host.serve({
      fail: (index: number) => {
        throw thrown[index];
      },
    });
    const self = host.peer<{ fail(index: number): never }>('n1');
    const messages = await Promise.all(
      thrown.map((_, index) => self.fail(index, LONG).catch((error: Error) => error.message)),
    );
    expect(
      messages.map((message) => message.replace('fail to n1: fail of the node itself on n1 threw ', '')),
    ).toEqual([
      'TypeError: no such thing',
      'a text',
      'undefined',
      'null',
      'an object that is not an Error',
      '5',
    ]);
    expect(nodes.log.messages.filter((message) => message === 'the handler fail threw')).toHaveLength(6);
  });
});

/** Retries until the call succeeds, because the link may still be backing off. */
async function succeed<T>(call: () => Promise<T>, expected: T): Promise<void> {
  for (;;) {
    const result = await call().catch(() => undefined);
    if (result === undefined) continue;
    expect(result).toBe(expected);
    return;
  }
}
