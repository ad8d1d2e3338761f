import type { Causality } from '@lockstep/test-harness/suite';
import { expect, test } from 'vitest';
import { Departures } from '../judges/departures.ts';
import { MachineRecord } from '../judges/record.ts';

/** Servers that can have said that they know of a packet when it leaves. */
const knownBy = (...servers: readonly string[]): Causality => ({
  mark: (node) => ({ node, count: 1 }),
  bootOf: (node) => ({ node, count: 1 }),
  hasHeard: (_, witness) => servers.includes(witness),
  hasStored: () => false,
});

interface Case {
  readonly past: Causality;
  /** When the successor won its epoch; the packet leaves at 10 ms. */
  readonly liveSinceMs: number;
  readonly isCopy: boolean;
  readonly why: string;
}

test.for<Case>([
  {
    past: knownBy(),
    liveSinceMs: 20,
    isCopy: false,
    why: 'before n2 could know that the guest had run that far',
  },
  { past: knownBy('n3'), liveSinceMs: 20, isCopy: true, why: 'n2 went live from a copy of the machine' },
  {
    past: knownBy('n2'),
    liveSinceMs: 20,
    isCopy: false,
    why: 'at instruction 500, but n2 stopped replaying at 300',
  },
  {
    past: knownBy(),
    liveSinceMs: 5,
    isCopy: false,
    why: 'n1 sent the packet after n2 had won the next epoch',
  },
])('a packet that the successor lacks is explained: $why', ({ past, liveSinceMs, isCopy, why }) => {
  const on = { kind: 'machine-on', guest: 'kv', maxLag: 1 } as const;
  const [first, successor] = [new MachineRecord('n1.1', on), new MachineRecord('n2.1', on)];
  Object.assign(successor, {
    liveSinceMs,
    copy: isCopy ? { savedMs: 1, restoredMs: 2, outputs: 0 } : undefined,
    ownSince: 300,
  });
  const departures = new Departures(['n1', 'n2', 'n3'], past);
  departures.made(first, { kind: 'output-made', count: 500, number: 1, packet: '01' });
  departures.left(first, 1, 10);
  expect(String(departures.whyGone(1, successor, () => '').why)).toContain(why);
});

test.for([
  { atMs: 10_020, end: 'address 10.000 s later, when its guest had only reached instruction 250' },
  { atMs: 21, end: '(§2.3)' },
])('the time that a successor spent replaying is given only if it is long: $atMs', ({ atMs, end }) => {
  const on = { kind: 'machine-on', guest: 'kv', maxLag: 1 } as const;
  const [first, successor] = [new MachineRecord('n1.1', on), new MachineRecord('n2.1', on)];
  Object.assign(successor, { liveSinceMs: 20, ownSince: 300, announced: { atMs, count: 250 } });
  const departures = new Departures(['n1', 'n2'], knownBy('n2'));
  departures.made(first, { kind: 'output-made', count: 500, number: 1, packet: '01' });
  departures.left(first, 1, 10);
  expect(String(departures.whyGone(1, successor, () => '').why).slice(-end.length)).toBe(end);
});
