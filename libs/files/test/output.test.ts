import { linkSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { checkOutput, checkOutputFolder, type OutputRules } from '../src/index.ts';

let folder: string;
const at = (name: string): string => `${folder}/${name}`;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'outputs-'));
  mkdirSync(at('work/empty'), { recursive: true });
  const files = {
    input: 'ours',
    notes: 'mine',
    earlier: 'ours',
    blank: '',
    'work/code': 'mine',
    'work/report': 'ours',
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(at(name), text);
});
afterEach(() => rmSync(folder, { recursive: true }));

const isOurs = (path: string): boolean => readFileSync(path, 'utf8') === 'ours';
const file = (name: string, rules?: Partial<OutputRules>) => () =>
  checkOutput(at(name), { isOurs, ...rules });

describe('an output file', () => {
  test.for(['new', 'new/deeper', 'blank', 'earlier'])('may be %s', (name) => {
    expect(file(name)).not.toThrow();
  });

  test("replaces somebody else's file only by force, also through a link", () => {
    symlinkSync('notes', at('link'));
    expect(file('notes')).toThrow('--force');
    expect(file('link')).toThrow('--force');
    expect(file('notes', { force: true })).not.toThrow();
  });

  test.for(['input', 'work/../input', 'missing/../input', 'link', 'hard', 'here/input'])(
    'is never the input, spelled as %s',
    (name) => {
      symlinkSync('input', at('link'));
      symlinkSync('.', at('here'));
      linkSync(at('input'), at('hard'));
      expect(file(name, { inputs: [at('input')], force: true })).toThrow('is an input');
    },
  );

  test('replaces only an earlier output inside a folder that is read', () => {
    const rules = { inputs: [at('work')], force: true };
    expect(file('work/code', rules)).toThrow('is part of the input');
    expect(file('work/report', rules)).not.toThrow();
  });

  test('is never a folder', () => {
    expect(file('work', { force: true })).toThrow('is a folder');
  });

  test.for(['/dev/null', '/dev/stdout'])('may be %s, which is not read', (path) => {
    expect(() => checkOutput(path, { isOurs: () => false, inputs: ['/dev/null'] })).not.toThrow();
  });
});

describe('an output folder', () => {
  const into = (name: string, rules?: Partial<OutputRules>) => () =>
    checkOutputFolder(at(name), { isOurs, ...rules });

  test('may be new, empty or ours', () => {
    expect(into('new')).not.toThrow();
    expect(into('work/empty')).not.toThrow();
    expect(into('work', { isOurs: (path) => isOurs(join(path, 'report')) })).not.toThrow();
  });

  test("is somebody else's only by force", () => {
    expect(into('work')).toThrow('--force');
    expect(into('work', { force: true })).not.toThrow();
  });

  test('is never a file, an input, or a folder that contains an input', () => {
    symlinkSync('work/code', at('link'));
    expect(into('notes', { force: true })).toThrow('is a file');
    expect(into('work/', { inputs: [at('work')], force: true })).toThrow('is an input');
    expect(into('work', { inputs: [at('link')], force: true })).toThrow('contains the input');
  });
});
