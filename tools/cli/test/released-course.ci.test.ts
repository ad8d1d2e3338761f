import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { discoverLabs } from '@lockstep/test-harness/runner';
import { extract } from 'tar';
import { expect, test } from 'vitest';
import { readPrevious } from '../src/commands/course/previous.ts';
import { lockstep, makeFolder, ROOT } from './run-cli.ts';
import { unmarked } from '../src/commands/course/values.ts';

/**
 * A course that 5d3e282a made with `--config`, with a teacher's edits to its README, handout and starter. To keep it
 * small, its edition has only the original texts, the terms and the manifest. Never regenerate or edit it.
 */
const RELEASED = join(ROOT, 'tools/cli/test/fixtures/released-course-5d3e282a.tgz');

test("a course from 5d3e282a keeps its points, its dates and the teacher's edits through updates", async () => {
  const cwd = makeFolder();
  await extract({ file: RELEASED, cwd });
  const course = join(cwd, 'labs-2026');
  const read = (path: string): string => readFileSync(join(course, path), 'utf8');
  const labs = await discoverLabs();
  const before = await readPrevious(course, labs);
  const terms = JSON.parse(before.files.get('labs/raft/course.json') ?? '') as object;
  const starter = read('work/raft/raft.ts');

  const updated = await lockstep(['course', 'labs-2026', '--update'], { cwd });
  expect(updated.status, updated.out + updated.err).toBe(0);
  const after = await readPrevious(course, labs);
  expect(after.terms.get('raft')).toMatchObject(terms);
  expect(after.tarballs).not.toEqual(before.tarballs);
  expect(JSON.parse(read('package.json')).engines).toEqual({ node: '>=26' });
  expect(read('package.json')).toContain(
    `file:lockstep/${readdirSync(join(course, 'lockstep')).find((name) => name.endsWith('.tgz'))}`,
  );
  expect(unmarked(read('labs/raft/README.md'))).toContain('| due | 2026-10-01 23:59 (Europe/Berlin) |');

  const config = join(cwd, 'grading.yaml');
  writeFileSync(config, readFileSync(config, 'utf8').replace('10-01', '10-08'));
  const postponed = await lockstep(['course', 'labs-2026', '--update', '--config', 'grading.yaml'], { cwd });
  expect(postponed.status, postponed.out + postponed.err).toBe(0);
  expect(unmarked(read('labs/raft/README.md'))).toMatch(
    /^# Lab 2: Raft\n[^]*\| due \| 2026-10-08 23:59 [^]*\| 37\.5 \|/,
  );
  expect(read('README.md')).toContain('Office hours are on Fridays.');
  expect(read('work/raft/raft.ts')).toBe(starter);
  expect(existsSync(join(course, 'README.md.conflict'))).toBe(false);
});
