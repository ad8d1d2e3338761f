import { msg } from '@lockstep/sentences';
import type { LoadedImplementation } from '@lockstep/runs';
import type { LabInfo } from '@lockstep/test-harness/runner';
import { existsSync } from 'node:fs';
import { localize, type Io } from '../terminal/io.ts';
import { shellWord } from '../terminal/shell.ts';
import type { ImplementationOptions } from './load.ts';
import { findOwnWork } from './own-work.ts';

/** Ends a command that ran the reference, so that its result isn't taken for the student's. */
export function noteIfReference(
  io: Io,
  labs: readonly LabInfo[],
  { impl, patch }: Pick<ImplementationOptions, 'impl' | 'patch'>,
): void {
  const [lab] = labs;
  if (lab === undefined || impl !== undefined || patch !== undefined) return;
  const own = labs.length > 1 ? ['work'].find((folder) => existsSync(folder)) : findOwnWork(lab);
  const ids = labs.map(({ id }) => id).join(', ');
  const option = `--impl ${shellWord(own ?? 'FOLDER')}`;
  io.out(
    io.colors.yellow(localize(io, msg`That was our reference ${ids}. For your own code, use ${option}`)),
  );
}

/** The same for code that has been loaded. */
export function noteIfLoadedReference(
  io: Io,
  { loaded: { lab, source } }: { readonly loaded: LoadedImplementation },
): void {
  if (source.kind === 'reference' && source.patch === undefined) noteIfReference(io, [lab], {});
}
