import { msg } from '@lockstep/sentences';
import type { RunRepeat } from '@lockstep/test-harness/runner';
import { visibleText, withPhrase, wrap } from '@lockstep/test-harness/trace';
import { localize, type Io } from '../../terminal/io.ts';

/** A run is costly once it has taken this much CPU time, in ms. */
const COSTLY_MS = 2000;

/** The most lines or methods that one command names. */
const MAX_SUBJECTS = 3;

/** Returns a function that words what a run repeats. It returns no lines for a cheap run, or for a known subject. */
export function repeatNotes(io: Io): (repeat: RunRepeat) => string[] {
  const named = new Set<string>();
  return ({ test, seed, message, phrase, subject, isAdvice, runCpuMs }) => {
    if ((!isAdvice && runCpuMs < COSTLY_MS) || named.has(subject) || named.size === MAX_SUBJECTS) return [];
    named.add(subject);
    const head = isAdvice ? msg`${test}, seed ${seed}: ` : msg`${test}, seed ${seed}, is taking a while: `;
    const lines = wrap(
      visibleText(localize(io, head) + localize(io, withPhrase(message, phrase))),
      io.columns,
    );
    return lines.map((line) => io.errColors.yellow(line));
  };
}
