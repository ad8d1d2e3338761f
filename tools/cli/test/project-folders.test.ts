import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { outdatedInstallation } from '../src/system/installation.ts';
import { projectFolders } from '../src/system/project-folders.ts';
import { makeFolder, ROOT } from './run-cli.ts';

afterEach(() => {
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
});

describe('an upward search', () => {
  test('ends at the top of a Git repository', () => {
    const project = join(makeFolder({ 'src/project/.git/HEAD': '' }), 'src/project');
    expect(projectFolders(join(project, 'work/raft'))).toEqual(
      ['work/raft', 'work', ''].map((path) => join(project, path)),
    );
  });

  test("ends at Lockstep's own folder", () => {
    expect(projectFolders(join(ROOT, 'labs'))).toEqual([join(ROOT, 'labs'), resolve(ROOT)]);
  });

  test('ends at the home folder', () => {
    const home = join(makeFolder(), 'ann');
    for (const name of ['HOME', 'USERPROFILE']) vi.stubEnv(name, home);
    expect(projectFolders(join(home, 'raft'))).toEqual([join(home, 'raft'), home]);
  });

  test('stays out of the temporary folder', () => {
    expect(projectFolders(join(tmpdir(), 'a/b'))).toEqual([join(tmpdir(), 'a/b'), join(tmpdir(), 'a')]);
  });
});

test('a course counts in its own folders, but not in another repository below it', () => {
  const course = makeFolder({
    'package.json': '{ "dependencies": { "lockstep": "file:lockstep/lockstep-students-1.tgz" } }',
    'other/.git/HEAD': '',
  });
  vi.spyOn(process, 'cwd').mockReturnValue(join(course, 'work/raft'));
  expect(outdatedInstallation()).toContain("This isn't your course's Lockstep");
  vi.spyOn(process, 'cwd').mockReturnValue(join(course, 'other/raft'));
  expect(outdatedInstallation()).toBeUndefined();
});
