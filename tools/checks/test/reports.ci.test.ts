import { discoverLabs } from '@lockstep/test-harness/runner';
import { afterAll, describe, expect, test } from 'vitest';
import { Children, reportOn } from '../src/reports/report.ts';
import { subjectsOf } from '../src/reports/subjects.ts';
import { formatRow, readTable } from '../src/reports/table.ts';

const labs = await discoverLabs();
const children = new Children();
afterAll(() => children.close());

describe.each(labs)('the table of reports of $id', (lab) => {
  const subjects = subjectsOf(labs, lab);
  const table = readTable(lab);
  const advice = `Run \`npm run reports -- ${lab.id}\`, and read the diff`;
  const sample = [subjects[0], subjects.find(({ id }) => id.startsWith('bugs/'))];

  test('has a row for each stored mistake and bug, and no other', () => {
    expect(new Set(table.keys()), advice).toEqual(new Set(subjects.map(({ id }) => id)));
  });

  for (const subject of subjects)
    test(
      `has what the report says about ${subject.id}`,
      { tags: sample.includes(subject) ? [] : ['full'] },
      async () => {
        const stored = table.get(subject.id);
        const { row, text } = await reportOn(subject, children, stored);
        expect(formatRow(row), advice).toBe(stored && formatRow(stored));
        expect(text).not.toContain('explain/no explanation');
      },
    );
});
