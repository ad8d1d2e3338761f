import type { Violation } from '@lockstep/test-harness/suite';
import { describe, expect, it } from 'vitest';
import type { Cluster } from '../src/cluster.ts';
import type { ServerProgress } from '../src/lag.ts';
import { noSnapshot, notApplied, serverFailed } from '../src/timeouts.ts';

/** Returns a cluster at 5,000 ms whose servers have applied this many commands. n1 is the leader. */
function clusterAt(...applied: number[]): Cluster {
  const servers = applied.map((length, i): ServerProgress => ({
    node: `n${i + 1}`,
    status: { term: 1, isLeader: i === 0 },
    commands: Array.from({ length }, (_, index) => `x#${index}`),
    appliedAtMs: 500,
    boot: { number: 1, atMs: 0 },
  }));
  const appliedBy = (index: number): string[] =>
    servers.filter(({ commands }) => commands.length >= index).map(({ node }) => node);
  return {
    world: { now: 5_000 },
    reports: () => [],
    progress: () => servers,
    appliedBy,
  } as unknown as Cluster;
}

/** Returns a violation's headline and message as a report shows them. */
function opening(violation: Violation): string {
  return `${violation.declared?.headline}: ${violation.message}`;
}

describe('a wait that timed out', () => {
  it('says that a server caught up without the snapshot that the test waited for', () => {
    expect(opening(noSnapshot(clusterAt(52, 52, 52), 'n2', 0))).toMatch(
      /^no snapshot received: The test waited 5000 ms for n2 to receive a snapshot, but n2 caught up to index 52/,
    );
  });

  it('says how far behind a server is that still needs its snapshot', () => {
    expect(opening(noSnapshot(clusterAt(52, 3, 52), 'n2', 0))).toMatch(
      /^no snapshot received: .* to receive a snapshot: n2 has been at index 3 /,
    );
  });

  it('names the entry and the server that lacks it in one sentence', () => {
    expect(opening(notApplied(clusterAt(7, 7, 3), { index: 7, needed: ['n3'] }, 0))).toMatch(
      /^no agreement: Timed out after 5000 ms waiting for n3 to apply index 7: n3 has been at index 3 /,
    );
  });

  it("isn't called a lack of agreement if it was for a read", () => {
    const violation = serverFailed(clusterAt(7), 'agreement/reads pending', { node: 'n1', count: 2 }, 0);
    expect(opening(violation)).toMatch(/^read doesn't end: .* on n1 .*\(2 still pending\)/);
  });
});
