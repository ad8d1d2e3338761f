import type { ShardConfiguration } from '@lockstep/api';
import type { StateMachine } from '@lockstep/rsm';
import { Sessions } from '../sessions.ts';
import type { StoredSessions } from '../sessions.ts';
import { changed, NO_CONFIGURATION } from './configurations.ts';
import type { ChangeInSession, ChangeResult } from './messages.ts';

/** The state machine's state as plain data. */
interface Saved {
  readonly configurations: readonly ShardConfiguration[];
  readonly sessions: StoredSessions<number>;
}

/**
 * The history of all configurations. Configurations are immutable, and one server's history is always a prefix of
 * another's. So all servers that have a configuration return the same one.
 */
export class ControllerMachine implements StateMachine<ChangeInSession, ChangeResult> {
  #configurations: ShardConfiguration[] = [NO_CONFIGURATION];
  readonly #sessions = new Sessions<number>();

  apply({ administrator, sequence, settledBelow, change }: ChangeInSession): ChangeResult {
    this.#sessions.touch(administrator, settledBelow);
    const known = this.look(administrator, sequence);
    if (known !== undefined) return known;
    const next = changed(this.latest, change);
    this.#configurations.push(next);
    this.#sessions.record(administrator, sequence, next.number);
    return { kind: 'changed', number: next.number };
  }

  /** Returns the outcome of a change, or `undefined` if it hasn't been applied yet. */
  look(administrator: string, sequence: number): ChangeResult | undefined {
    const known = this.#sessions.look(administrator, sequence);
    if (known.kind === 'new') return undefined;
    return known.kind === 'settled' ? known : { kind: 'changed', number: known.result };
  }

  get latest(): ShardConfiguration {
    return this.#configurations.at(-1) ?? NO_CONFIGURATION;
  }

  /** Returns the configuration with this number, if it exists yet. */
  at(number: number): ShardConfiguration | undefined {
    return this.#configurations[number];
  }

  /** Returns up to `max` configurations that follow number `after`. */
  following(after: number, max: number): readonly ShardConfiguration[] {
    return this.#configurations.slice(after + 1, after + 1 + max);
  }

  snapshot(): Saved {
    return { configurations: this.#configurations, sessions: this.#sessions.save() };
  }

  restore(data: unknown): void {
    const { configurations, sessions } = data as Saved;
    this.#configurations = [...configurations];
    this.#sessions.restore(sessions);
  }
}
