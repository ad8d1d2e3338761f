import { describe, expect, it } from 'vitest';
import { explainLag } from '../src/lag.ts';
import type { ServerProgress } from '../src/lag.ts';
import { describeServers } from '../src/report.ts';

const LOG = ['a#1', 'b#1', 'c#1', 'd#1'];

function server(node: string, applied: number, more: Partial<ServerProgress> = {}): ServerProgress {
  const status = { term: 2, isLeader: node === 'n1' };
  const boot = { number: 1, atMs: 0 };
  return { node, status, commands: LOG.slice(0, applied), appliedAtMs: 500, boot, ...more };
}

describe('a wait for agreement that timed out', () => {
  const leader = server('n1', 4);
  const wait = { sinceMs: 900, index: 9 };

  it('names the server that is behind, how far and since when, and points to the command that it needs', () => {
    const lag = explainLag([leader, server('n2', 1, { reconnectedMs: 700 }), server('n3', 4)], wait);
    expect(lag.sentences.join(' ')).toBe(
      'n2 has been at index 1 since 500.0 ms, while n1 has applied up to index 4. ' +
        'n2 was reconnected at 700.0 ms.',
    );
    expect(lag).toMatchObject({
      node: 'n2',
      lead: { behind: { index: 2, command: 'b#1' } },
    });
  });

  it('mentions a restart, and how far the server had got before it', () => {
    const lag = explainLag(
      [leader, server('n2', 0, { boot: { number: 2, atMs: 800 }, appliedBefore: 3 })],
      wait,
    );
    expect(lag.sentences.join(' ')).toContain('n2 restarted at 800.0 ms, and had applied up to index 3');
    expect(lag.lead).toMatchObject({ behind: { index: 1 } });
  });

  it('blames a server in another term only if the test waited for it', () => {
    const servers = [leader, server('n2', 1, { status: { term: 9, isLeader: false } })];
    expect(explainLag(servers, wait).sentences.join(' ')).toBe(
      'no connected server has advanced past index 4 since 500.0 ms.',
    );
    expect(explainLag(servers, { ...wait, needed: ['n2'] }).node).toBe('n2');
  });

  it.each([
    ['no server accepted it', { index: undefined }, 'no server accepted the command.'],
    ['a needed server is down', { index: 4, needed: ['n3'] }, "n3 isn't running."],
    ['its index has another command', { index: 1 }, 'another command was applied at its index, 1.'],
    ['only a server in another term lacks it', { index: 4 }, 'n2 has been at index 1 since'],
  ])('claims no standstill if %s', (_, entry, missing) => {
    const servers = [leader, server('n2', 1, { status: { term: 9, isLeader: false } })];
    expect(explainLag(servers, { ...wait, ...entry }).sentences.join(' ')).toContain(missing);
  });

  it("points to the leader's last command if nobody is behind", () => {
    const accepted = { command: 'z#1', index: 9, term: 2 };
    const lag = explainLag([{ ...leader, accepted }, server('n2', 4)], wait);
    expect(lag.sentences.join(' ')).toContain('The leader, n1, has accepted commands up to index 9.');
    expect(lag.lead).toMatchObject({ behind: { node: 'n2', index: 9, command: 'z#1' } });
  });

  it('picks the follower that is furthest behind', () => {
    const ahead = { ...leader, accepted: { command: 'z#1', index: 9, term: 2 } };
    const lag = explainLag([ahead, server('n2', 4), server('n3', 2)], { ...wait, needed: ['n2'] });
    expect(lag.lead).toMatchObject({ behind: { node: 'n3' } });
  });

  it('lists servers in the same state together', () => {
    const reports = ['n1', 'n2'].map((id) => ({ id, state: 'down', isConnected: true }) as const);
    expect(describeServers(reports).join('; ')).toBe('n1, n2: crashed');
  });
});
