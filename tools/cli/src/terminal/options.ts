import { msg, type Text } from '@lockstep/sentences';
import { InvalidArgumentError, Option } from 'commander';
import { availableParallelism, totalmem } from 'node:os';
import { cgroupMemory } from './cgroup.ts';

/** The default number of seeds per test when grading. */
export const GRADER_SEEDS = 10;

/** The maximum number of events that `replay --from` prints. */
export const WINDOW_ROWS = 500;

/** The highest count that any option takes. An option may have a lower limit of its own. */
const MAX_COUNT = 10_000_000;

/** The reason why a parser rejects an option's value. */
export class InvalidValue extends InvalidArgumentError {
  readonly text: Text;

  constructor(text: Text) {
    super(String(text));
    this.text = text;
  }
}

/** Parses a count: an integer of at least 1. */
export function parseCount(text: string): number {
  return countUpTo(MAX_COUNT, text);
}

/** Parses a count that takes no memory for each unit, so it can be as large as a number is exact. */
export function parseLargeCount(text: string): number {
  return countUpTo(Number.MAX_SAFE_INTEGER, text);
}

function countUpTo(most: number, text: string): number {
  if (!/^[1-9]\d*$/.test(text)) throw new InvalidValue('It must be a whole number, 1 or more.');
  if (Number(text) > most) throw new InvalidValue(msg`It can be at most ${most}.`);
  return Number(text);
}

/** Parses a time in minutes, such as `10` or `0.5`. */
export function parseMinutes(text: string): number {
  const minutes = /^\d{1,4}([.,]\d{1,3})?$/.test(text) ? Number(text.replace(',', '.')) : 0;
  if (minutes <= 0) throw new InvalidValue('It must be a number of minutes, such as 10 or 0.5.');
  return minutes;
}

/** The same, for work that 0 turns off. */
export function parseMinutesOrNone(text: string): number {
  return /^0+(?:[.,]0+)?$/.test(text) ? 0 : parseMinutes(text);
}

/** Parses a TCP port. */
export function parsePort(text: string): number {
  const port = /^\d{1,5}$/.test(text) ? Number(text) : 0;
  if (port < 1 || port > 65_535) throw new InvalidValue('It must be a port number from 1 to 65535.');
  return port;
}

/** Splits a list at commas or spaces. Some versions of PowerShell turn `raft,kv` into `raft kv`. */
export function wordsOf(list: string): string[] {
  return list.split(/[,\s]+/).filter((word) => word !== '');
}

/** Parses node names and their addresses, such as `n1=10.0.0.1:7000,n2=[::1]:7000`. */
export function parsePeers(text: string): Record<string, { readonly host: string; readonly port: number }> {
  const peers = wordsOf(text).map((entry) => {
    const [, name = '', bracketed, plain, port = ''] =
      /^([^=]+)=(?:\[([^\]]+)\]|([^:[\]]+)):(\d+)$/.exec(entry) ?? [];
    const host = bracketed ?? plain;
    if (host === undefined) throw new InvalidValue(msg`"${entry}" must have the form n1=10.0.0.1:7000.`);
    return [name, { host, port: parsePort(port) }] as const;
  });
  const names = new Set(peers.map(([name]) => name));
  if (names.size < peers.length) throw new InvalidValue('Each node may be listed only once.');
  return Object.fromEntries(peers);
}

const UNITS: Readonly<Record<string, number>> = {
  '': 1,
  k: 1_000,
  m: 1_000_000,
  g: 1_000_000_000,
  ki: 1_024,
  mi: 1_048_576,
  gi: 1_073_741_824,
};

/** Parses a size such as `30MB`, `16MiB` or `4096`. Case doesn't matter. */
export function parseBytes(text: string): number {
  const match = /^(\d+(?:\.\d+)?) ?([kmg]i?)?b?$/.exec(text.toLowerCase());
  const bytes = Math.round(Number(match?.[1]) * (UNITS[match?.[2] ?? ''] ?? 1));
  if (match === null || bytes < 1 || !Number.isSafeInteger(bytes))
    throw new InvalidValue('It must be a size such as 30MB, 16MiB or 4096.');
  return bytes;
}

/** Collects the values of an option that may be repeated. */
export function collect(text: string, before: readonly string[] = []): string[] {
  return [...before, text];
}

/** Joins the values of a repeated option, so `--part A --part B` means `--part A,B`. */
export function join(text: string, before?: string): string {
  return before === undefined ? text : `${before},${text}`;
}

/** Joins patterns as {@link join} does. It drops empty ones, which would match every test. */
export function joinPatterns(text: string, before?: string): string {
  return join(text, before)
    .split(',')
    .filter((pattern) => pattern !== '')
    .join();
}

/** Parses a virtual time, `1.25s` or `1250ms`, into milliseconds. Zero needs no unit. */
export function parseTime(text: string): number {
  if (text === '0') return 0;
  const match = /^(\d+(?:\.\d+)?)(ms|s)$/.exec(text);
  if (match === null) throw new InvalidValue('It must be a time such as 1.25s or 1250ms.');
  return Number(match[1]) * (match[2] === 's' ? 1000 : 1);
}

/** Room for a child that records a failure at its memory limit, and for our copy of the recording. */
const BYTES_PER_JOB = 2 ** 30;

/** The default number of child processes: one per core, if the memory of the machine or container allows. */
export function defaultJobs(inherited: number = cgroupMemory()): number {
  const memory = Math.min(totalmem(), process.constrainedMemory() || Infinity, inherited);
  return Math.max(1, Math.min(availableParallelism(), Math.round(memory / BYTES_PER_JOB)));
}

/** Returns the option `--what-if`, with which a page's commands repeat the changes that the user has made there. */
export function whatIfOption(): Option {
  return new Option('--what-if <change>', 'repeat a "what if" change; copy it from the page').argParser(
    (text: string, before?: Readonly<Record<string, number>>) => {
      const [, name, value] = /^((?:lose|delay|crash|timer):.+)=(\d+(?:\.\d+)?)$/.exec(text) ?? [];
      if (name === undefined) throw new InvalidValue('It must be a change such as crash:n1:1250000=200.');
      return { ...before, [name]: Number(value) };
    },
  );
}

/** Returns the option `--trust`, without which a shared run or an archive can't bring its own tests. */
export function trustOption(): Option {
  return new Option('--trust', 'run the tests that come with an archive or a shared run');
}

/** Returns the option `--reference`, which asks for our code where the student's would be the default. */
export function referenceOption(): Option {
  return new Option('--reference', "use our reference, even in a solution's folder").conflicts('impl');
}

/** Returns the option `--env`. As in a shell, the last value for a name counts. */
export function envOption(): Option {
  const about = 'set an environment variable for code in Go, e.g. VERBOSE=1; may be repeated';
  return new Option('--env <name=value>', about).argParser((pair, earlier: readonly string[] | undefined) => {
    const start = /^[^=]+=/.exec(pair)?.[0];
    if (start === undefined) throw new InvalidValue('It must be a name and a value, as in VERBOSE=1.');
    return [...(earlier ?? []).filter((one) => !one.startsWith(start)), pair].sort();
  });
}

/** Returns the option `--force`, which each command with an output has. */
export function forceOption(): Option {
  return new Option(
    '--force',
    "write the output even over a file that this command didn't write, unless it's an input",
  );
}
