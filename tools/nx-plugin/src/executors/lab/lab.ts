import type { ExecutorContext } from 'nx/src/devkit-exports';
import { runLockstep } from '../lockstep.ts';

/** The options of `nx lab LAB`. Each is passed to `lockstep test` under the same name. */
export interface LabOptions {
  readonly impl?: string;
  readonly with?: readonly string[];
  readonly part?: string;
  readonly test?: string;
  readonly seeds?: number;
  readonly seed?: string | number;
}

/** Builds the arguments of `lockstep test` for one lab. */
export function labArguments(lab: string, options: LabOptions): string[] {
  const flags = (['impl', 'with', 'part', 'test', 'seeds', 'seed'] as const).flatMap((name) =>
    [options[name] ?? []].flat().flatMap((value) => [`--${name}`, String(value)]),
  );
  return ['test', lab, ...flags];
}

/** Runs a lab's suite on the reference, or on the folder in `impl`. */
export async function runLab(
  options: LabOptions,
  { projectName, root }: ExecutorContext,
): Promise<{ success: boolean }> {
  if (projectName === undefined) throw new Error('Name a lab, as in: nx lab raft');
  return runLockstep(root, labArguments(projectName, options));
}
