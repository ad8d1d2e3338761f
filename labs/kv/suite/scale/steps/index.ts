/** The steps of the scale tests, by topic. `plan.ts` pairs each step with a dimension. */
export * as clerks from './clerks.ts';
export * as counts from './counts.ts';
export * as durations from './durations.ts';
export * as leases from './leases.ts';
export * as locks from './locks.ts';
export * as sizes from './sizes.ts';
