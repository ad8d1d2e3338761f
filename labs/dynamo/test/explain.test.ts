import { expect, it } from 'vitest';
import { forgottenSubtotal } from '../explain/writer.ts';

/** n1 adds 5 and then 3 to a counter, and stores one of these contents after each addition. */
function summaryOn(...contents: unknown[]): string {
  const facts = [5, 3]
    .flatMap((amount, i) => [
      { kind: 'seen', seen: { kind: 'updating', key: 'k', update: { kind: 'add', amount } } },
      { kind: 'wrote', entries: [['s/k', contents[i]]] },
    ])
    .map((fact, i) => ({ ...fact, node: 'n1', atMs: i, event: i }));
  const violation = { property: 'counter', phrase: { values: { key: 'k' } } };
  const [finding] = forgottenSubtotal({ facts, violation, servers: ['n1', 'n2'] } as never);
  return String(finding?.summary ?? '');
}

it.each<(sum: number) => unknown>([(sum) => sum, (sum) => ({ sum }), (sum) => ({ parts: [['n1', sum]] })])(
  'a report names a subtotal that starts from 0 again, and no correct one (design %#)',
  (stored) => {
    expect(summaryOn(stored(5), stored(3))).toContain('had 5 on disk in "s/k", but started from 0');
    expect(summaryOn(stored(5), stored(8))).toBe('');
  },
);

it("a report doesn't take another server's subtotal for the writer's", () => {
  expect(summaryOn([['n1', 5]], [['n2', 3]])).toBe('');
});
