/** The released module `@lockstep/lab-kv/numbers`. */
export * from '../../suite/shared/choices.ts';
export * from '../../suite/shared/limits.ts';
