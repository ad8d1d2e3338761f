import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { gradingSchema } from '../src/index.ts';
import { answerDoubts } from '../src/settle/accept.ts';
import { groupHeld } from '../src/settle/held.ts';
import {
  configure,
  failsTwo,
  grade,
  LATE,
  ofBo,
  onCanvas,
  remove,
  roster,
  runAs,
  set,
  toy,
  useNewClass,
} from './held-class.ts';
import { makeToyGrading, rowOf, TOY } from './helpers.ts';
import { inEnglish } from './in-english.ts';

useNewClass();

describe('accept', () => {
  test('settles only its own students and its own reason', async () => {
    toy.handIn('class/bo');
    set({ late: LATE, accept: { 'no-time': ['Ann Ames'], draft: 'all' } });
    const graded = await grade();
    expect([rowOf(graded, 'ann').status, ofBo(graded)]).toEqual(['graded', ['no-time']]);
  });

  test('refuses a name that fits several students', async () => {
    roster('id,name', 'ann,Ann Ames', 'ann2,Ann Ames', 'bo,Bo Berg');
    set({ accept: { 'no-time': ['Ann Ames'] } });
    await expect(grade()).rejects.toThrow(/several students\. Use one of ann, ann2/);
  });

  test('gives the same mark to the same claims in other words', async () => {
    onCanvas('_LATE');
    const { holds = [], ...row } = rowOf(await grade(), '102');
    const entries = [{ reason: 'marked-late', isForAll: false }] as const;
    const earlier = { ...row, accepted: answerDoubts(holds, entries, row, undefined).marks };
    const openWith = (changes: object) =>
      answerDoubts(
        holds.map((one) => ({ ...one, ...changes })),
        entries,
        row,
        earlier,
      ).open;
    expect(openWith({ text: 'Other words.', advice: 'Other advice.' })).toEqual([]);
    expect(openWith({ claims: [] })).toHaveLength(1);
  });

  test("doesn't cover an upload that arrives between reading the line and grading again", async () => {
    onCanvas('_LATE');
    await acceptOffer();
    remove('class/bergbo_LATE_102_7_toy.ts');
    toy.write('class/bergbo_LATE_102_9_toy.ts');
    expect(ofBo(await grade())).toEqual(['marked-late']);
  });

  test("under a lab doesn't count for the next week's lab", async () => {
    const accept = { 'no-time': 'all' } as const;
    const settings = { late: LATE, labs: { toy: {}, next: { accept } } };
    configure(settings);
    expect(rowOf(await grade(), 'ann').status).toBe('not-graded');
    set({ labs: { toy: { accept }, next: {} } });
    expect(rowOf(await grade(), 'ann').status).toBe('graded');
    const { doubts } = await makeToyGrading([TOY], { ...settings, accept });
    expect(inEnglish(doubts)).toContainEqual(expect.stringContaining('Move it under "labs: toy"'));
  });

  test('needs one line for a reason that the whole class shares', async () => {
    for (let i = 0; i < 12; i++) toy.handIn(`class/s${i}`);
    configure({ late: LATE });
    const { results } = await grade();
    expect(groupHeld(results.submissions)).toMatchObject([{ accept: 'no-time: all' }]);
    set({ accept: { 'no-time': 'all' } });
    expect(groupHeld((await grade()).results.submissions)).toEqual([]);
  });

  /** Copies the line that the list offers into the settings. */
  async function acceptOffer(): Promise<string> {
    const line = groupHeld((await grade()).results.submissions)[0]?.accept ?? '';
    set({ accept: gradingSchema.shape.accept.parse(parse(line)) });
    return line;
  }

  test("doesn't cover a student's next upload, until the new line is copied", async () => {
    onCanvas('_LATE');
    expect(await acceptOffer()).toBe('marked-late: [102]');
    expect([ofBo(await grade()), ofBo(await grade())]).toEqual([15, 15]);
    remove('class/bergbo_LATE_102_7_toy.ts');
    toy.write('class/bergbo_LATE_102_9_toy.ts');
    expect([ofBo(await grade()), ofBo(await grade())]).toEqual([['marked-late'], ['marked-late']]);
    await acceptOffer();
    expect([ofBo(await grade()), ofBo(await grade())]).toEqual([15, 15]);
  });

  test('is offered with the students who are already accepted', async () => {
    set({ late: LATE, accept: { missing: ['bo'] } });
    await acceptOffer();
    toy.handIn('class/bo');
    expect(await acceptOffer()).toBe('no-time: [ann, bo]');
  });

  test("isn't offered for a student who would get 0", async () => {
    runAs({ script: failsTwo });
    for (const path of ['ann/toy.ts', 'ann/toy_v2.ts', 'bo/one.ts', 'bo/two.ts'])
      toy.write(`class/${path}`, `export const n = '${path}';`);
    const [group] = groupHeld((await grade()).results.submissions);
    expect(group).toMatchObject({ grades: [{}, {}], accept: 'unclear-files: [ann]' });
  });

  test('gets an id with leading zeros in quotes', async () => {
    toy.handIn('class/007');
    configure({ late: LATE });
    expect(groupHeld((await grade()).results.submissions)[0]?.accept).toBe('no-time: ["007", ann]');
  });
});
