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

/** If the short course has a stop with this folder and step, returns a sentence on what follows it. */
export function afterStop(io: Io, folder: string, step: string): string | undefined {
  const path = findDocument(SHORT_COURSE, io.page?.tag);
  if (path === undefined) return undefined;
  const lines = readFileSync(path, 'utf8').split('\n');
  const command = ` ${resolve(folder).split(sep).slice(-2).join('/')} --step ${step} `;
  const stop = lines.findIndex((line) => line.replaceAll('`', ' ').includes(command));
  if (stop < 0) return undefined;
  const next = lines.findIndex((line, i) => i > stop && line.startsWith('## '));
  if (next < 0) return said(io, "That was the short course's last stop. Next, choose a whole lab.");
  return said(io, `The next stop is "${lines[next]?.slice(3).trim()}" (${shortPath(path)}:${next + 1}).`);
}
