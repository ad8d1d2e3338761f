/* The options that `grade` and `worker` share. Every account can read a command line, so it mustn't keep a password. */
import { Option } from 'commander';
import { readFirstLine } from './first-line.ts';

/** The user and the password in a URL. */
const CREDENTIALS = /(:\/\/).*@/s;

/** The options that name a queue. */
export interface QueueOptions {
  readonly queue?: string;
  readonly queuePasswordFile?: string;
}

/** Makes `--queue`. It removes a password from the process list and from our error reports. */
export function queueOption(description: string): Option {
  return new Option('--queue <redis://…>', description).argParser((url) => {
    if (CREDENTIALS.test(url)) {
      process.argv = process.argv.map((word) => word.replace(CREDENTIALS, '$1'));
      process.title = ['lockstep', ...process.argv.slice(2)].join(' ');
    }
    return url;
  });
}

/** Makes `--queue-password-file`. */
export function queuePasswordOption(): Option {
  return new Option(
    '--queue-password-file <file>',
    "read the queue's password from the first line of this file, instead of LOCKSTEP_QUEUE_PASSWORD",
  );
}

/** Adds the password to the queue's URL. A file comes first, then the URL's own password, then the environment. */
export function withPassword(queue: string, { queuePasswordFile: file }: QueueOptions): string {
  // The queue explains what is wrong with a URL.
  if (!URL.canParse(queue)) return queue;
  const url = new URL(queue);
  if (file === undefined && url.password !== '') return queue;
  const password =
    file === undefined
      ? process.env['LOCKSTEP_QUEUE_PASSWORD']
      : Buffer.from(readFirstLine('password', file), 'latin1').toString();
  url.password = encodeURIComponent(password ?? '');
  return url.href;
}
