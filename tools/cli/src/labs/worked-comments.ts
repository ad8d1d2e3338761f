/*
 * The translations of a worked solution's comments. They're kept beside the steps, because a course gets all of our
 * dictionaries, and these comments would give the solution away.
 */
import type { Files } from '@lockstep/handouts/files';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Language } from '../language/language.ts';
import { localizerFor } from '../language/translate.ts';
import { readText } from '../system/read-files.ts';
import { localize } from '../terminal/io.ts';
import { withComments } from './comments.ts';

/** Reads the translated comments of a lab's worked solution, keyed by the English. */
export function readWorkedComments(labFolder: string, language: Language): Map<string, string> {
  const path = join(labFolder, 'steps', `comments.${language}.json`);
  return new Map(
    existsSync(path) ? Object.entries(JSON.parse(readText(path)) as Record<string, string>) : [],
  );
}

/** Translates the comments in a version of a lab's worked solution, including those that came with the starter. */
export function translatedWork(labFolder: string, language: Language, files: Files): Files {
  const [comments, io] = [readWorkedComments(labFolder, language), localizerFor(language)];
  const translate = (text: string): string => comments.get(text) ?? localize(io, text);
  return Object.fromEntries(
    Object.entries(files).map(([path, source]) => [path, withComments(source, translate)]),
  );
}
