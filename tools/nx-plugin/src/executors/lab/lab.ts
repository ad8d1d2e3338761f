import type { ExecutorContext } from 'nx/src/devkit-exports';
import { runLockstep } from '../lockstep.ts';

/** The options of `nx lab LAB`. Each is passed to `lockstep test` under the same name. */
export interface LabOptions {
  readonly impl?: string;
  readonly with?: readonly string[];
  readonly suite?: readonly string[];
  readonly patch?: string;
  readonly part?: string | number;
  readonly test?: string;
  readonly seeds?: number;
  readonly seed?: string | number;
  readonly jobs?: number;
  readonly bail?: boolean;
}

const WITH_VALUES = ['impl', 'with', 'suite', 'patch', 'part', 'test', 'seeds', 'seed', 'jobs'] as const;

/** Builds the arguments of `lockstep test` for one lab. */
export function labArguments(lab: string, options: LabOptions): string[] {
  const flags = WITH_VALUES.flatMap((name) =>
    [options[name] ?? []].flat().flatMap((value) => [`--${name}`, String(value)]),
  );
  return ['test', lab, ...flags, ...(options.bail === true ? ['--bail'] : [])];
}

/** Runs a lab's suite on the reference, or on the folder in `impl`. */
export async function runLab(
  options: LabOptions,
  { projectName, root }: ExecutorContext,
): Promise<{ success: boolean }> {
  if (projectName === undefined) throw new Error('Name a lab, as in: nx lab raft');
  return runLockstep(root, labArguments(projectName, options));
}
