import { encode } from '@lockstep/api';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { startHost } from '../../src/index.ts';
import type { HostOptions, RunningHost } from '../../src/index.ts';
import { Nodes, until } from '../support/nodes.ts';
import { callRaw } from '../support/raw-peer.ts';

interface Echo {
  echo(args: unknown): unknown;
}

let nodes: Nodes;
const running: RunningHost[] = [];
beforeEach(async () => {
  nodes = await Nodes.prepare(2);
});
afterEach(async () => {
  await Promise.all(running.splice(0).map((each) => each.close()));
  await nodes.close();
});

async function start(id: string, more: Partial<HostOptions> = {}): Promise<RunningHost['host']> {
  const node = await startHost({ ...nodes.options('n2'), id, ...more });
  running.push(node);
  node.host.serve({ echo: (args: unknown) => args });
  return node.host;
}

function startFirst(more: Partial<HostOptions>): Promise<RunningHost['host']> {
  return start('n1', { ...nodes.options('n1'), ...more });
}

/** The outcome of a call from n2 to n1. */
async function callWith(of1: Partial<HostOptions>, of2: Partial<HostOptions>): Promise<unknown> {
  await startFirst(of1);
  const caller = await start('n2', of2);
  const call = caller.peer<Echo>('n1').echo('heard', { timeoutMs: 60_000 });
  return call.catch((error: Error) => error.message);
}

it('nodes with the same secret can call each other', async () => {
  expect(await callWith({ secret: 'one' }, { secret: 'one' })).toBe('heard');
});

it.each([
  [{ secret: 'one' }, { secret: 'two' }, 'refused: n1 has a different secret, or belongs to another cluster'],
  [{ secret: 'one' }, {}, 'n1 requires a secret, but this node has none'],
  [{}, { secret: 'one' }, 'n1 has not proved that it knows the secret'],
])('nodes with %j and %j do not', async (of1, of2, reason) => {
  expect(await callWith(of1, of2)).toContain(reason);
});

it('a caller that reflects a proof, or sends none, is rejected', async () => {
  await startFirst({ secret: 'one' });
  const mirror = callRaw(nodes.address('n1'));
  mirror.hello('n2', 'n1');
  await until(() => mirror.heard.length === 1);
  const [asked] = mirror.heard;
  const challenge = asked?.kind === 'challenge' ? asked.challenge : new Uint8Array();
  mirror.say({ kind: 'proof', proof: challenge, challenge });
  const rude = callRaw(nodes.address('n1'));
  rude.hello('n2', 'n1');
  rude.say({ kind: 'request', id: 1, scope: '', method: 'echo', args: encode(1) });
  await until(() => mirror.isClosed && rude.isClosed);
  expect(mirror.heard.at(-1)).toEqual({
    kind: 'refused',
    reason: 'n1 has a different secret, or belongs to another cluster',
  });
  expect(rude.heard.at(-1)).toEqual({ kind: 'refused', reason: 'n1 expects a proof first' });
});

it('a proof is valid for only one connection', async () => {
  const secret = 'one';
  await startFirst({ secret });
  // Compute n2's response to a challenge from n1, as an eavesdropper would see it.
  const { SharedSecret, drawChallenge } = await import('../../src/rpc/secret.ts');
  const [calledChallenge, callerChallenge] = [drawChallenge(), drawChallenge()];
  const handshake = { caller: 'n2', called: 'n1', calledChallenge, callerChallenge };
  const proof = new SharedSecret(secret).prove('caller', handshake);
  const thief = callRaw(nodes.address('n1'));
  thief.hello('n2', 'n1');
  thief.say({ kind: 'proof', proof, challenge: callerChallenge });
  await until(() => thief.isClosed);
  expect(thief.kinds()).toEqual(['challenge', 'refused']);
});

it('a node that only calls needs no address', async () => {
  await startFirst({ callers: ['visitor'] });
  const visitor = await start('visitor');
  expect(await visitor.peer<Echo>('n1').echo('heard', { timeoutMs: 60_000 })).toBe('heard');
});
