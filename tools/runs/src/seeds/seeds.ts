import { createHash, createHmac } from 'node:crypto';

/** The minimum length of a course secret. A shorter one could be guessed. */
export const MIN_SECRET_LENGTH = 16;

/** 64 bits in hex. */
const SEED_DIGITS = 16;

/**
 * The grader's seeds when there is no secret. They differ from the seeds that students run locally. They are fixed,
 * so a regrade gives the same scores.
 */
export function graderSeed(index: number): string {
  const digest = createHash('sha256').update(JSON.stringify(['lockstep grader seed', index]));
  return digest.digest('hex').slice(0, SEED_DIGITS);
}

/** Derives a seed from the course secret with HMAC-SHA-256. Knowing one seed reveals nothing about any other. */
export function secretSeed(secret: string, test: string, index: number): string {
  const code = createHmac('sha256', secret).update(JSON.stringify(['lockstep hidden seed', test, index]));
  return code.digest('hex').slice(0, SEED_DIGITS);
}

/** The index of a seed that replaces this one. It's beyond all others, and doesn't depend on the number of seeds. */
export function spareIndex(seed: string, attempt: number): number {
  return 1e9 + createHash('sha256').update(`${seed} ${attempt}`).digest().readUInt32BE();
}

/** A short fingerprint that tells two secrets apart. It reveals neither the secret nor its seeds. */
export function secretCheck(secret: string): string {
  return createHmac('sha256', secret)
    .update(JSON.stringify(['lockstep secret check']))
    .digest('hex')
    .slice(0, 8);
}

/** The seeds that `lockstep test` draws: `1`, `2`, … */
export function localSeed(index: number): string {
  return String(index + 1);
}
