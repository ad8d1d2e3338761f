import { Buffer } from 'node:buffer';
import { stringify } from 'csv-stringify/sync';
import * as fc from 'fast-check';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { readOverrides } from '../src/read/lists/overrides.ts';
import { readRoster, type ReadRoster } from '../src/read/lists/roster.ts';
import { readTable } from '../src/formats/tables.ts';
import { inEnglish } from './in-english.ts';

const folder = mkdtempSync(join(tmpdir(), 'lockstep-lists-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

function file(content: string | Uint8Array): string {
  const path = join(folder, 'list.csv');
  writeFileSync(path, content);
  return path;
}

const roster = (text: string | Uint8Array): ReadRoster => readRoster(file(text));
const rows = (text: string | Uint8Array): unknown[] =>
  roster(text).roster.map(({ id, name, email }) => [id, name, email]);

describe('a CSV list', () => {
  const cells = ['id', 'name', 'e-mail'];
  const jane = ['0042', 'François Müller', 'f@uni.edu'];
  const clean = [jane];
  const table = (separator: string, end = '\n'): string =>
    [cells, jane].map((line) => line.join(separator) + end).join('');

  test.each([
    ['commas', table(',')],
    ['semicolons', table(';')],
    ['tabs and UTF-16, as "Unicode text"', Buffer.from(`\ufeff${table('\t', '\r\n')}`, 'utf16le')],
    ['a line that names the separator', `sep=;\r\n${table(';', '\r\n')}`],
    [
      'a title and an empty row above the header',
      `Distributed Systems, 2026;;\r\n;;\r\n${table(';', '\r\n')}`,
    ],
    ['the line ends of an old Mac', table(',', '\r')],
    ['numbers kept as text by a formula', table(',').replace('0042', '="0042"')],
    ['spaces around cells', table(' , ')],
    ['spaces that keep words together', table(',').replace('François M', 'François\u00a0M')],
    ['bars', table('|')],
    ['its columns in another order, and in capitals', 'NAME,E-MAIL,ID\nFrançois Müller,f@uni.edu,0042\n'],
    ['a second column of the same name', 'id,name,e-mail,id\n0042,François Müller,f@uni.edu,7\n'],
  ])('is read with %s', (_, content) => {
    expect(rows(content)).toEqual(clean);
  });

  test.each(['utf8', 'utf16le'] as const)('may end with a million empty rows in %s', (encoding) => {
    const text = `\ufeff${table(';', '\r\n')}\r\n${';;\r\n'.repeat(2 ** 20)}`;
    expect(rows(Buffer.from(text, encoding))).toEqual(clean);
  });

  test.each([
    ['gbk', '\xc0\xee\xe6\xc3', '李婷'],
    ['windows-1252', '\x8aimon O\x92Brien', 'Šimon O’Brien'],
    ['macintosh', 'Bj\x9arn', 'Björn'],
  ])('is read in %s if that is named, and refused otherwise', (encoding, bytes, name) => {
    const path = file(Buffer.from(`id,name\r1,Ann\r2,${bytes}\r`, 'latin1'));
    expect(readRoster(path, {}, encoding).roster[1]?.name).toBe(name);
    expect(() => readRoster(path)).toThrow(/line 3, isn't valid UTF-8.*"encoding:".*grading\.yaml/);
    expect(() => readTable(path, { setting: '--encoding' })).toThrow(
      /with "--encoding"\. .* gbk for Chinese, .* for Western Europe\.$/,
    );
  });

  test("isn't garbled by an encoding that was named for another list", () => {
    const overrides = 'student,test,points,reason\n1,total,5,Late\n2,total,5,口试\n';
    expect(() => readOverrides(file(overrides), 'gbk')).toThrow('line 3, could be UTF-8 or gbk');
    expect(readOverrides(file(`\ufeff${overrides}`), 'gbk')[1]?.reason).toBe('口试');
    expect(readOverrides(file(overrides.replace('口试', 'Oral')), 'gbk')).toHaveLength(2);
  });

  test('is refused if the named encoding is unknown', () => {
    expect(() => readRoster(file(table(',')), {}, 'cp850')).toThrow('There is no encoding cp850.');
  });

  test('keeps its line numbers and quoted cells when empty rows are skipped', async () => {
    const gaps = fc.array(fc.constantFrom(',\n', '"",""\n', ' , \n', '\n'));
    await fc.assert(
      fc.property(gaps, (gap) => {
        const name = `a\n${gap.join('')}b`;
        const read = readTable(file(`id,name\n${gap.join('')}1,"${name.replaceAll('"', '""')}"\n`));
        expect(read).toMatchObject({ rows: [{ id: '1', name }], lines: [3 + 2 * gap.length] });
      }),
      { seed: 1, numRuns: 40 },
    );
  });

  test('gives back any cells that a spreadsheet can save, on the right lines', async () => {
    const inner = fc.string({ unit: fc.constantFrom('é', ' ', '"', ',', ';', '\t', '|', '\n') });
    const pairs = fc.array(fc.tuple(inner, inner).map((both) => both.map((text) => `a${text}z`)));
    const [separators, ends] = [fc.constantFrom(',', ';', '\t', '|'), fc.constantFrom('\n', '\r\n', '\r')];
    await fc.assert(
      fc.property(pairs, separators, ends, (all, delimiter, end) => {
        const text = stringify([['id', 'name'], ...all], { delimiter });
        const read = readTable(file(text.replaceAll('\n', end)), { known: ['id', 'name'] });
        expect(read.rows).toEqual(all.map(([id, name]) => ({ id, name })));
        expect(read.lines.at(-1) ?? 1).toBe(text.split('\n').length - 1);
      }),
      { seed: 1, numRuns: 150 },
    );
  });

  test('may mix line endings', async () => {
    const ends = fc.array(fc.constantFrom('\r\n', '\n'), { minLength: 3, maxLength: 12 });
    await fc.assert(
      fc.property(ends, (all) => {
        const text = all.map((end, i) => `${i === 0 ? 'id,name' : `${i},"a ${end}b"`}${end}`).join('');
        expect(readTable(file(text)).rows).toHaveLength(all.length - 1);
      }),
      { seed: 1, numRuns: 60 },
    );
  });

  test('is refused if two lines run together', () => {
    const glued = 'student,test,points,reason\r\n1001,total,5,agreed1002,total,4,Oral exam\n';
    expect(() => readOverrides(file(glued))).toThrow(/line 2, has more cells than the header \("total"\)/);
  });

  test.each(['3,total,3,Ill', '3,total,3,"Ill"'])(
    'is refused if a quote swallows the lines up to %s',
    (last) => {
      const text = `student,test,points,reason\n0,total,1,"Fine"\n\n1,total,5,"Oral exam\n2,total,4,Late\n${last}\n`;
      expect(() => readOverrides(file(text))).toThrow("line 4, opens a quote that isn't closed");
    },
  );

  test('may have a stray quote within a line, and a space before a quoted cell', () => {
    expect(rows('id, name, email\n1,"Bo" Berg\n2, "Doe, Jane"\n')).toEqual([
      ['1', '"Bo" Berg', undefined],
      ['2', 'Doe, Jane', undefined],
    ]);
    expect(rows('id\tname\temail\n1\t\ta@uni.edu\n')).toEqual([['1', undefined, 'a@uni.edu']]);
  });

  test('may be joined from two, if they have the same separator and columns', () => {
    expect(rows(`${table(',')}\ufeff${table(',')}`)).toEqual(clean);
    expect(() => rows(table(',') + table(';'))).toThrow('line 3, has another separator than the header');
    for (const list of ['id,name,email\n2;Doe, Jo;j@uni.edu\n', 'id,name\n2;Doe, Jo, Jr.\n'])
      expect(() => rows(list)).toThrow('line 2, has another separator than the header');
    expect(rows('name;id\nDoe, Jo;2\n')).toEqual([['2', 'Doe, Jo', undefined]]);
    expect(() => rows('id,name\n1,Ann\nname,id\nBo,2\n')).toThrow(
      'line 3, repeats the header in another order',
    );
  });

  test.each([
    ['a title with a comma', 'Distributed Systems, 2026\nid;name\n1;Doe, Jane\n2;Berg, Bo\n'],
    ['a comma on every line', 'id;name;Room, floor\n1;Doe, Jane;\n2;Berg, Bo;\n'],
  ])('is read with semicolons despite %s', (_, text) => {
    expect(roster(text).roster.map(({ name }) => name)).toEqual(['Doe, Jane', 'Berg, Bo']);
  });

  test('may use a decimal comma, unless it could be a thousands separator', () => {
    const points = (text: string): number | undefined =>
      readOverrides(file(`student;test;points;reason\n1;total;${text};x\n`))[0]?.points;
    expect(['4,5', '4.5', '4.5E+00', '1000,25'].map(points)).toEqual([4.5, 4.5, 4.5, 1000.25]);
    expect(() => points('1,250')).toThrow('"1,250" is not a number of points');
  });

  test('skips totals and dividers, and strips decimals from ids', () => {
    const text = 'id,name\n1001.0,Ana 👩‍💻\n```,\nTotal,12\n';
    expect(roster(text).roster).toMatchObject([{ id: '1001', name: 'Ana 👩‍💻' }]);
  });

  test('is refused where a spreadsheet has rounded the numbers', () => {
    expect(() => roster('id,name\n1.23457E+11,Jane\n')).toThrow('has rounded the id "1.23457E+11"');
  });
});

test('a spreadsheet that was not saved as CSV is refused', () => {
  expect(() => roster(Buffer.from('PK\x03\x04\x14', 'latin1'))).toThrow('save it as "CSV UTF-8"');
});

describe('a roster', () => {
  test('may be a Moodle worksheet in another language', () => {
    const german =
      'ID,"Vollständiger Name",E-Mail-Adresse,Status,Gruppe,Bewertung,Bestwertung,' +
      '"Bewertung kann geändert werden","Zuletzt geändert (Abgabe)","Zuletzt geändert (Bewertung)"\n' +
      'Teilnehmer/in7,"Jörg Groß",j@x.de,"Zur Bewertung abgegeben - Verlängertes Abgabeende bis: ' +
      'Montag, 5. Oktober 2026, 23:59","Team 1",,10,Ja,"Sonntag, 4. Oktober 2026, 20:30",-\n';
    const [jörg] = roster(german).roster;
    expect(jörg).toMatchObject({ id: 'Teilnehmer/in7', name: 'Jörg Groß', email: 'j@x.de', group: 'Team 1' });
    expect(jörg?.keys).toContain('7');
    expect(jörg?.handedIn).toBe('Sonntag, 4. Oktober 2026, 20:30');
    expect(jörg?.extendedTo).toMatch(/5\. Oktober 2026/);
  });

  test('reports skipped rows, but not the platform’s usual columns', () => {
    const gradebook = [
      'LastName,FirstName,ID,SIS Login ID,Section,Lab 2 (4711)',
      ',,,,,Manual Posting',
      '    Points Possible,,,,,100',
      'Doe,Jane,11,jdoe,A,',
      `Student,Test,99,${'ab'.repeat(20)},A,`,
    ].join('\n');
    expect(roster(gradebook).roster).toMatchObject([{ id: '11', name: 'Jane Doe' }]);
    expect(inEnglish(roster(gradebook).notes)).toEqual([
      expect.stringContaining('skipped as non-students: Test Student.'),
    ]);
  });

  test('identifies students without an id by email, and skips staff', () => {
    const list =
      'First Name,Last Name,SID,Email,Role\nJane,Doe,,jane@x.edu,Student\nOmar,Khan,7,omar@x.edu,Student\n' +
      'Ada,Byron,,ada@x.edu,Instructor\n';
    expect(rows(list)).toEqual([
      ['jane@x.edu', 'Jane Doe', 'jane@x.edu'],
      ['7', 'Omar Khan', 'omar@x.edu'],
    ]);
  });

  test('treats `Name` as the last name if there is a first-name column', () => {
    expect(rows('Matrikelnummer;Name;Vorname\n7;Groß;Jörg\n')).toEqual([['7', 'Jörg Groß', undefined]]);
    expect(rows('Matrikelnummer;Name;Vorname\n7;Jörg Groß;Jörg\n')).toEqual([['7', 'Jörg Groß', undefined]]);
    expect(rows('Matrikelnummer;Name;Vorname\n7;Petersen;Peter\n')).toEqual([
      ['7', 'Peter Petersen', undefined],
    ]);
  });

  test('resolves ambiguous dates only from their own column', () => {
    const text = 'id,handed in,extension\n1,10/5/2026,15/10/2026\n2,10/13/2026,-\n';
    expect(roster(text).roster[0]?.handedIn).toBe('2026-10-5');
    expect(roster(text.replace('10/13', '10/5')).roster[0]?.handedIn).toBe('10/5/2026');
  });

  test("merges a student's sections, and refuses two people with one id", () => {
    expect(rows('id,name,section\n1,Jane,A\n1,Jane,B\n')).toEqual([['1', 'Jane', undefined]]);
    expect(() => roster('id,name\n1,Jane\n1,Omar\n')).toThrow('line 3: Jane and Omar have the same id, "1"');
  });

  test('treats ids that differ only in case or width as one student, unless the names differ', () => {
    expect(rows('id,name\nann,Ann\nANN,Ann\nａｎｎ,Ann\n')).toEqual([['ann', 'Ann', undefined]]);
    expect(rows('id,name\naB3,Ann\nAb3,Bob\n')).toHaveLength(2);
  });

  test.each(['', '-', '0', '0.0', '0.00E+00', '0 days'])(
    'takes the new date if the extra days are "%s"',
    (none) => {
      const list = `id,extra days,extended due date\n1,1.3333,\n2,${none},2026-10-14\n`;
      expect(roster(list).roster).toMatchObject([{ extraDays: 1.3333 }, { extendedTo: '2026-10-14' }]);
    },
  );

  test("reads extensions as days, as dates, and from Moodle's status", () => {
    const extensions = (text: string): unknown[] =>
      roster(text).roster.map(({ extraDays, extendedTo }) => extraDays ?? extendedTo);
    expect(extensions('id,extraDays\n1,2\n2,"1,5"\n3,2026-10-05 23:59\n4,-\n')).toEqual([
      2,
      1.5,
      '2026-10-05 23:59',
      undefined,
    ]);
    const status = 'Submitted for grading - Extension granted until: Monday, 5 October 2026, 11:59 PM';
    expect(extensions(`Identifier,Status\nParticipant 1,"${status}"\n`)).toEqual([
      'Extension granted until: Monday, 5 October 2026, 11:59 PM',
    ]);
  });
});
