import type { Phrase } from '@lockstep/sentences';

/** The labels that reports show instead of a bound's name, for values that are too high or too low. */
export const LABELS = {
  high: [
    'too slow',
    'too many calls',
    'too much traffic',
    'too many disk writes',
    'too much stored data',
    'too much buffered data',
    'too many timers',
    'repeated work',
    'uneven load',
    'wrong count',
    'wrong result',
  ],
  low: ['too little parallelism', 'wrong count'],
} as const;

/** Returns the label of a missed bound, if that bound has its own sentence. */
export function labelOfBound({ id, values }: Pick<Phrase, 'id'> & Partial<Phrase>): string | undefined {
  const parts = id === 'world/bound/missed' ? values?.['parts'] : undefined;
  const [first] = typeof parts === 'object' && !('id' in parts) ? parts : [];
  const own = typeof first === 'object' && 'id' in first ? first.id : '';
  return [...LABELS.high, ...LABELS.low].find((label) => own.includes(`/bound/${label}/`));
}
