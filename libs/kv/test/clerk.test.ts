import { OutcomeUnknown, type KvOptions } from '@lockstep/api';
import { describe, expect, it } from 'vitest';
import { createClerk } from '../src/index.ts';
import { startLoneServer } from './lone-server.ts';

async function start(options?: KvOptions) {
  const server = await startLoneServer(options);
  const clerkOf = (id: string) => createClerk(server.host(id), ['n1']);
  return { server, alice: clerkOf('alice'), bob: clerkOf('bob') };
}

describe('a clerk', () => {
  it('reads a missing key as empty, without opening a session', async () => {
    const { server, alice } = await start();
    expect(await alice.get('x')).toEqual({ value: '', version: 0 });
    expect(server.received).toEqual([]);
  });

  it("writes with putIf only if the key hasn't changed", async () => {
    const { alice, bob } = await start();
    const version = await alice.put('x', 'a');
    expect(await bob.putIf('x', 'b', version)).toBe(2);
    expect(await alice.putIf('x', 'c', version)).toBeUndefined();
    expect(await alice.get('x')).toEqual({ value: 'b', version: 2 });
  });

  it('retries after a lost reply, and its write runs once', async () => {
    const { server, alice, bob } = await start();
    server.loseNextReply(() => bob.append('x', 'b'));
    expect(await alice.append('x', 'a')).toBe(1);
    expect(await alice.get('x')).toEqual({ value: 'ab', version: 2 });
  });

  it('acknowledges its earlier results with each write, so the server can discard them', async () => {
    const { server, alice } = await start();
    await alice.put('x', 'a');
    await alice.put('x', 'b');
    expect(server.received.at(-1)).toMatchObject({ sequence: 1, settledBelow: 1 });
  });

  it('throws OutcomeUnknown if the server forgot it before a retry, and then opens a new session', async () => {
    const { server, alice, bob } = await start({ maxClerks: 1 });
    server.loseNextReply(() => bob.put('y', 'b'));
    await expect(alice.append('x', 'a')).rejects.toThrow(OutcomeUnknown);
    await alice.append('x', 'c');
    expect((await alice.get('x')).value).toBe('ac');
  });
});
