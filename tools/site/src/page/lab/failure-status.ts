/* When a known failure is replaced, and when it counts as fixed. */
import type { Outcome } from '../../formats.ts';

/** After this many new seeds, the page stops doubting the pass of a known failure. */
const SETTLING_SEEDS = 100;
/** A rarer failure needs this many times the seeds that it took to find. An unfixed bug then slips by once in 21. */
const SETTLING_FACTOR = 20;

/** A seed with which a test has failed, although others passed. */
export interface KnownFailure {
  readonly seed: string;
  readonly headline: string;
  readonly isUnsafe: boolean;
  /** How many new seeds had passed when it was found. */
  readonly foundAfter?: number;
  /** The seed's latest result. It's `settled` once new seeds have been tried after the pass. */
  readonly status: 'fail' | 'pass' | 'settled';
}

/** Returns how many new seeds must pass before a known failure counts as fixed. */
export function seedsToSettle({ foundAfter = 0 }: KnownFailure): number {
  return Math.max(SETTLING_SEEDS, SETTLING_FACTOR * foundAfter);
}

/** A test keeps one known failure. While that still fails, only a worse one replaces it. */
export function afterOutcome(
  known: KnownFailure | undefined,
  seed: string,
  { verdict, headline = '' }: Outcome,
  passes: number,
): KnownFailure | undefined {
  if (verdict.status === 'pass')
    return known?.seed === seed && known.status === 'fail' ? { ...known, status: 'pass' } : known;
  const isUnsafe = verdict.kind === 'safety';
  const stays = known?.status === 'fail' && known.seed !== seed && (known.isUnsafe || !isUnsafe);
  const foundAfter = Math.max(passes, known?.foundAfter ?? 0);
  return stays || verdict.notImplemented === true
    ? known
    : { seed, headline, isUnsafe, foundAfter, status: 'fail' };
}
