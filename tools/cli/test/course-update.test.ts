import fc from 'fast-check';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { planUpdate, type Update } from '../src/course/merge.ts';
import { makeFolder } from './run-cli.ts';

const BASE = 'title\n\npoints: 14\n\nsteps\n';
const NEXT = BASE.replace('14', '20');
const folder = makeFolder();

function update(theirs: string | Buffer, before = BASE, after = NEXT, into = folder): Update {
  writeFileSync(join(into, 'a.md'), theirs);
  return planUpdate(into, new Map([['a.md', before]]), new Map([['a.md', after]]));
}

describe('an update of a file that the teacher has edited', () => {
  test('has both their edit and our change', () => {
    const { writes, merged } = update(`${BASE}\nour rules\n`);
    expect(String(writes.get('a.md'))).toBe(`${NEXT}\nour rules\n`);
    expect(merged).toEqual(['a.md']);
  });

  test('keeps their line ends and their encoding', () => {
    const saved = (text: string): Buffer =>
      Buffer.from(`${text}Prüfung\n`.replaceAll('\n', '\r\n'), 'latin1');
    expect(update(saved(BASE)).writes.get('a.md')).toEqual(saved(NEXT));
  });

  test('leaves the file alone if both changed a line, and shows both versions beside it', () => {
    const { writes, conflicts } = update(BASE.replace('14', '10'));
    expect([...writes.keys()]).toEqual(['a.md.conflict']);
    expect(conflicts.get('a.md')).toBe('<<<<<<< yours\npoints: 10\n=======\npoints: 20\n>>>>>>> Lockstep');
  });

  test('waits for an open conflict, and applies our later change once that is resolved', () => {
    const own = makeFolder({ 'a.md.conflict': 'half resolved' });
    const [theirs, later] = [BASE.replace('14', '10'), NEXT.replace('steps', 'more steps')];
    const waiting = update(theirs, NEXT, later, own);
    expect([waiting.writes.size, waiting.conflicts.size]).toEqual([0, 1]);
    rmSync(join(own, 'a.md.conflict'));
    const { writes } = update(theirs, waiting.bases.get('a.md'), later, own);
    expect(String(writes.get('a.md'))).toBe(later.replace('20', '10'));
  });

  test("doesn't bring back a deleted file, or replace their file with a new one of ours", () => {
    const after = new Map([['a.md', NEXT]]);
    expect(planUpdate(makeFolder(), new Map([['a.md', BASE]]), after).writes.size).toBe(0);
    const { writes } = planUpdate(makeFolder({ 'a.md': 'theirs' }), new Map(), after);
    expect([...writes.keys()]).toEqual(['a.md.conflict']);
  });

  test('never loses a line that they wrote', () => {
    const lines = (...words: string[]): fc.Arbitrary<string> =>
      fc.array(fc.constantFrom('a', 'b', 'c', '', ...words), { maxLength: 12 }).map((all) => all.join('\n'));
    const theirLines = (text: string): string[] => text.match(/theirs \d/g) ?? [];
    const property = fc.property(
      lines('theirs 1', 'theirs 2'),
      lines(),
      lines('new'),
      (theirs, before, after) => {
        const written =
          update(theirs, before, after).writes.get('a.md') ?? readFileSync(join(folder, 'a.md'));
        expect(theirLines(String(written))).toEqual(theirLines(theirs));
      },
    );
    fc.assert(property, { seed: 1, numRuns: 300 });
  });
});
