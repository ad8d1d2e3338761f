import { COMPARED_MAJORS } from '@lockstep/test-harness/runner';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ROOT } from '../src/files.ts';

function numbersAt(pattern: RegExp, path: string): number[] {
  const [, list = ''] = pattern.exec(readFileSync(join(ROOT, path), 'utf8')) ?? [];
  return Array.from(list.matchAll(/\d+/g), Number);
}

test('the guide names the versions of Node whose traces we compare', () => {
  expect(numbersAt(/Node ([\d, ]+ and \d+) produce/, 'docs/installation.md')).toEqual(COMPARED_MAJORS);
});

test("the workflow runs the README's commands on each of them", () => {
  expect(numbersAt(/^ +node: \[(.*)\]$/m, '.github/workflows/test.yml')).toEqual(COMPARED_MAJORS);
});
