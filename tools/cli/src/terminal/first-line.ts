import { msg } from '@lockstep/sentences';
import { readFileSync } from 'node:fs';
import { messageOf } from '@lockstep/files';
import { UsageError } from './exit.ts';

/** Reads a password or secret from a file. Command-line arguments would be visible to every user. */
export function readFirstLine(what: string, file: string): string {
  let text: string;
  try {
    text = readFileSync(file, 'latin1');
  } catch (error) {
    const why = messageOf(error);
    throw new UsageError(msg`The ${what} can't be read from ${file}: ${why}.`);
  }
  const [line = ''] = text.split(/\r?\n/, 1);
  if (line === '')
    throw new UsageError(msg`The first line of ${file} is empty, but it must contain the ${what}.`);
  return line;
}

/** Reads the client password, if a file was given. */
export function readPassword({ passwordFile }: { readonly passwordFile?: string }): {
  readonly password?: string;
} {
  return passwordFile === undefined ? {} : { password: readFirstLine('password', passwordFile) };
}
