import { expect, test } from 'vitest';
import { describeSuccessors } from '../src/successors.ts';

const describeRoles = (n2: string | undefined, n3: string): string =>
  describeSuccessors([
    ['n2', n2],
    ['n3', n3],
  ]).join(' ');

test('if only a spare is left, the report blames the primary for not making it a backup', () => {
  expect(describeRoles(undefined, 'spare')).toBe(
    "n2 is down. n3 is a spare, so it can't take over. If the primary had no backup, it had to copy " +
      'its machine to a spare (§3.1).',
  );
});

test('if there is a backup, the report blames only the backup', () => {
  expect(describeRoles('backup', 'spare')).toBe(
    "n2 is a backup, but hasn't won the next epoch. n3 is a spare, so it can't take over.",
  );
});
