/* Tells whether uploads on the disk are the same. */
import { isIgnored } from '@lockstep/test-harness/load';
import type { SubmissionLocation } from '@lockstep/test-harness/runner';
import { createHash } from 'node:crypto';
import { lstatSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { digest } from '../../formats/digest.ts';
import type { Submission } from '../../formats/submission.ts';
import { downloadOf } from '../../platforms/platforms.ts';
import { downloadIdOf } from './unpack-class.ts';

/** Of a larger file, only the size counts. */
const MAX_BYTES = 20 << 20;
/** Deeper folders hold no code that we grade. */
const MAX_DEPTH = 20;

/** Digests names and contents. It leaves out times, which change when a folder is copied. */
export function digestOfFiles(paths: readonly string[], depth = 0): string {
  return digest(paths.toSorted().map((path) => [basename(path), contentOf(path, depth)])).slice(0, 16);
}

/** Stands for the contents of a file or folder, whatever its own name is. */
export function contentOf(path: string, depth = 0): string | number {
  try {
    const stats = lstatSync(path);
    if (stats.isFile())
      return stats.size > MAX_BYTES
        ? stats.size
        : createHash('sha256').update(readFileSync(path)).digest('hex');
    const names = stats.isDirectory() && depth < MAX_DEPTH ? readdirSync(path) : [];
    const inner = names.filter((name) => !isIgnored(name)).map((name) => join(path, name));
    return digestOfFiles(inner, depth + 1);
  } catch {
    // The grading reports what it can't read.
    return 'unreadable';
  }
}

/** Digests each file of a submission, whatever its name and its folder are. */
export function contentsOf({ path, files }: SubmissionLocation): string[] {
  const all = [...(files?.values() ?? [path])].flatMap((one) => filesUnder(one, 0));
  return [...new Set(all.map((file) => digest(contentOf(file)).slice(0, 12)))].sort();
}

function filesUnder(path: string, depth: number): string[] {
  try {
    if (!lstatSync(path).isDirectory() || depth === MAX_DEPTH) return [path];
    const names = readdirSync(path).filter((name) => !isIgnored(name));
    return names.flatMap((name) => filesUnder(join(path, name), depth + 1));
  } catch {
    // The grading reports what it can't read.
    return [path];
  }
}

/** Adds the contents to a submission whose name doesn't identify its upload. */
export function withUpload(submission: Submission): Submission {
  const { platform, handin } = submission;
  if (!downloadOf(platform).reusesNames) return submission;
  const download = downloadIdOf(handin.path);
  return { ...submission, upload: { files: contentsOf(handin), ...(download && { download }) } };
}
