import { appendFileSync, mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { Journal } from '../src/executors/test/journal.ts';

function journalWithOnePass(): string {
  const path = join(mkdtempSync(join(tmpdir(), 'journal-')), 'dist/run.jsonl');
  new Journal(path).record({ file: 'a.test.ts', key: 'one', passed: 3 });
  return path;
}

describe('a full run that resumes', () => {
  test('keeps a pass only for the same file and inputs', () => {
    const journal = new Journal(journalWithOnePass());
    expect(journal.passedIn('a.test.ts', 'one')).toBe(3);
    expect(journal.passedIn('a.test.ts', 'two')).toBeUndefined();
    expect(journal.passedIn('b.test.ts', 'one')).toBeUndefined();
  });

  test('repeats a file that caused an error after its tests had passed', () => {
    const path = journalWithOnePass();
    new Journal(path).record({ file: 'a.test.ts', key: 'one' });
    expect(new Journal(path).passedIn('a.test.ts', 'one')).toBeUndefined();
  });

  test('loses only the line that the interruption cut short', () => {
    const path = journalWithOnePass();
    appendFileSync(path, '\n{"file":"b.test.ts","key":"one","pass');
    new Journal(path).record({ file: 'c.test.ts', key: 'one', passed: 1 });
    const journal = new Journal(path);
    expect(['a', 'b', 'c'].map((name) => journal.passedIn(`${name}.test.ts`, 'one'))).toEqual([
      3,
      undefined,
      1,
    ]);
  });
});
