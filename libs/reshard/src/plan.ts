import { OutcomeUnknown } from '@lockstep/api';
import type { ShardConfiguration, VersionedClerk } from '@lockstep/api';

/** Everything that controllers remember. It's one value, so one conditional write changes both fields. */
export interface Plan {
  /** The configuration that clerks use. */
  readonly current: ShardConfiguration;
  /** The change that has begun, if any. Once it's stored, it can't be replaced or cancelled, only finished. */
  readonly next?: ShardConfiguration;
}

const KEY = 'plan';

/** Keeps the {@link Plan} under one key of the versioned store. */
export class PlanStore {
  readonly #store: VersionedClerk;

  constructor(store: VersionedClerk) {
    this.#store = store;
  }

  /** Stores the first configuration. It never overwrites a plan. */
  async initialize(first: ShardConfiguration): Promise<void> {
    for (;;) {
      const { value, version } = await this.#store.get(KEY);
      if (value !== '') return;
      if (await this.#replace({ current: first }, version)) return;
    }
  }

  async read(): Promise<Plan> {
    const { value } = await this.#store.get(KEY);
    return parse(value);
  }

  /**
   * Changes the plan atomically, and returns the result. `change` returns `undefined` to leave the plan as it is.
   * After a write that failed, or whose outcome is unknown, `change` runs again on the latest plan.
   */
  async update(change: (plan: Plan) => Plan | undefined): Promise<Plan> {
    for (;;) {
      const { value, version } = await this.#store.get(KEY);
      const plan = parse(value);
      const changed = change(plan);
      if (changed === undefined) return plan;
      if (await this.#replace(changed, version)) return changed;
    }
  }

  /** Returns true only if the plan was definitely replaced. */
  async #replace(plan: Plan, version: number): Promise<boolean> {
    try {
      return (await this.#store.putIf(KEY, JSON.stringify(plan), version)) !== undefined;
    } catch (error) {
      if (error instanceof OutcomeUnknown) return false;
      throw error;
    }
  }
}

function parse(value: string): Plan {
  if (value === '') throw new Error('there is no configuration yet; call initialize on a controller first');
  return JSON.parse(value) as Plan;
}
