import { isUnsafe, type Loaded } from '@lockstep/runs';
import { discoverLabs, type Row } from '@lockstep/test-harness/runner';
import { afterAll, describe, expect, test } from 'vitest';
import { makeReport } from '../../cli/src/testing/suite-report.ts';
import { Children, reportOn } from '../src/reports/report.ts';
import { subjectsOf } from '../src/reports/subjects.ts';
import { formatRow, readTable } from '../src/reports/table.ts';

const labs = await discoverLabs();
const children = new Children();
afterAll(() => children.close());

/** Scores the run's part as if all its other tests passed. */
function keepsPointsThoughUnsafe(loaded: Loaded, run: Row): boolean {
  const part = loaded.lab.parts.find(({ tests }) => tests.some(({ id }) => id === run.test));
  if (part === undefined || run.verdict.status === 'pass' || !isUnsafe(run.verdict)) return false;
  const rows = part.tests.map(({ id, situations }): Row =>
    id === run.test
      ? run
      : { ...run, test: id, verdict: { status: 'pass' }, reached: Object.keys(situations) },
  );
  const { earned, possible } = makeReport(loaded, part.tests, [run.seed], rows).points;
  return earned >= possible;
}

describe.each(labs)('the table of reports of $id', (lab) => {
  const subjects = subjectsOf(labs, lab);
  const table = readTable(lab);
  const advice = `Run \`npm run reports -- ${lab.id}\`, and read the diff`;
  const free = lab.parts.flatMap(({ tests }) => tests).filter(({ points }) => points === 0);
  const withoutPoints = subjects.findLast(
    ({ id }) => !id.startsWith('bugs/') && free.some((one) => one.id === table.get(id)?.test),
  );
  const sample = [withoutPoints ?? subjects[0], subjects.find(({ id }) => id.startsWith('bugs/'))];

  test('has a row for each stored mistake and bug, and no other', () => {
    expect(new Set(table.keys()), advice).toEqual(new Set(subjects.map(({ id }) => id)));
  });

  test("names each client as the timeline does, and not by a clerk's id such as c1.1.2", () => {
    expect([...table.values()].filter(({ sentence }) => /\bc\d+\.\d+\.\d+/.test(sentence))).toEqual([]);
  });

  for (const subject of subjects)
    test(
      `has what the report says about ${subject.id}`,
      { tags: sample.includes(subject) ? [] : ['full'] },
      async () => {
        const stored = table.get(subject.id);
        const { row, text, failed } = await reportOn(subject, children, stored);
        expect(formatRow(row), advice).toBe(stored && formatRow(stored));
        expect(text).not.toContain('explain/no explanation');
        expect(failed && keepsPointsThoughUnsafe(failed.loaded, failed.run), 'keeps all points').not.toBe(
          true,
        );
      },
    );
});
