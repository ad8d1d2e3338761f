import type { DynamoData, DynamoUpdate } from '@lockstep/api';
import { describe, expect, it } from 'vitest';
import { dataTypes } from '../judges/data-types.ts';
import type { DynamoObservation } from '../src/seen.ts';

type Step = readonly [node: string, update: DynamoUpdate];

/** Confirms the updates one by one, and returns the violation of a read after convergence. Only n1 is up. */
function judge(steps: readonly Step[], data: Partial<DynamoData>): string | undefined {
  const judges = dataTypes((node) => node === 'n1');
  const observe = (node: string, seen: DynamoObservation): string[] =>
    judges.flatMap((one) => one.observe(seen, { node, boot: 1, atMs: 0, sequence: 0 })?.message ?? []);
  for (const [i, [node, update]] of steps.entries()) {
    observe(node, { kind: 'updating', text: '', id: `u${i}`, key: 'k', update });
    observe(node, { kind: 'written', text: '', id: `u${i}` });
  }
  const read = { count: 0, members: [], value: undefined, ...data };
  return observe('n1', { kind: 'data', text: '', key: 'k', data: read, settled: 1 })[0];
}

describe('a wrong counter', () => {
  const adds = (...amounts: number[]): Step[] =>
    amounts.map((amount, i) => [`n${i + 1}`, { kind: 'add', amount }]);

  it.each([
    [101, 'without the increments that were made on n2.'],
    [1, 'without the increments that were made on n2, n3.'],
    [112, 'add up to 111.'],
  ])('of %d is explained with "%s"', (count, sentence) => {
    expect(judge(adds(1, 10, 100), { count })).toContain(sentence);
  });

  it('that is off by a multiple of 2³² is explained as an overflow', () => {
    expect(judge(adds(2 ** 32 + 5, 0.5), { count: 5.5 })).toContain('a multiple of 2³²');
  });

  it('may have overflowed if an increment needs more than 32 bits', () => {
    expect(judge(adds(1, 5_000_000_000), { count: 7 })).toContain("don't fit in 32 bits");
  });
});

describe('a wrong set', () => {
  const steps: Step[] = [
    ['n2', { kind: 'insert', member: 'a' }],
    ['n2', { kind: 'insert', member: 'b' }],
    ['n2', { kind: 'erase', member: 'b' }],
  ];

  it.each([
    [['a', 'x'], 'No client ever inserted that member.'],
    [['a', 'b'], 'A client erased that member on n2'],
    [[], 'Clients erased only other members'],
  ])('of %j is explained with "%s"', (members, sentence) => {
    expect(judge(steps, { members })).toContain(sentence);
  });
});

it('names the assignment that should have replaced the value of a register', () => {
  const steps = ['old', 'new'].map((value): Step => ['n2', { kind: 'assign', value }]);
  expect(judge(steps, { value: 'old' })).toContain('later assigned "new" on n2');
  expect(judge(steps, { value: 'new' })).toBeUndefined();
});
