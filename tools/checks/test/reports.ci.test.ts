import { isUnsafe, type LoadedImplementation } from '@lockstep/runs';
import { discoverLabs, type Row } from '@lockstep/test-harness/runner';
import { afterAll, describe, expect, test } from 'vitest';
import { makeReport } from '../../cli/src/testing/report/suite-report.ts';
import { Children, reportOn } from '../src/reports/report.ts';
import { subjectsOf, type Subject } from '../src/reports/subjects.ts';
import { formatRow, readTable } from '../src/reports/table.ts';

const labs = await discoverLabs();
const children = new Children();
afterAll(() => children.close());

function isBug({ id }: Subject): boolean {
  return id.startsWith('bugs/');
}

/** Scores the run's part as if all its other tests passed. */
function keepsPointsThoughUnsafe(loaded: LoadedImplementation, run: Row): boolean {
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
    (subject) => !isBug(subject) && free.some(({ id }) => id === table.get(subject.id)?.test),
  );
  const sample = [withoutPoints ?? subjects[0], subjects.find(isBug)];

  test('has a row for each stored mistake and bug, and no other', () => {
    expect(new Set(table.keys()), advice).toEqual(new Set(subjects.map(({ id }) => id)));
  });

  test("names each client as the timeline does, and not by a clerk's id such as c1.1.2", () => {
    expect([...table.values()].filter(({ sentence }) => /\bc\d+\.\d+\.\d+/.test(sentence))).toEqual([]);
  });

  for (const subject of subjects)
    test(
      `has what the report says about ${subject.id}, which its test catches`,
      { tags: sample.includes(subject) ? [] : ['full'] },
      async () => {
        const stored = table.get(subject.id);
        const { row, text, failed } = await reportOn(subject, children, stored);
        const verdict = failed?.run.verdict;
        if (failed === undefined || verdict?.status !== 'fail') throw new Error('its test passes');
        if (subject.breaks.length > 0) expect(subject.breaks, verdict.message).toContain(verdict.property);
        if (isBug(subject)) expect(verdict.phrase, `no table has "${verdict.message}"`).toBeDefined();
        expect(formatRow(row), advice).toBe(stored && formatRow(stored));
        expect(text).not.toContain('explain/no explanation');
        expect(keepsPointsThoughUnsafe(failed.loaded, failed.run), 'keeps all points').toBe(false);
      },
    );
});
