import { msg, Sentence } from '@lockstep/sentences';
import { assert, expect, test } from 'vitest';
import { firstLine } from '../src/formats/texts.ts';
import { exportResults, ResultsFolder, toStoredResults, type Results } from '../src/index.ts';
import { parseResults } from '../src/migrations/results.ts';
import { grade, overrides, set, toy, underPenalty, useNewClass } from './held-class.ts';
import { textsInZip } from './helpers.ts';

useNewClass();

const stored = (): Results => new ResultsFolder(toy.in('out')).results ?? assert.fail('no results');
const reread = (results: Results): Results =>
  parseResults(JSON.parse(JSON.stringify(toStoredResults(results))));

async function withNote(note: Sentence): Promise<Results> {
  const { results } = await grade();
  return { ...results, submissions: results.submissions.map((row) => ({ ...row, notes: [note] })) };
}

test('the file has English texts, and reading it restores their phrases', async () => {
  underPenalty('bo,,2026-11-01 12:00');
  await grade();
  const english = expect.stringMatching(/^The student has an extension until /);
  expect(JSON.parse(toy.read('out/results.json'))).toMatchObject({
    submissions: [{ name: 'ann' }, { holds: [{ text: english }], labs: [{ reason: english }] }],
  });
  const phrase = { id: 'message/The student has an extension until {1}.' };
  expect(stored().submissions[1]).toMatchObject({ holds: [{ text: phrase }], labs: [{ reason: phrase }] });
});

test('a regrade of one student keeps the phrases of the others', async () => {
  underPenalty('bo,,2026-11-01 12:00');
  await grade();
  await grade({ students: ['ann'] });
  expect(stored().submissions[1]?.holds?.[0]?.text).toBeInstanceOf(Sentence);
});

test('a long template keeps its phrase, and a text with an oversized value stays English', async () => {
  const long = 'x'.repeat(9000);
  const noteAfter = async (note: Sentence): Promise<unknown> =>
    reread(await withNote(note)).submissions[0]?.notes?.[0];
  expect(await noteAfter(msg([long.slice(0, 500), '.'], 1))).toBeInstanceOf(Sentence);
  expect(await noteAfter(msg`Saw ${long}`)).toBe(`Saw ${long}`);
});

test('a damaged phrase is rejected', async () => {
  const file = toStoredResults((await grade()).results);
  const withValue = (value: unknown): unknown => ({
    ...file,
    phrases: [{ text: 'Saw 1', phrase: { id: 'message/Saw {1}', values: { 1: value } } }],
  });
  expect(() => parseResults(withValue(1))).not.toThrow();
  expect(() => parseResults(withValue(null))).toThrow('phrases');
});

test.each(['csv', 'junit', 'ctrf', 'pages'] as const)('the export %s has no phrase', async (format) => {
  const { content } = exportResults(format, { results: await withNote(msg`Ask ${'Cy Cruz'}.`), env: {} });
  const text = typeof content === 'string' ? content : textsInZip(content).join();
  expect(text).toContain('ann');
  expect(text).not.toMatch(/message\/|Cy Cruz/);
});

test("a text's first line keeps its phrase", () => {
  const line = msg`Can't read ${'a.go'}.`;
  expect(firstLine(msg`${line}\nFix it.`)).toBe(line);
  expect(firstLine(msg`Fix ${line}\nThen grade again.`)).toBe("Fix Can't read a.go.");
});

test.each([
  ['today', 'notes'],
  ['2.0.0', 'unscoredOverrides'],
])('results of %s show that an award replaced an override', async (_, removed) => {
  overrides('ann,toy/A/two,1,partly');
  set({ labs: { toy: { award: ['toy/A/two'] } } });
  await grade();
  const file: unknown = JSON.parse(toy.read('out/results.json'), (key, value: unknown) =>
    key === removed ? undefined : value,
  );
  toy.write('out/results.json', JSON.stringify(file));
  set({ labs: { toy: { weight: 100 } } });
  await expect(grade()).rejects.toThrow('a maximum that has changed');
});
