import { describe, expect, it } from 'vitest';
import { participantNumber, worksheetLayout } from '../src/platforms/moodle/worksheet.ts';

const TIME = '2026年 10月 1日(木曜日) 21:51';
/** Each column's cells for three students. The function under test never looks at a header. */
const CELLS: Readonly<Record<string, readonly string[]>> = {
  id: ['参加者101', '参加者102', '参加者7'],
  name: ['森 一郎', '林 二葉', '李 三'],
  number: ['9001', '9002', '9003'],
  email: ['a@example.edu', 'b@example.edu', 'c@example.edu'],
  phone: ['', '', ''],
  department: ['15', '15', '15'],
  status: ['提出済み', '提出済み', '提出済み'],
  opens: [TIME, TIME, TIME],
  due: [TIME, TIME, TIME],
  cutoff: ['', '', ''],
  group: ['A', 'A', 'B'],
  grade: ['', '20,00', ''],
  noGrade: ['', '', ''],
  maximum: ['100,00', '100,00', '100,00'],
  mark: ['', '良', ''],
  scale: ['可\n良', '可\n良', '可\n良'],
  workflow: ['未評定', '未評定', '未評定'],
  changeable: ['Yes', 'No', 'Yes'],
  handedIn: [TIME, TIME, '-'],
  text: ['こんにちは', 'こんにちは', 'こんにちは'],
  gradedAt: ['-', TIME, '-'],
  comments: ['', '- 良い', ''],
};

function layoutOf(columns: string): ReturnType<typeof worksheetLayout> {
  const headers = columns.split(' ');
  const rows = [0, 1, 2].map((i) => Object.fromEntries(headers.map((one) => [one, CELLS[one]?.[i] ?? ''])));
  return worksheetLayout({ headers, titles: headers, rows, lines: [2, 3, 4] });
}

describe("the layout of Moodle's worksheet", () => {
  const end = 'changeable handedIn gradedAt comments';

  it('follows from the order of the columns, whatever their headers say', () => {
    expect(layoutOf(`id name email status grade maximum ${end}`)).toEqual({
      id: 'id',
      name: 'name',
      email: 'email',
      status: 'status',
      dueDate: undefined,
      unclear: [],
      grade: 'grade',
      changeable: 'changeable',
      maximum: 'maximum',
      handedIn: 'handedIn',
      gradedAt: 'gradedAt',
      comments: ['comments'],
    });
    expect(participantNumber('参加者101')).toBe('101');
  });

  it('is found among all optional columns', () => {
    const student = 'id name number email phone department status opens due cutoff group';
    const grading = 'grade maximum workflow changeable handedIn text gradedAt comments';
    expect(layoutOf(`${student} ${grading}`)).toMatchObject({
      status: 'status',
      dueDate: 'due',
      unclear: ['group'],
      grade: 'grade',
      maximum: 'maximum',
      handedIn: 'handedIn',
      gradedAt: 'gradedAt',
    });
  });

  it('has no name under anonymous grading, and no time of submission without uploads', () => {
    expect(layoutOf('id status grade maximum changeable gradedAt')).toMatchObject({
      name: undefined,
      status: 'status',
      handedIn: undefined,
      gradedAt: 'gradedAt',
    });
  });

  it("doesn't guess which of two columns is the status", () => {
    expect(layoutOf(`id name email status group grade maximum ${end}`)).toMatchObject({
      status: undefined,
      unclear: ['status', 'group'],
    });
  });

  it.each([
    ['mark scale', 'mark'],
    ['mark scale workflow', 'mark'],
    ['noGrade', 'noGrade'],
  ])('has no maximum if the grade is given as "%s"', (columns, grade) => {
    expect(layoutOf(`id name email status ${columns} ${end}`)).toMatchObject({ grade, maximum: undefined });
  });

  it("isn't found in a teacher's own list", () => {
    expect(layoutOf('id name email status handedIn')).toBeUndefined();
    expect(layoutOf(`number name email status grade maximum ${end}`)).toBeUndefined();
  });
});
