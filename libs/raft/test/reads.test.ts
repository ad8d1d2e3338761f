import { describe, expect, it } from 'vitest';
import { leaseMs } from '../src/reads.ts';
import { acknowledge, append, boot, elect, isPending, voteRequest } from './cluster-of-one.ts';
import type { Lone } from './cluster-of-one.ts';
import { FakeDisk, settle } from './fake-host.ts';

const readIndex = ({ raft }: Lone): Promise<number> =>
  raft.readIndex?.() ?? Promise.reject(new Error('no readIndex'));

/** Returns a leader that has committed one entry in its term, with `n2`'s acknowledgement. */
async function settled(clockDriftBound?: number): Promise<Lone> {
  const lone = await boot(new FakeDisk(), clockDriftBound === undefined ? {} : { clockDriftBound });
  await elect(lone);
  await acknowledge(lone, 'n2');
  lone.raft.start('a');
  await settle();
  await acknowledge(lone, 'n2');
  await lone.host.advance(20);
  await acknowledge(lone, 'n2');
  return lone;
}

describe('readIndex (Raft dissertation §6.4)', () => {
  it('fails on a follower, and on a leader that has not committed an entry in its term', async () => {
    const lone = await boot();
    await expect(readIndex(lone)).rejects.toThrow('not the leader');
    await lone.rpc.appendEntries(append(1, [0, 0], [1], 1));
    await elect(lone);
    await acknowledge(lone, 'n2');
    await expect(readIndex(lone)).rejects.toThrow('not committed an entry of its term');
  });

  it('waits until a majority replies to calls sent after the read started', async () => {
    const lone = await settled();
    lone.host.take('appendEntries');
    await lone.host.advance(80);
    const before = lone.host.take('appendEntries').filter(({ to }) => to === 'n2');
    const read = readIndex(lone);
    for (const call of before) await call.answer({ term: 1, success: true });
    expect(await isPending(read)).toBe(true);
    await acknowledge(lone, 'n2');
    expect(await read).toBe(1);
  });

  it('uses one round of calls for all reads that arrive during the previous round', async () => {
    const lone = await settled();
    lone.host.take('appendEntries');
    const reads = [readIndex(lone)];
    await settle();
    for (let i = 0; i < 5; i++) {
      reads.push(readIndex(lone));
      await settle();
    }
    expect(await acknowledge(lone, 'n2')).toHaveLength(1);
    expect(await reads[0]).toBe(1);
    expect(await acknowledge(lone, 'n2')).toHaveLength(1);
    expect(await Promise.all(reads)).toEqual([1, 1, 1, 1, 1, 1]);
  });

  it('fails when leadership is lost', async () => {
    const lone = await settled();
    const read = readIndex(lone);
    const outcome = read.then(
      () => 'confirmed',
      (error: Error) => error.message,
    );
    await lone.rpc.appendEntries(append(7, [0, 0]));
    expect(await outcome).toContain('leadership was lost');
  });
});

describe('reads under a lease (Raft dissertation §6.4.1)', () => {
  it('need no messages if a majority has replied recently', async () => {
    const lone = await settled(0.01);
    expect(lone.raft.leaseReadIndex?.()).toBe(1);
    await lone.host.advance(250);
    expect(lone.raft.leaseReadIndex?.()).toBe(1);
    await lone.host.advance(60);
    expect(lone.raft.leaseReadIndex?.()).toBeUndefined();
    await acknowledge(lone, 'n2');
    expect(lone.raft.leaseReadIndex?.()).toBe(1);
  });

  it('fail unless the service has set a clock drift bound', async () => {
    const lone = await settled();
    expect(lone.raft.leaseReadIndex?.()).toBeUndefined();
  });
});

describe('votes while leases are in use (Raft dissertation §4.2.3, §6.4.1)', () => {
  it('are denied within the minimum election timeout of a leader’s message, and the term is ignored', async () => {
    const { host, rpc, raft } = await boot(new FakeDisk(), { clockDriftBound: 0 });
    await host.advance(350);
    await rpc.appendEntries(append(1, [0, 0]));
    await host.advance(299);
    expect(await rpc.requestVote(voteRequest(9))).toEqual({ term: 1, voteGranted: false });
    expect(raft.status().term).toBe(1);
    await host.advance(2);
    expect(await rpc.requestVote(voteRequest(9))).toEqual({ term: 9, voteGranted: true });
  });

  it('are denied for the same time after a boot, because a leader may have been in contact just before', async () => {
    const { host, rpc } = await boot(new FakeDisk(), { clockDriftBound: 0 });
    expect((await rpc.requestVote(voteRequest(1))).voteGranted).toBe(false);
    await host.advance(301);
    expect((await rpc.requestVote(voteRequest(1))).voteGranted).toBe(true);
  });

  it('are granted as usual without leases', async () => {
    const { rpc } = await boot();
    await rpc.appendEntries(append(1, [0, 0]));
    expect(await rpc.requestVote(voteRequest(2))).toEqual({ term: 2, voteGranted: true });
  });
});

describe('a lease (Raft dissertation §6.4.1)', () => {
  it('is shorter than the minimum election timeout by the possible drift between two clocks', () => {
    expect(leaseMs(0)).toBe(300);
    const lease = leaseMs(0.01);
    // The leader's clock runs slow. A follower's clock runs fast, so its timeout ends early.
    expect(lease / (1 - 0.01)).toBeLessThanOrEqual(300 / (1 + 0.01));
  });
});
