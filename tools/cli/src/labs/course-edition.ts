/* Reads the students' edition in a course's folder. */
import { msg } from '@lockstep/sentences';
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { list } from 'tar';
import { TARBALL_NAME } from '../system/installation.ts';
import { readText } from '../system/read-files.ts';
import { UsageError } from '../terminal/exit.ts';
import { shortPath } from '../terminal/shell.ts';

/** Lists the names of a course's tarballs. */
export function tarballsOf(course: string): string[] {
  const folder = join(course, 'lockstep');
  return existsSync(folder)
    ? readdirSync(folder).filter((name) => /^lockstep-students-.*\.tgz$/.test(name))
    : [];
}

/** Returns the tarballs that an update may delete. A teacher's renamed copy has its former name inside. */
export async function ownTarballsOf(course: string): Promise<string[]> {
  const manifest = join(course, 'package.json');
  const own: string[] = [];
  for (const name of tarballsOf(course)) {
    const isInstalled = existsSync(manifest) && readText(manifest).includes(name);
    const files = isInstalled
      ? undefined
      : await unpack(join(course, 'lockstep', name)).catch(() => undefined);
    if (isInstalled || files?.get(TARBALL_NAME) === name) own.push(name);
  }
  return own;
}

/** Returns the files that students install, by path. A new course has none. */
export async function readEdition(course: string): Promise<Map<string, string>> {
  const [tarballs, manifest] = [tarballsOf(course), join(course, 'package.json')];
  const name =
    tarballs.find((one) => existsSync(manifest) && readText(manifest).includes(one)) ??
    (existsSync(join(course, 'labs')) ? tarballs[0] : undefined);
  return name === undefined ? new Map() : unpack(join(course, 'lockstep', name));
}

async function unpack(file: string): Promise<Map<string, string>> {
  const files = new Map<string, string>();
  try {
    await list({
      file,
      strict: true,
      filter: (path) => !path.endsWith('/'),
      async onEntry(entry) {
        files.set(entry.path.replace(/^package\//, ''), Buffer.from(await entry.bytes()).toString());
      },
    });
  } catch (error) {
    throw new UsageError(
      msg`Can't read ${shortPath(file)}: ${(error as Error).message}. Restore it from Git, because the update
          needs it to find your edits.`,
    );
  }
  return files;
}
