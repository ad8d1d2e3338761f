import { assert, beforeEach, describe, expect, test } from 'vitest';
import { exportResults, ResultsFolder, type ExportInput, type Results } from '../src/index.ts';
import { textsInZip, ToyClass } from './helpers.ts';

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
  return /Ana Lima,提出済み,(.*)/.exec(
    String(exportResults('moodle', { results, roster, env: {}, ...more }).content),
  )?.[1];
}

describe("Moodle's worksheet, in any language,", () => {
  test('gets points that are scaled to its maximum, and no comments', () => {
    expect(filled('100.00')).toBe('100,100.00,はい,-,-');
  });

  test.each([
    ['Tuesday, 6 October 2026, 9:15 AM', 'America/New_York', '2026-10-06 13:15:00 UTC'],
    ['Dienstag, 6. Oktober 2026, 09:15', 'Europe/Berlin', '2026-10-06 07:15:00 UTC'],
    ['2026年10月6日 星期二 21:51', 'Asia/Shanghai', '2026-10-06 13:51:00 UTC'],
  ])('keeps the time "%s" of a course in %s', (own, zone, sent) => {
    const labs = results.labs.map((lab) => ({ ...lab, latePolicy: `dueMs 0, zone ${zone}` }));
    expect(filled('15', own, { results: { ...results, labs } })).toBe(`15,15,はい,-,${sent}`);
  });

  /** Exports into a worksheet with these cells under "Grade can be changed" and "Last modified (grade)". */
  function exportWith(ofAna: string, ofBo: string): { content: unknown; printed: string } {
    const lines = ['a,b,c,d,e,f,g', `P 101,Ana Lima,Ok,,15,${ofAna}`, `P 102,Bo Berg,Ok,,15,${ofBo}`];
    const roster = toy.write('sheet.csv', lines.join('\n'));
    const { content, notes } = exportResults('moodle', { results, roster, overwrite: ['all'], env: {} });
    return { content, printed: notes.join('\n') };
  }

  test("gets no row whose time can't be read", () => {
    const { content, printed } = exportWith('Yes,"الثلاثاء، 6 أكتوبر 2026، 9:15 ص"', 'Yes,-');
    expect(content).toBe('a,b,c,d,e,f,g\nP 102,Bo Berg,Ok,15,15,Yes,-\n');
    expect(printed).toMatch(/can't be read: Ana Lima.*\nSwitch Moodle to English/);
  });

  test('gets no row that it calls locked in English', () => {
    const { content, printed } = exportWith('No,-', 'Yes,-');
    expect(content).toBe('a,b,c,d,e,f,g\nP 102,Bo Berg,Ok,15,15,Yes,-\n');
    expect(printed).toContain('locked or overridden in Moodle: Ana Lima');
  });

  test('leaves locks to Moodle in another language, and the export quotes who differs', () => {
    const { content, printed } = exportWith('Hapana,-', 'Ndiyo,-');
    expect(content).toMatch(/Ana Lima,Ok,15.*\n.*Bo Berg,Ok,15/);
    expect(printed).toContain('says "Hapana" for Ana Lima (P 101), and "Ndiyo" for the others');
    expect(exportWith('Ndiyo,-', 'Ndiyo,-').printed).not.toContain('Ndiyo');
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

test('an English worksheet may have its columns in another order', () => {
  const roster = toy.write(
    'sheet.csv',
    'Maximum grade,Grade,Full name,Identifier\n30,,Ana Lima,Participant 101',
  );
  expect(exportResults('moodle', { results, roster, env: {} }).content).toContain('30,30,Ana Lima');
});

describe('the page of a student without an upload', () => {
  async function pagesOf(groups: readonly string[], ...uploads: string[]) {
    const own = new ToyClass(...uploads);
    const people = ['101,Ana Lima', '102,Bo Berg', '7,Nils_Nothing'];
    const lines = people.map((who, i) => `Participant ${who},${groups[i] ?? ''}`);
    own.write('sheet.csv', ['Identifier,Full name,Group', ...lines].join('\n'));
    own.write('overrides.csv', 'student,test,points,reason\nParticipant 7,total,5,oral exam\n');
    const graded = await own.grade({ config: { roster: { file: 'sheet.csv' }, overrides: 'overrides.csv' } });
    const { content, notes } = exportResults('pages', { results: graded.results, env: {} });
    return { names: textsInZip(content as Uint8Array).map(([name]) => name), notes: notes.join('\n') };
  }

  test('has their number where Moodle looks for it', async () => {
    const { names } = await pagesOf(
      [],
      'Ana Lima_101_assignsubmission_file',
      'Bo Berg_102_assignsubmission_file',
    );
    expect(names).toContain('Nils Nothing_7_assignsubmission_file/report.html');
  });

  test("is left to the teacher if the numbers are groups', and so is the default group's", async () => {
    const uploads = ['Red_7_assignsubmission_file', 'Default group_assignsubmission_file'];
    const { names, notes } = await pagesOf(['Red', 'Default group'], ...uploads);
    expect(names.filter((name) => !name.startsWith('by-hand/'))).toEqual([`${uploads[0]}/report.html`]);
    expect(notes).toMatch(/Moodle can't match a page to .*Participant 7/);
  });
});

test('a gradebook is read with the headers that the settings name', () => {
  const roster = toy.write(
    'book.csv',
    'Student,Kennung,Section,Toy (7)\nPoints Possible,,,15\nAna Lima,101,A,\n',
  );
  const { content } = exportResults('canvas', { results, roster, columns: { id: 'Kennung' }, env: {} });
  expect(content).toContain('Ana Lima,A,15');
});

describe('a submission that Moodle got after the graded one', () => {
  const GRADED = 'Thursday, 1 October 2026, 10:00 AM';
  const NEWER = 'Thursday, 1 October 2026, 11:00 AM';
  const sheet = (name: string, ofAna: string): string =>
    toy.write(
      name,
      [
        'Identifier,Full name,Status,Grade,Maximum grade,Grade can be changed,' +
          'Last modified (submission),Last modified (grade)',
        `Participant 101,Ana Lima,Submitted,,15,Yes,"${ofAna}",-`,
        `Participant 102,Bo Berg,Submitted,,15,Yes,"${GRADED}",-`,
      ].join('\n'),
    );
  const gradeWith = async (lists: string): Promise<void> => {
    sheet('old.csv', GRADED);
    toy.write('times.csv', 'id,handed in\n101,2026-10-01 08:00\n');
    const late = { due: '2026-10-01 23:59', zone: 'America/New_York' };
    ({ results } = await toy.grade({ config: { roster: { file: lists.split(', ') }, late } }));
  };
  const exported = (ofAna: string, more: Partial<ExportInput> = {}) =>
    exportResults('moodle', { results, roster: sheet('new.csv', ofAna), env: {}, ...more });

  test.each(['old.csv', 'old.csv, times.csv'])(
    'leaves the cell alone, with the times of %s',
    async (lists) => {
      await gradeWith(lists);
      expect(exported(GRADED).content).toContain('Ana Lima,Submitted,15');
      const { content, notes } = exported(NEWER, { overwrite: ['all'] });
      expect(content).toContain('Bo Berg,Submitted,15');
      expect(content).not.toContain('Ana');
      expect(notes.join('\n')).toContain('a newer submission than the graded one: Ana Lima');
    },
  );

  test('is noticed by the time of the grading if the results have no other', () => {
    const times = new ResultsFolder(toy.in('out')).times ?? assert.fail('no times');
    const gradedAt = (startedAt: string) => exported(NEWER, { times: { ...times, startedAt } }).content;
    expect(gradedAt('2026-09-29T00:00:00Z')).not.toContain('Ana');
    expect(gradedAt('2026-10-03T00:00:00Z')).toContain('Ana');
  });
});

describe('the column that an export takes unasked', () => {
  const fill = (title: string, assignment?: string, maximum = '15', more: Partial<ExportInput> = {}) => {
    const lines = [`Student,ID,Section,${title} (7)`, `Points Possible,,,${maximum}`, 'Ana Lima,101,A,'];
    const own = { ...results, ...(assignment !== undefined && { assignment }) };
    return exportResults('canvas', {
      results: own,
      roster: toy.write('book.csv', lines.join('\n')),
      env: {},
      ...more,
    }).content;
  };

  test.each([['Lab 3A', 'lab3a'], ['LAB-3a: Toy', 'lab3a'], ['Toy'], ['Lab 2: Toy'], ['Lab 2']])(
    'may be "%s"',
    (title, assignment?: string) => {
      expect(fill(title, assignment)).toContain('101,A,15');
    },
  );

  test.each([
    ['Lab 3A quiz', 'lab3a'],
    ['Pre-lab 3A', 'lab3a'],
    ['Lab 3A 2', 'lab3a'],
    ['Toy quiz'],
    ['Midterm'],
  ])('isn\'t "%s"', (title, assignment?: string) => {
    expect(() => fill(title, assignment)).toThrow(`choose it with --column: ${title} (7)`);
    expect(fill(title, assignment, '15', { column: title })).toContain('101,A,15');
  });

  test('needs a maximum, which --out-of gives only if the gradebook has none', () => {
    expect(() => fill('Toy', undefined, '')).toThrow('such as --out-of 15');
    expect(fill('Toy', undefined, '', { outOf: 30 })).toContain('101,A,30');
    expect(() => fill('Toy', undefined, '15', { outOf: 30 })).toThrow('has a maximum of 15');
  });

  test("isn't in the worksheet of a quiz that begins with the assignment's name", () => {
    const submissions = results.submissions.map((row) => ({ ...row, exportName: 'repository/' }));
    const text = 'ID,Name,Status,Grade,Maximum,Open,Graded\nParticipant 101,Ana Lima,Submitted,,15,Yes,-';
    const into = (name: string) =>
      exportResults('moodle', {
        results: { ...results, submissions, assignment: 'lab3a' },
        roster: toy.write(name, text),
        env: {},
      }).content;
    expect(into('Grades-CS-451-Lab 3A-41 (1).csv')).toContain('Submitted,15');
    expect(() => into('Grades-CS-451-Lab 3A quiz-42.csv')).toThrow('Nothing shows');
  });
});
