import { isText } from '@lockstep/sentences';
import { describe, expect, it } from 'vitest';
import { yearNamed } from '../src/years.ts';
import { wordCount } from '../src/labs/mapreduce/applications.ts';
import { Folder } from '../src/labs/mapreduce/folder.ts';
import { findMapReduce } from '../src/labs/mapreduce/solution.ts';
import { isLabStarted } from '../src/source/skeleton.ts';

function folderWith(year: number, outputs: Readonly<Record<string, string>>): Folder {
  const tester = yearNamed(year).mapReduce ?? expect.unreachable();
  const folder = new Folder(tester, new Map([['pg-a.txt', 'a b b c d d d e']]), wordCount);
  for (const [name, text] of Object.entries(outputs))
    folder.files.write(folder.files.create(`${folder.path}/${name}`, 'file'), 0, Buffer.from(text));
  return folder;
}

const LINES = ['a 1', 'b 2', 'c 1', 'd 3', 'e 1'];

describe("a job's output", () => {
  it('is right in any order and partition, and wrong after any change to a line', () => {
    let state = 1;
    const below = (limit: number): number => (state = (state * 48_271) % 0x7f_ff_ff_ff) % limit;
    const kindOf = (lines: readonly string[]): string | undefined => {
      const outputs: Record<string, string> = {};
      for (const line of lines) {
        const name = `mr-out-${below(3)}`;
        outputs[name] =
          below(2) === 0 ? `${outputs[name] ?? ''}${line}\n` : `${line}\n${outputs[name] ?? ''}`;
      }
      return folderWith(2025, outputs).difference()?.kind;
    };
    for (let round = 0; round < 8; round++) {
      const at = below(LINES.length);
      const line = LINES[at] ?? '';
      const changed = [
        LINES.toSpliced(at, 1),
        [...LINES, line],
        LINES.with(at, `${line}0`),
        LINES.with(at, line.replace(' ', '\t')),
      ];
      expect([LINES, ...changed].map(kindOf)).toEqual([undefined, 'missing', 'twice', 'wrong', 'foreign']);
    }
  });

  it('includes a temporary file named mr-out… only up to 2025', () => {
    const outputs = { 'mr-out-0': LINES.join('\n'), 'mr-out-123456': 'a 1\n' };
    expect([2025, 2026].map((year) => folderWith(year, outputs).difference()?.kind)).toEqual([
      'twice',
      undefined,
    ]);
  });
});

it.each([
  ['MakeMaster(files []string, n int)', '824', '2020'],
  ['MakeCoordinator(files []string, n int)', '824', '2021'],
  ['MakeCoordinator(files []string, n int32)', '5840', '2023-2024'],
  ['MakeCoordinator(sockname string, files []string, n int)', '', '2026'],
])('without a Raft, %s and the socket "%s" mean %s', (make, course, year) => {
  const found = findMapReduce(
    new Map([['src/mr/a.go', `package mr\nfunc ${make} {}\nvar s = "${course}-mr-"`]]),
  );
  expect(isText(found) ? String(found) : found.years[0]?.name).toBe(year);
});

it('names the cause if the code is for the MapReduce lab of 2018', () => {
  const files = new Map([['src/mapreduce/common_map.go', 'package mapreduce\nfunc doMap(job string) {}']]);
  expect(findMapReduce(files)).toContain('MapReduce lab of 2018 or earlier');
});

it.each([
  ['', false],
  ['for _, pair := range pairs { emit(pair) }', true],
])('takes a doMap with the body "%s" for work that has been begun: %s', (body, isBegun) => {
  const files = new Map([
    ['src/mapreduce/common_map.go', `package mapreduce\nfunc doMap(job string) {${body}}`],
  ]);
  expect(isLabStarted('mapreduce', files)).toBe(isBegun);
});

it.each([
  ['1.15', '2023-2024'],
  ['1.22', '2025'],
])('takes a MapReduce without a Raft and with Go %s for that of %s', (version, year) => {
  const found = findMapReduce(
    new Map([
      ['go.mod', `module 6.5840\ngo ${version}\n`],
      [
        'mr/coordinator.go',
        'package mr\nfunc MakeCoordinator(files []string) { listen("/var/tmp/5840-mr-") }',
      ],
    ]),
  );
  expect(isText(found) ? String(found) : found.years[0]?.name).toBe(year);
});
