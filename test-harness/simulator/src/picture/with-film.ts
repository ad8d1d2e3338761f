import { whyPath } from '../explain/path/path.ts';
import type { RunResult } from '../suite/run.ts';
import type { Lab } from '../suite/types.ts';
import type { Violation } from '../suite/verdict.ts';
import { Phrases } from '../trace/phrases.ts';
import { filmOf, type FilmedRun } from './film.ts';
import { plainPicture } from './plain.ts';

/** What a simulation knows about its run. */
export type Filmable = Pick<FilmedRun, 'facts' | 'nodes' | 'servers' | 'settings' | 'isPlayed'> & {
  readonly violation: Violation | undefined;
};

/** Adds the lab's pictures to the result of a recorded run. */
export function withFilm(result: RunResult, run: Filmable, { traceHints = {} }: Lab): RunResult {
  const { verdict, trace = [], states = [], hints } = result;
  const { picture = plainPicture, vocabulary } = traceHints;
  // Only the judge's own violation has the events that it mentions.
  const events = run.violation?.events ?? [];
  const violation = verdict.status === 'fail' ? { ...verdict, events } : undefined;
  const phrases = new Phrases(result.phrases);
  const importantUs = (): number[] =>
    violation === undefined ? [] : whyPath(trace, states, undefined, phrases, hints).map(({ atUs }) => atUs);
  const endMs = violation?.atMs ?? result.simulatedMs;
  const messageIds = run.isPlayed
    ? new Map(trace.filter(({ kind }) => kind === 'send').map(({ sequence, message }) => [sequence, message]))
    : undefined;
  try {
    const { news, goals, ...film } = filmOf(
      { ...run, endMs, violation, vocabulary, importantUs, messageIds },
      picture,
      phrases,
    );
    return {
      ...result,
      film,
      ...(run.isPlayed ? { story: { news, goals } } : {}),
      phrases: phrases.entries(),
    };
  } catch (error) {
    // A bug in a painter must not cost the user the report.
    if (run.isPlayed) throw error;
    return result;
  }
}
