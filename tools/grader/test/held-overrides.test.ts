import { beforeEach, describe, expect, test } from 'vitest';
import { groupHeld } from '../src/settle/held.ts';
import {
  failsTwo,
  grade,
  inTeam,
  ofBo,
  onCanvas,
  overrides,
  PUNCTUAL,
  remove,
  roster,
  runAs,
  set,
  times,
  toy,
  underPenalty,
  useNewClass,
  LATE,
} from './held-class.ts';
import { rowOf } from './helpers.ts';

useNewClass();

describe('an override', () => {
  beforeEach(() => toy.handIn('class/bo'));

  test.each([
    ['bo,toy,13,appeal', ['outdated-override']],
    ['bo,total,8,a penalty of 2', ['outdated-override']],
    ['bo,total,15,appeal', 15],
    ['bo,total,0,copied', 0],
  ])('"%s" ends as %j after an award lifts the work from 10 to 15', async (line, outcome) => {
    runAs({ script: failsTwo });
    overrides(line);
    await grade();
    set({ labs: { toy: { award: ['toy/A/two'] } } });
    expect(ofBo(await grade())).toEqual(outcome);
  });

  test('that was removed after an award is held when an old list brings it back', async () => {
    runAs({ script: failsTwo });
    overrides('bo,total,12,appeal');
    await grade();
    set({ labs: { toy: { award: ['toy/A/two'] } } });
    overrides();
    expect([ofBo(await grade()), ofBo(await grade())]).toEqual([15, 15]);
    overrides('bo,total,12,appeal');
    expect([ofBo(await grade()), ofBo(await grade())]).toEqual([
      ['outdated-override'],
      ['outdated-override'],
    ]);
    overrides('bo,total,11,a new decision');
    expect(ofBo(await grade())).toBe(11);
  });

  test('of the total answers a doubt about the time only until the penalty changes', async () => {
    underPenalty();
    overrides('bo,total,12.5,two days late and a complaint');
    expect([ofBo(await grade()), ofBo(await grade())]).toEqual([12.5, 12.5]);
    const late = { ...LATE, penaltyPerDay: 5 };
    set({ late });
    expect([ofBo(await grade()), ofBo(await grade())]).toEqual([['no-time'], ['no-time']]);
    times(`ann,${PUNCTUAL}`, 'bo,2026-10-03 10:00');
    expect(ofBo(await grade())).toEqual(['outdated-override']);
    overrides();
    expect(ofBo(await grade())).toBe(13.5);
  });

  test.each(['total', 'toy'])("of %s doesn't hide work that may be the student's", async (target) => {
    remove('class/bo');
    toy.handIn('class/nightowl');
    overrides(`bo,${target},9,appeal`);
    const graded = await grade();
    expect(ofBo(graded)).toEqual(['unclear-owner']);
    expect(groupHeld(graded.results.submissions)[0]?.accept).toBeUndefined();
    remove('class/nightowl');
    toy.handIn('class/bo_nightowl');
    expect(ofBo(await grade())).toEqual(['outdated-override']);
  });

  test("is held when a namesake's work turns out to earn more", async () => {
    const upload = (name: string): string => `class/5002-88 - ${name} - Oct 1, 2026 1000 AM`;
    remove('class/bo');
    toy.handIn('class/di');
    roster('id,name,login', 'ann,Ann Ames,', 'di,Di Dunn,', 'bo,Bo Berg,bberg1', 'bb,Bo Berg,bberg2');
    toy.handIn(upload('Bo Berg'));
    overrides('bo,total,12,appeal');
    expect(ofBo(await grade())).toEqual(['unclear-owner']);
    remove(upload('Bo Berg'));
    toy.handIn(upload('Bo Berg bberg1'));
    expect(ofBo(await grade())).toEqual(['outdated-override']);
  });

  test('is held when other work arrives, until its points change', async () => {
    onCanvas('');
    remove('class/bo');
    overrides('bo,total,0,copied');
    expect(ofBo(await grade())).toBe(0);
    remove('class/bergbo_102_7_toy.ts');
    toy.write('class/bergbo_102_9_toy.ts');
    expect(ofBo(await grade())).toEqual(['outdated-override']);
    overrides('bo,total,7,second chance');
    expect([ofBo(await grade()), ofBo(await grade())]).toEqual([7, 7]);
  });

  test('is watched in a class in which few have handed in', async () => {
    roster('id', 'ann', 'bo', 'cy', 'di', 'ed', 'flo');
    runAs({ script: failsTwo });
    overrides('bo,total,13,complaint upheld');
    await grade();
    set({ labs: { toy: { award: ['toy/A/two'] } } });
    expect(ofBo(await grade())).toEqual(['outdated-override']);
    set({ labs: { toy: { weight: 30 } } });
    await expect(grade()).rejects.toThrow('a maximum that has changed');
  });

  test('that lowers the points stays settled until the work earns more', async () => {
    overrides('bo,total,8,a penalty');
    await grade();
    expect(ofBo(await grade())).toBe(8);
  });

  test('of 0 for missing work is held when the work turns up', async () => {
    remove('class/bo');
    toy.handIn('class/cy');
    roster('id', 'ann', 'bo', 'cy');
    overrides('bo,total,0,nothing arrived');
    await grade();
    toy.handIn('class/bo');
    expect(ofBo(await grade())).toEqual(['outdated-override']);
  });

  test.each(['total,150', 'toy,15.5', 'toy/A/two,50', 'total,6 of 5'])(
    'of %s needs to be a bonus',
    async (cells) => {
      overrides(`bo,${cells},appeal`);
      await expect(grade()).rejects.toThrow('write "yes" in a column "bonus"');
      overrides(`bo,${cells},appeal,,yes`);
      expect(ofBo(await grade())).toBeGreaterThan(15);
    },
  );

  test('with an unquoted decimal comma and no reason is refused', async () => {
    overrides('bo,total,4,5,');
    await expect(grade()).rejects.toThrow(/line 2.*decimal comma/);
  });

  test("keeps its note apart from its reason, and a member's note from the group", async () => {
    remove('class/bo');
    inTeam();
    overrides('ann,total,9,ill,,,Get well soon.', 'bo,total,3,copied,,,See me.', 'cy,total,3,copied');
    const graded = await grade();
    expect(rowOf(graded, 'ann').override).toEqual({ earned: 15, reason: 'ill', note: 'Get well soon.' });
    expect(rowOf(graded, 'team').override).toEqual({ earned: 15, reason: 'copied' });
  });
});
