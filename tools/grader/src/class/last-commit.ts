import { writeWhole } from '@lockstep/files';
import { spawnSync } from 'node:child_process';
import { lstatSync, mkdirSync, mkdtempDisposableSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const GIT_TIMEOUT_MS = 10_000;

/** Returns the time of a clone's last commit, in ms since 1970. Without Git, or for any other folder, it's unknown. */
export function lastCommitMs(folder: string): number | undefined {
  const commit = headOf(join(folder, '.git'));
  if (commit === undefined) return undefined;
  // A repository's configuration can run programs, so Git gets only its objects, in an empty repository of ours.
  using empty = mkdtempDisposableSync(join(tmpdir(), 'lockstep-git-'));
  mkdirSync(join(empty.path, 'refs'));
  writeWhole(join(empty.path, 'HEAD'), 'ref: refs/heads/main\n', { isScratch: true });
  const { stdout } = spawnSync('git', ['cat-file', 'commit', commit], {
    cwd: empty.path,
    env: {
      PATH: process.env['PATH'],
      GIT_DIR: empty.path,
      GIT_OBJECT_DIRECTORY: join(folder, '.git/objects'),
    },
    encoding: 'utf8',
    timeout: GIT_TIMEOUT_MS,
  });
  const [, seconds] = /^committer .*> (\d{1,11}) [+-]\d{4}$/m.exec(String(stdout)) ?? [];
  return seconds === undefined ? undefined : Number(seconds) * 1000;
}

function headOf(repository: string): string | undefined {
  const read = (name: string): string => {
    try {
      return lstatSync(join(repository, name)).isFile() ? readFileSync(join(repository, name), 'utf8') : '';
    } catch {
      return '';
    }
  };
  const head = read('HEAD');
  const [, branch] = /^ref: (refs\/(?!.*\.\.)\S+)/.exec(head) ?? [];
  const packed = (): string | undefined =>
    read('packed-refs')
      .split('\n')
      .find((line) => line.endsWith(` ${branch}`));
  return /^[0-9a-f]{40}\b/.exec(branch === undefined ? head : read(branch) || (packed() ?? ''))?.[0];
}
