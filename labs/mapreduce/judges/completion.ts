import { outputPath } from '@lockstep/api';
import type { Judge } from '@lockstep/test-harness/suite';
import type { MapReduceObservation } from '../src/seen.ts';
import { broken, say, type Property } from '../src/words.ts';

/**
 * The coordinator must not report success until all outputs are committed. A worker must not finish before the
 * coordinator reports the end of the job (the course's early-exit test).
 *
 * @param isWhole if false, only the coordinator's final state is checked, not its counts.
 */
export function completion(isWhole: boolean): Judge<MapReduceObservation> {
  let outputs: readonly { readonly path: string; readonly text: string }[] = [];
  let isOver = false;
  const committed = new Set<string>();

  return {
    property: 'completion' satisfies Property,
    observe(observation, { node = '' }) {
      if (observation.kind === 'job-posted') {
        outputs = observation.expected.map((text, task) => ({
          path: outputPath(observation.output, task),
          text,
        }));
        isOver = false;
        committed.clear();
      }
      if (observation.kind === 'file-changed' && observation.how === 'rename')
        committed.add(observation.path);
      if (observation.kind === 'worker-finished' && !isOver) return broken('completion/early exit', { node });
      if (observation.kind !== 'progressed') return undefined;
      const { state, reduce } = observation.progress;
      if (state !== 'running') isOver = true;
      const missing = state === 'succeeded' ? outputs.find(({ path }) => !committed.has(path)) : undefined;
      if (missing !== undefined) {
        const why = missing.text === '' ? say('empty output', {}) : '';
        return broken('completion/output missing', { path: missing.path, why }, { node });
      }
      if (!isWhole || reduce.done <= committed.size) return undefined;
      return broken('completion/too early', { done: reduce.done, count: committed.size }, { node });
    },
  };
}
