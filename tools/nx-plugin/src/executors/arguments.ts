/* `nx lab` and `nx grade` pass their arguments to `lockstep`, which alone knows and checks its options. */
import type { ExecutorContext } from '@nx/devkit';

/** The options of an executor that runs another program. */
export interface PassedOptions {
  /** The words on Nx's command line that Nx doesn't use itself. */
  readonly args?: readonly string[];
}

/** Returns the words on the command line, followed by the target's configured options that they don't override. */
export function argumentsOf({ args = [] }: PassedOptions, context: ExecutorContext): string[] {
  const { target, configurationName = '' } = context;
  const configured: object = { ...target?.options, ...target?.configurations?.[configurationName] };
  const flags = Object.entries(configured).flatMap(([name, value]: [string, unknown]) => {
    const flag = `--${name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
    if (hasOption(args, flag) || hasOption(args, flag.replace('--', '--no-'))) return [];
    return [value].flat().flatMap((one) => flagFor(flag, one));
  });
  return [...args, ...flags];
}

/** True if the arguments contain this flag, with or without `=VALUE`. */
export function hasOption(args: readonly string[], flag: string): boolean {
  return args.some((word) => word === flag || word.startsWith(`${flag}=`));
}

function flagFor(flag: string, value: unknown): string[] {
  if (typeof value === 'boolean') return [value ? flag : flag.replace('--', '--no-')];
  return [flag, String(value)];
}
