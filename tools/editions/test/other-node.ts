import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { emptyFolder, run } from './installed.ts';

/** True if other versions of Node can be installed. */
export const hasMicromamba = spawnSync('micromamba', ['--version']).status === 0;

/** Installs conda-forge's build of Node, for this machine or for Windows, and returns the program's path. */
export async function otherNode(major: number, platform?: 'win-64'): Promise<string> {
  const folder = join(emptyFolder(), 'node');
  const which = platform === undefined ? [] : ['--platform', platform, '--no-deps'];
  const args = [
    'create',
    '--yes',
    '--prefix',
    folder,
    '--channel',
    'conda-forge',
    ...which,
    `nodejs=${major}`,
  ];
  const { status, output } = await run('.', 'micromamba', args, process.env);
  if (status !== 0) throw new Error(`micromamba ${args.join(' ')} failed:\n${output}`);
  return join(folder, platform === undefined ? 'bin/node' : 'node.exe');
}
