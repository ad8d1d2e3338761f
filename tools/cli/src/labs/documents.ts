import { SHORT_COURSE } from '@lockstep/site/formats';
import { REPO_ROOT } from '@lockstep/test-harness/runner';
import { existsSync, readFileSync } from 'node:fs';
import { join, resolve, sep } from 'node:path';
import { said, type Io } from '../terminal/io.ts';
import { shortPath } from '../terminal/shell.ts';

/** Returns the path of a page in `docs`, in this language if it's translated. */
export function findDocument(name: string, language = ''): string | undefined {
  return [language, '']
    .map((folder) => join(REPO_ROOT, 'docs', folder, `${name}.md`))
    .find((path) => existsSync(path));
}

/** A stop of the short course, as the terminal needs it. */
export interface FoundStop {
  readonly document: string;
  /** The Markdown from the stop's command to its end. */
  readonly text: string;
  /** A sentence on what follows the stop. */
  readonly onward: string;
}

/** Finds the stop with this folder and step. A stop that has moved keeps its former command in a comment. */
export function findStop(io: Io, folder: string, step: string): FoundStop | undefined {
  const document = findDocument(SHORT_COURSE, io.page?.tag);
  if (document === undefined) return undefined;
  const lines = readFileSync(document, 'utf8').split('\n');
  const command = ` ${resolve(folder).split(sep).slice(-2).join('/')} --step ${step} `;
  const stop = lines.findIndex((line) => line.replaceAll('`', ' ').includes(command));
  if (stop < 0) return undefined;
  const next = lines.findIndex((line, i) => i > stop && line.startsWith('## '));
  const isLast = next < 0;
  const onward = isLast
    ? said(io, `That was the short course's last stop.`)
    : said(io, `The next stop is "${lines[next]?.slice(3).trim()}" (${shortPath(document)}:${next + 1}).`);
  return { document, text: lines.slice(stop, isLast ? undefined : next).join('\n'), onward };
}
