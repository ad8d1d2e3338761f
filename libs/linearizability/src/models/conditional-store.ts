import type { VersionedInput } from './operations.ts';
import { store } from './store.ts';
import { versionedKv } from './versioned.ts';

/**
 * {@link store}, for histories that have only gets and conditional writes. It explains failures in the same way, but
 * stays fast if many outcomes are unknown.
 */
export const conditionalStore: typeof store = {
  ...store,
  decide: (operations, steps) =>
    versionedKv.decide?.(
      operations.map(({ input, output, ...rest }) => ({
        ...rest,
        input: (input.op === 'get' ? input : { ...input, op: 'put' }) as VersionedInput,
        ...(output === undefined ? {} : { output: typeof output === 'number' || output }),
      })),
      steps,
    ),
};
