/* Up to 1.9.0, the cache had only a list of the tests that a solution had passed. It becomes a record of ticks. */
import type { Plan, PassedIds } from '@lockstep/handouts/progress';
import type { LoadedImplementation } from '@lockstep/runs';
import { cacheFolderHere } from '@lockstep/test-harness/programs';
import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** Returns the ticks that the old list of a folder stands for, if there is one. */
export function ticksOfPassedList(
  lab: string,
  folderId: string,
  layers: LoadedImplementation['layers'],
  { steps }: Plan,
): PassedIds | undefined {
  const below = Object.values(layers).flatMap((layer) => layer.path ?? layer.lab ?? []);
  const key = createHash('sha256')
    .update([folderId, ...below].join('\n'))
    .digest('hex');
  const file = join(cacheFolderHere(), 'passed', `${lab}-${key.slice(0, 16)}`);
  if (!existsSync(file)) return undefined;
  const tests = readFileSync(file, 'utf8').split('\n');
  const whole = steps.filter((step) => step.tests.length > 0 && step.tests.every((id) => tests.includes(id)));
  return { tests, steps: whole.map(({ id }) => id), parts: [] };
}
