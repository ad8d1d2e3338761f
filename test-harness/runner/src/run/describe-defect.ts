import { basename } from 'node:path';
import { sourcesOf, type ToSources } from '../bundle/map-stack.ts';
import { labProgram } from '../bundle/programs.ts';
import type { Job, RunDefect } from '../protocol/job.ts';

/** An error thrown by a test, a judge or the harness. */
export interface DescribedDefect {
  readonly defect: RunDefect;
  /** A one-line summary, followed by details that reveal the seed. */
  readonly text: string;
}

/**
 * Describes the errors that runs threw.
 *
 * @param thrown for each run, the error's message followed by its stack trace.
 */
export async function describeDefects(
  job: Job,
  thrown: readonly (readonly [run: number, text: string])[],
): Promise<DescribedDefect[]> {
  const { suites = [] } = job;
  // Users can fix their own suites, so it's worth spending a second to find the source line.
  const toSources =
    suites.length === 0 || thrown.length === 0
      ? unchanged
      : await sourcesOf(labProgram(job.lab.id, job.lab.folder, suites, job.lab.dialect?.id)).catch(
          () => unchanged,
        );
  return thrown.map(([run, text]) => {
    const { test, seed } = job.runs[run] ?? { test: '?', seed: '?' };
    const [message = '', ...frames] = text.split('\n');
    const stack = toSources(frames.join('\n'));
    const place = placeIn(suites, stack);
    const where = place === undefined ? '' : ` (${place})`;
    const what = place === undefined ? `the harness failed in ${test}` : `the test ${test} threw an error`;
    return {
      defect: { test, seed, message, ...(place === undefined ? {} : { place }) },
      text: `${what}: ${message}${where}\nseed ${seed}\n${stack}`,
    };
  });
}

const unchanged: ToSources = (stack) => stack;

/** Returns the first stack frame in one of these files. */
function placeIn(suites: readonly string[], stack: string): string | undefined {
  for (const [, file = '', line = ''] of stack.matchAll(/([^\s()]+):(\d+):\d+/g))
    if (suites.includes(file)) return `${basename(file)}:${line}`;
  return undefined;
}
