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
  { past: knownBy('n3'), liveSinceMs: 20, isCopy: true, why: "n1 didn't wait for n2, which had a copy" },
  {
    past: knownBy('n2'),
    liveSinceMs: 20,
    isCopy: false,
    why: 'instruction 300, and the guest sends the packet at 500',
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
  Object.assign(successor, { liveSinceMs, isCopy, ownSince: 300 });
  const departures = new Departures(['n1', 'n2', 'n3'], past);
  departures.made(first, { kind: 'output-made', count: 500, number: 1, packet: '01' });
  departures.left(first, 1, 10);
  expect(String(departures.whyGone(1, successor))).toContain(why);
});
