import type { Loaded } from '@lockstep/grader';
import type { LabInfo } from '@lockstep/test-harness/runner';
import { existsSync } from 'node:fs';
import { findBegun } from '../test/begun.ts';
import { findLab } from './choose.ts';
import { UsageError } from './exit.ts';
import { shellWord } from './harness.ts';
import { said, type Io } from './io.ts';
import type { ImplementationOptions } from './load.ts';
import { findOwnWork, placeAmong } from './own-work.ts';

/** Returns the named lab, or else the only one in `impl` or around the current folder. */
export async function oneLab(labs: readonly LabInfo[], name?: string, impl?: string): Promise<LabInfo> {
  if (name !== undefined) return findLab(labs, name);
  const place = impl === undefined ? placeAmong(labs) : { impl };
  if (place === undefined) throw new UsageError("Name a lab, such as raft, or go to your solution's folder.");
  if (place.lab !== undefined) return findLab(labs, place.lab);
  const begun = [...(await findBegun(labs, place.impl, {})).keys()];
  if (begun.length > 1) throw new UsageError(`Name one of these labs: ${begun.join(', ')}.`);
  return findLab(labs, begun[0] ?? '');
}

/** Ends a command that ran the reference, so that its result isn't taken for the student's. */
export function showIfOurs(
  io: Io,
  labs: readonly LabInfo[],
  { impl, patch }: Pick<ImplementationOptions, 'impl' | 'patch'>,
): void {
  const [lab] = labs;
  if (lab === undefined || impl !== undefined || patch !== undefined) return;
  const own = labs.length > 1 ? ['work'].find((folder) => existsSync(folder)) : findOwnWork(lab);
  const ids = labs.map(({ id }) => id).join(', ');
  const option = `--impl ${shellWord(own ?? 'FOLDER')}`;
  io.out(io.colors.yellow(said(io, `That was our reference ${ids}. For your own code, use ${option}`)));
}

/** The same for code that has been loaded. */
export function showWhose(io: Io, { loaded: { lab, source } }: { readonly loaded: Loaded }): void {
  if (source.kind === 'reference' && source.patch === undefined) showIfOurs(io, [lab], {});
}
