/* Holds a grade for every reason, does what the terminal says, and sees the grade settled and exported. */
import { HOLD_REASONS } from '@lockstep/grader';
import { expect, test } from 'vitest';
import { HOLDS } from './advice/holds.ts';
import { Teacher } from './advice/teacher.ts';

test.for(HOLDS)(
  'a grade that is held as %s is settled by the advice %j',
  async ([reason, says, trouble, remedy, points]) => {
    const teacher = new Teacher();
    await teacher.does(trouble);
    const assignment = /lab3\w/.exec(teacher.command)?.[0];
    const grades = (): (number | string)[] => Object.values(teacher.grades(`results/${assignment}`));
    await teacher.isTold(says);
    expect(grades().join().split(',')).toContain(reason);

    await teacher.does(remedy);
    await teacher.succeeds();
    expect(grades()).toEqual([expect.any(Number), points]);
    const { out } = await teacher.succeeds(`results export csv --from results/${assignment}`);
    expect(out).toMatch(new RegExp(`(bob|Berg).*,${points},`));
  },
);

test('every reason to hold a grade has a row', () => {
  expect(new Set(HOLDS.map(([reason]) => reason))).toEqual(new Set(Object.keys(HOLD_REASONS)));
});
