/* Reads the students' edition in a course's folder. */
import { CURRENT_RELEASE, releaseNamed } from '@lockstep/runs/released';
import { COURSE_TERMS, type CourseTerms } from '@lockstep/test-harness/runner';
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { list } from 'tar';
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

/** Returns the files that students install, by path. A new course has none. */
export async function readEdition(course: string): Promise<Map<string, string>> {
  const [tarballs, manifest] = [tarballsOf(course), join(course, 'package.json')];
  const name =
    tarballs.find((one) => existsSync(manifest) && readText(manifest).includes(one)) ??
    (existsSync(join(course, 'labs')) ? tarballs[0] : undefined);
  return name === undefined ? new Map() : unpack(join(course, 'lockstep', name));
}

/** Returns the release that wrote an edition. */
export function releaseIn(files: ReadonlyMap<string, string>): number {
  const { version = '' } = JSON.parse(files.get('package.json') ?? '{}') as { version?: string };
  return releaseNamed(version) ?? CURRENT_RELEASE;
}

/** Returns an edition's terms by lab. Terms that record no release get the edition's. */
export function termsIn(files: ReadonlyMap<string, string>): Map<string, CourseTerms> {
  const dated = (terms: CourseTerms): CourseTerms => ({
    ...terms,
    release: terms.release ?? releaseIn(files),
    ...(terms.assignments && { assignments: terms.assignments.map(dated) }),
  });
  return new Map(
    [...files].flatMap(([path, text]) => {
      const [top, lab = '', name] = path.split('/');
      return top === 'labs' && name === COURSE_TERMS ? [[lab, dated(JSON.parse(text) as CourseTerms)]] : [];
    }),
  );
}

async function unpack(file: string): Promise<Map<string, string>> {
  const files = new Map<string, string>();
  try {
    await list({
      file,
      strict: true,
      filter: (path) => !path.endsWith('/'),
      onReadEntry(entry) {
        const chunks: Buffer[] = [];
        entry.on('data', (chunk) => chunks.push(chunk));
        entry.on('end', () =>
          files.set(entry.path.replace(/^package\//, ''), Buffer.concat(chunks).toString()),
        );
      },
    });
  } catch (error) {
    throw new UsageError(
      `Can't read ${shortPath(file)}: ${(error as Error).message}. Restore it from Git, because the update needs ` +
        'it to find your edits.',
    );
  }
  return files;
}
