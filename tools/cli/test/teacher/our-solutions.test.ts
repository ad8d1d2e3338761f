import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { refuseInTerm } from '../../src/commands/site/term-folder.ts';
import { cli, packed } from './quick-courses.ts';

const SETTINGS = `version: lockstep-grading/1
late: { zone: UTC }
assignments:
  store: { lab: kv, parts: [A], due: 2026-10-01 12:00 }
`;

describe('a course that builds on a lab that it lacks', () => {
  const courseIn = (cwd: string, flags: string) => cli.lockstep(`course course ${flags}`.split(' '), { cwd });
  const shipped = (): string[] | undefined => packed.at(-1)?.below.map(({ id }) => id);

  test("isn't written until the teacher asks for our solution", async () => {
    const cwd = cli.makeFolder({ 'grading.yaml': SETTINGS });
    for (const flags of ['--config grading.yaml', '--labs shardkv'])
      expect(await courseIn(cwd, flags)).toMatchObject({
        status: 2,
        err: expect.stringContaining('add --reference raft'),
      });
    expect(existsSync(join(cwd, 'course'))).toBe(false);
  });

  test('keeps our solution through an update, and loses it when students get that lab', async () => {
    const cwd = cli.makeFolder();
    await courseIn(cwd, '--labs kv --reference raft');
    expect((await courseIn(cwd, '--update')).status).toBe(0);
    expect(shipped()).toEqual(['raft']);
    expect((await courseIn(cwd, '--update --labs raft')).status).toBe(0);
    expect(shipped()).toEqual([]);
  });

  test('can be updated if its students already have our solution', async () => {
    const cwd = cli.makeFolder();
    await courseIn(cwd, '--labs kv --reference raft');
    cli.writeFiles(cwd, { 'course/package.json': '{}' });
    expect((await courseIn(cwd, '--update')).status).toBe(0);
    expect(shipped()).toEqual(['raft']);
  });
});

test('a reference that shares code with an open lab needs its own option', async () => {
  const cwd = cli.makeFolder();
  const line = 'course course --labs raft,shardkv --reference kv'.split(' ');
  expect(await cli.lockstep(line, { cwd })).toMatchObject({
    status: 2,
    err: expect.stringContaining('part of our solution to shardkv'),
  });
  expect(existsSync(join(cwd, 'course'))).toBe(false);
  expect((await cli.lockstep([...line, '--with-shared-code'], { cwd })).status).toBe(0);
});

test("a lab whose starter reveals another's solution joins a course only by name", async () => {
  const cwd = cli.makeFolder();
  const isThere = (lab: string): boolean => existsSync(join(cwd, 'course/work', lab));
  await cli.lockstep(['course', 'course'], { cwd });
  expect([isThere('kv'), isThere('reshard')]).toEqual([true, false]);
  await cli.lockstep('course course --update --labs reshard'.split(' '), { cwd });
  expect(isThere('reshard')).toBe(true);
});

describe('the stock site', () => {
  test("isn't written in or below a term's folder, and the message names the course", async () => {
    const cwd = cli.makeFolder({ 'term.yml': SETTINGS, 'downloads/notes.txt': '' });
    const siteIn = (folder: string) => cli.lockstep(['site', '--out', 'public'], { cwd: join(cwd, folder) });
    expect(await siteIn('.')).toMatchObject({ status: 2, err: expect.stringContaining('create a course') });
    await cli.lockstep(['course', 'labs', '--config', 'term.yml', '--labs', 'raft'], { cwd });
    expect((await siteIn('.')).err).toContain("in the course's folder, labs.");
    expect((await siteIn('downloads')).status).toBe(2);
    expect(existsSync(join(cwd, 'public'))).toBe(false);
  });

  test("isn't written into a course, but may go anywhere else", async () => {
    const cwd = cli.makeFolder({ 'other.yaml': 'version: 2\n' });
    await cli.lockstep(['course', 'labs', '--labs', 'raft'], { cwd });
    expect(() => refuseInTerm(join(cwd, 'labs/public'))).toThrow('--with-solutions');
    expect(() => refuseInTerm(join(cwd, 'public'))).not.toThrow();
  });
});
