import { Budget } from '../limit.ts';
import type { Decision, Model, Operation } from '../model.ts';
import { search } from '../search/search.ts';
import type { StoreInput, StoreOutput, VersionedValue } from '../models/operations.ts';

type StoreOperation = Operation<StoreInput, StoreOutput>;
type StoreModel = Model<VersionedValue, StoreInput, StoreOutput>;

/**
 * Checks a store's history with a heavily pruned search. Responses include versions, so we know in advance which
 * operation created each version and what its value was. So an operation with an unknown outcome can't have created a
 * version if another operation reported creating it, or if a read saw a different value there.
 *
 * The pruning is safe, because every order that it skips would contradict a known response.
 */
export function decideStore(
  store: StoreModel,
  operations: readonly StoreOperation[],
  steps = Infinity,
): Decision | undefined {
  const { made, held } = versionsOf(operations);
  // Two writes report creating the same version, so no order can be valid.
  if (made === undefined) return { linearizable: false, suspects: [] };
  const refined: StoreModel = {
    ...store,
    step(state, input, output) {
      const next = store.step(state, input, output);
      if (next === undefined || next === state) return next;
      if (output === undefined && made.has(next.version)) return undefined;
      const value = held.get(next.version);
      return value === undefined || value === next.value ? next : undefined;
    },
    // If a version's value is known, the version alone identifies the state.
    key: ({ value, version }) => (held.has(version) ? `${version}` : `${version}:${value}`),
  };
  const result = search(refined, operations, new Budget({ steps }));
  if (result.kind === 'unknown') return undefined;
  return result.kind === 'violated' ? { linearizable: false, suspects: [] } : { linearizable: true };
}

/**
 * Collects the versions that writes created and the values that reads saw. `made` is undefined if two writes report
 * the same version.
 */
function versionsOf(operations: readonly StoreOperation[]): {
  made: ReadonlySet<number> | undefined;
  held: ReadonlyMap<number, string>;
} {
  const made = new Set<number>();
  const held = new Map<number, string>();
  let isContradiction = false;
  for (const { ret, output } of operations) {
    if (ret === undefined || output === undefined || output === false) continue;
    if (typeof output === 'number') {
      isContradiction ||= made.has(output);
      made.add(output);
    } else {
      held.set(output.version, output.value);
    }
  }
  return { made: isContradiction ? undefined : made, held };
}
