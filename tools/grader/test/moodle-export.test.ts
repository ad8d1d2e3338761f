import { utimesSync } from 'node:fs';
import { beforeEach, describe, expect, test } from 'vitest';
import { exportResults, type ExportInput, type Results } from '../src/index.ts';
import { ToyClass } from './helpers.ts';

let toy: ToyClass;
let results: Results;
beforeEach(async () => {
  toy = new ToyClass('Ana Lima_101_assignsubmission_file', 'Bo Berg_102_assignsubmission_file');
  ({ results } = await toy.grade());
});

/** Fills in a worksheet whose headers are in no list. Returns Ana's line from the grade on. */
function filled(maximum: string, gradedAt = '-', more: Partial<ExportInput> = {}): string | undefined {
  const lines = ['参加者101,Ana Lima', '参加者102,Bo Berg'].map(
    (who) => `${who},提出済み,,${maximum},はい,-,"${gradedAt}",- 良い`,
  );
  const header = '識別子,フルネーム,ステータス,評点,最大評点,変更可能,提出,評定,コメント';
  const roster = toy.write('sheet.csv', [header, ...lines].join('\n'));
  utimesSync(roster, 0, new Date('2026-10-07T08:00:00Z'));
  return /Ana Lima,提出済み,(.*)/.exec(
    String(exportResults('moodle', { results, roster, env: {}, ...more }).content),
  )?.[1];
}

describe("Moodle's worksheet, in any language,", () => {
  test('gets points that are scaled to its maximum, and keeps its comments', () => {
    expect(filled('100.00')).toBe('100,100.00,はい,-,-,- 良い');
  });

  test.each([
    ['Dienstag, 6. Oktober 2026, 09:15', '2026-10-06 09:15:00'],
    ['2026年10月6日 星期二 21:51', '2026-10-06 21:51:00'],
    ['الثلاثاء، 6 أكتوبر 2026، 9:15 ص', '2026-10-07 08:00:00 UTC'],
  ])('gets a time that Moodle can read in place of "%s"', (own, plain) => {
    expect(filled('15', own)).toContain(`,${plain},`);
  });

  test('is refused if it has a scale', () => {
    expect(() => filled('"可\n良"')).toThrow(/uses a scale.*"Point"/);
  });

  test('takes points only in the column of the grade', () => {
    expect(filled('15', '-', { column: '評点' })).toMatch(/^15,/);
    expect(() => filled('15', '-', { column: 'コメント' })).toThrow('only from the column "評点"');
  });

  test("is refused unless its name or its ids show that it's the assignment's", () => {
    results = { ...results, assignment: 'week1' };
    expect(filled('15')).toMatch(/^15,/);
    results = {
      ...results,
      submissions: results.submissions.map((row) => ({ ...row, exportName: 'repository/' })),
    };
    expect(() => filled('15')).toThrow(/Nothing shows that .* is the worksheet of week1/);
  });
});

test('a gradebook is read with the headers that the settings name', () => {
  const roster = toy.write('book.csv', 'Student,Kennung,Section,Toy (7)\nAna Lima,101,A,\n');
  const { content } = exportResults('canvas', { results, roster, columns: { id: 'Kennung' }, env: {} });
  expect(content).toContain('Ana Lima,A,15');
});
