/* When a known failure is replaced, and when it counts as fixed. */
import { isUnsafe } from '@lockstep/runs/points/ceiling';
import { runsToLookFixed } from '@lockstep/runs/seeds/fix-evidence';
import type { Outcome } from '../../formats.ts';

/** The page doubts the pass of a known failure for at least this many new seeds. */
const SETTLING_SEEDS = 100;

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
  return Math.max(SETTLING_SEEDS, runsToLookFixed(foundAfter + 1));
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
  const stays = known?.status === 'fail' && known.seed !== seed && (known.isUnsafe || !isUnsafe(verdict));
  const foundAfter = Math.max(passes, known?.foundAfter ?? 0);
  return stays || verdict.notImplemented === true
    ? known
    : { seed, headline, isUnsafe: isUnsafe(verdict), foundAfter, status: 'fail' };
}
