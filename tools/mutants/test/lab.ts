import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { readReference, REPO_ROOT } from '@lockstep/test-harness/runner';
import type { LabInfo, ReferenceSources } from '@lockstep/test-harness/runner';
import type { MutableSources } from '../src/index.ts';
import { labIn } from '../../../test-harness/runner/src/run/labs.ts';

/** A lab with a very weak suite. A node must not crash, and one test requires it to count to three. */
export const FIXTURE = join(REPO_ROOT, 'tools/mutants/test/fixtures/counter');

/** The lab, with the sources of its reference. */
export async function counterLab(): Promise<{ readonly lab: LabInfo; readonly sources: ReferenceSources }> {
  const lab = await labIn(FIXTURE);
  return { lab, sources: readReference(lab) };
}

/** A file that is only searched for mutants, and never run. */
export function ledgerSources(name = 'ledger.ts'): MutableSources {
  const folder = join(REPO_ROOT, 'tools/mutants/test/fixtures/ledger');
  const pathOf = (file: string): string => join(folder, file);
  return { files: new Map([[name, readFileSync(pathOf(name), 'utf8')]]), pathOf };
}
