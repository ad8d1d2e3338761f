import { withPhrase } from '@lockstep/simulator/trace';
import type { ChildExit } from '../process/child-process.ts';
import { OVERFLOW, STACK_PROPERTY } from '@lockstep/simulator/world';
import type { Row } from '../protocol/job.ts';
import { STACK_MB } from '../process/sandbox-layers.ts';
import { diedOfStack } from '../process/stack-end.ts';
import type { RunFailure } from './failed-row.ts';
import { broken } from './words.ts';

/** Reports whether a lost run can be repeated in a new child to recover the events before its failure. */
export function canBeRetraced({ verdict, traceHash, notRun }: Row): boolean {
  if (verdict.status !== 'fail' || traceHash !== '' || notRun === true) return false;
  return verdict.kind === 'hang' || verdict.property === STACK_PROPERTY;
}

/** Works out why a child died, based on how it exited. */
export function describeExit(end: ChildExit, heapMb: number): RunFailure {
  const { killed, signal, exitCode, errorText } = end;
  if (killed === 'silence' || killed === 'wall-time') {
    return broken('yields control/silent', {}, { kind: 'hang' });
  }
  const crash = { kind: 'crash' } as const;
  if (killed === 'flood') return broken('bounded output/flood', {}, crash);
  if (signal === 'SIGKILL') return broken('bounded memory/killed', {}, crash);
  if (diedOfStack(end)) return broken('bounded stack/hidden', { limit: STACK_MB }, crash);
  if (/out of memory|Allocation failed|Cannot allocate|bad_alloc/i.test(errorText))
    return broken('bounded memory/full', { limit: heapMb }, crash);
  const words = firstErrorLine(errorText);
  return signal === null
    ? broken('no crash/exit', { status: exitCode ?? 'unknown', words }, crash)
    : broken('no crash/signal', { signal, words }, crash);
}

/**
 * Describes a stack overflow, from a rerun in which it was thrown as an error. Returns `undefined` if the code caught
 * the error, or if something else went wrong first.
 */
export function describeOverflow({ verdict, trace = [], phrases = [] }: Row): RunFailure | undefined {
  const thrown = trace.find(({ kind, text }) => kind === 'threw' && text.includes(OVERFLOW));
  if (thrown !== undefined) {
    const { text, node, atUs, sequence } = thrown;
    return {
      ...broken('bounded stack/thrown', { error: withPhrase(text, thrown.phrase) }, { kind: 'crash' }),
      ...(node === undefined ? {} : { node }),
      atMs: atUs / 1000,
      trace: trace.filter((event) => event.sequence <= sequence),
      phrases,
    };
  }
  if (verdict.status !== 'fail' || !verdict.message.includes(OVERFLOW)) return undefined;
  const { message, phrase, node, atMs, stack } = verdict;
  return {
    ...broken('bounded stack/thrown', { error: withPhrase(message, phrase) }, { kind: 'crash' }),
    ...(node === undefined ? {} : { node }),
    atMs,
    ...(stack === undefined ? {} : { stack }),
    trace: trace.filter(({ kind }) => kind !== 'violation'),
    phrases,
  };
}

function firstErrorLine(errorText: string): string {
  const line = errorText.split('\n').find((candidate) => candidate.trim() !== '');
  return line === undefined
    ? ''
    : `: ${line
        .replace(/[^\x20-\x7e]/g, ' ')
        .trim()
        .slice(0, 200)}`;
}
