import { msg } from '@lockstep/sentences';
import { SHORT_COURSE } from '@lockstep/handouts/course';
import { sectionsOf } from '@lockstep/handouts/steps';
import { REPO_ROOT, type LabInfo } from '@lockstep/test-harness/runner';
import { existsSync, readFileSync } from 'node:fs';
import { join, resolve, sep } from 'node:path';
import { localize, type Io } from '../terminal/io.ts';
import { nextCommand } from '../terminal/shell.ts';

/** Returns the path of a page in `docs`, in this language if it's translated. */
export function findDocument(name: string, language = ''): string | undefined {
  return [language, '']
    .map((folder) => join(REPO_ROOT, 'docs', folder, `${name}.md`))
    .find((path) => existsSync(path));
}

/** A stop of the short course, as the terminal needs it. */
export interface FoundStop {
  readonly document: string;
  readonly title: string;
  /** The Markdown before the stop's command. */
  readonly preface: string;
  /** The Markdown after it. */
  readonly text: string;
  /** What follows the stop. */
  readonly onward: string;
}

/** The paragraph with the command that begins a stop. */
const STOP_COMMAND = /^`npx lockstep (new [^`]+)`.*$/m;

/** Returns the folder that the short course uses for a lab. */
export function stopFolder({ id }: LabInfo): string {
  return join('short', id);
}

/** Finds the stop with this folder and step. */
export function findStop(io: Io, folder: string, step: string): FoundStop | undefined {
  const document = findDocument(SHORT_COURSE, io.page?.tag);
  if (document === undefined) return undefined;
  const sections = sectionsOf(readFileSync(document, 'utf8'), []);
  const command = ` ${resolve(folder).split(sep).slice(-2).join('/')} --step ${step} `;
  const at = sections.findIndex(({ text }) => text.replaceAll('`', ' ').includes(command));
  const [stop, next] = [sections[at], sections[at + 1]];
  if (stop === undefined) return undefined;
  const [preface = '', , text = ''] = stop.text.split(STOP_COMMAND);
  const [, begin] = STOP_COMMAND.exec(next?.text ?? '') ?? [];
  const onward =
    next === undefined || begin === undefined
      ? localize(io, `That was the short course's last stop.`)
      : `${localize(io, msg`The next stop is "${next.title}":`)}\n  ${nextCommand(io, begin)}`;
  return { document, title: stop.title, preface, text, onward };
}
