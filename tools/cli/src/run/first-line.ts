import { readFileSync } from 'node:fs';
import { UsageError } from '../shared/exit.ts';

/** A password or a secret, from a file: the command line of a process is there for every user to read. */
export function readFirstLine(what: string, file: string): string {
  let text: string;
  try {
    text = readFileSync(file, 'latin1');
  } catch (error) {
    const why = error instanceof Error ? error.message : String(error);
    throw new UsageError(`The ${what} can't be read from ${file}: ${why}.`);
  }
  const [line = ''] = text.split(/\r?\n/, 1);
  if (line === '')
    throw new UsageError(`The first line of ${file} is empty, but it must contain the ${what}.`);
  return line;
}

/** The password of a cluster's clients, when a file with it was named. */
export function readPassword({ passwordFile }: { readonly passwordFile?: string }): {
  readonly password?: string;
} {
  return passwordFile === undefined ? {} : { password: readFirstLine('password', passwordFile) };
}
