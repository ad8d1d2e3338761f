import { buildSources, type LabInfo, type ReadOutcome } from '@lockstep/test-harness/runner';
import type { ReferenceSources } from '@lockstep/test-harness/runner';
import { join } from 'node:path';
import type { MutableSources } from './find-mutants.ts';

/** A solution's files, as `readSubmission` returns them. */
type Sources = Extract<ReadOutcome, { ok: true }>['sources'];

/** Offers a solution for mutation. It may be anyone's code, so a child process builds it. */
export function solutionSources(
  sources: Sources,
  lab: Pick<LabInfo, 'entry'>,
): ReferenceSources & MutableSources {
  return {
    entry: lab.entry,
    files: sources.files,
    pathOf: (file) => join(sources.root, file),
    bundleWith: (name, changed) =>
      buildSources({ ...sources, name, files: new Map([...sources.files, ...changed]) }, lab),
  };
}
