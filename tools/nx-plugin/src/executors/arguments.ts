/* `nx lab` and `nx grade` pass their arguments to `lockstep`, which alone knows and checks its options. */
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import type { ExecutorContext } from '@nx/devkit';

/** The options of an executor that runs another program. */
export interface PassedOptions {
  /** The words on Nx's command line that Nx doesn't use itself. */
  readonly args?: readonly string[];
}

/** Returns the words on the command line, followed by the target's configured options that they don't override. */
export function argumentsOf({ args = [] }: PassedOptions, context: ExecutorContext): string[] {
  const { target, configurationName = '', root } = context;
  const configured: object = { ...target?.options, ...target?.configurations?.[configurationName] };
  const flags = Object.entries(configured).flatMap(([name, value]: [string, unknown]) => {
    const flag = `--${name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
    if (hasOption(args, flag) || hasOption(args, flag.replace('--', '--no-'))) return [];
    return [value].flat().flatMap((one) => flagFor(flag, one));
  });
  return withReleasedSpellings([...args, ...flags], root);
}

/** True if the arguments contain this flag, with or without `=VALUE`. */
export function hasOption(args: readonly string[], flag: string): boolean {
  return args.some((word) => word === flag || word.startsWith(`${flag}=`));
}

function flagFor(flag: string, value: unknown): string[] {
  if (typeof value === 'boolean') return [value ? flag : flag.replace('--', '--no-')];
  return [flag, String(value)];
}

/** Up to 1.7.0, Nx parsed the options. It accepted these spellings, which `lockstep` doesn't know. */
function withReleasedSpellings(args: readonly string[], root: string): string[] {
  const rest = args.flatMap(
    (word) => /^(--(?:submissions|suite|with|bail))=(.*)$/s.exec(word)?.slice(1) ?? word,
  );
  const pathsIn = (list: string): string[] => (existsSync(resolve(root, list)) ? [list] : list.split(','));
  const result: string[] = [];
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const [value] = rest;
    if (word === '--no-bail') continue;
    const words = value === undefined ? undefined : respell(word, value, pathsIn);
    if (words !== undefined) rest.shift();
    result.push(...(words ?? [word]));
  }
  return result;
}

/** Returns the words that replace a flag and its value, or `undefined` if both can stay. */
function respell(flag: string, value: string, pathsIn: (list: string) => string[]): string[] | undefined {
  if (flag === '--submissions') return pathsIn(value);
  if (flag === '--suite') return pathsIn(value).flatMap((path) => [flag, path]);
  if (flag === '--with') return value.split(/,(?=[\w-]+=)/).flatMap((layer) => [flag, layer]);
  if (flag === '--bail' && value === 'true') return [flag];
  if (flag === '--bail' && value === 'false') return [];
  return undefined;
}
