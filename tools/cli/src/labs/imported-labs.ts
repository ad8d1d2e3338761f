import type { LabInfo } from '@lockstep/test-harness/runner';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

/** Lists these labs and all folders in `labs` that they import, directly or indirectly. */
export function importedLabs(root: string, labs: readonly Pick<LabInfo, 'id'>[]): string[] {
  const found = new Set(labs.map(({ id }) => id));
  for (const id of found) {
    const manifest = readFileSync(join(root, 'labs', id, 'package.json'), 'utf8');
    const { dependencies = {} } = JSON.parse(manifest) as { dependencies?: Record<string, string> };
    for (const name of Object.keys(dependencies)) {
      const [, lab] = /^@lockstep\/lab-(.+)$/.exec(name) ?? [];
      if (lab !== undefined) found.add(lab);
    }
  }
  return [...found];
}
