import type { Host, NodeId, ShardKvImplementation } from '@lockstep/api';
import { transactions } from '@lockstep/linearizability';
import type { TransactionsInput, TransactionsOutput } from '@lockstep/linearizability';
import type { Sentence } from '@lockstep/sentences';
import type { BootContext } from '@lockstep/test-harness/suite';
import { ClientMachine, Recorder } from '@lockstep/test-harness/services';
import { describe, RecordedAdministrator } from './recorded-administrator.ts';
import { RecordedShardClerk } from './recorded-shard-clerk.ts';
import { STORE_SCOPE } from './scopes.ts';
import type { AdminRequest, ControllerCalled, ShardObservation, ControllerReturned } from './seen.ts';

/** One boot of a client or administrator machine. It records every operation. */
export class Client extends ClientMachine {
  readonly #context: BootContext<ShardObservation>;
  readonly #implementation: ShardKvImplementation;
  readonly #controllers: readonly NodeId[];
  readonly #scope: Host;
  readonly #recorder: Recorder<TransactionsInput, TransactionsOutput>;
  /** The administrators' pending operations, by id. */
  readonly #administrations = new Map<string, AdminRequest>();
  #made = 0;

  /** @param controllers the controller servers that this machine uses by default. */
  constructor(
    context: BootContext<ShardObservation>,
    implementation: ShardKvImplementation,
    controllers: readonly NodeId[],
  ) {
    super(context.host.clock);
    this.#context = context;
    this.#implementation = implementation;
    this.#controllers = controllers;
    this.#scope = context.host.scope(STORE_SCOPE);
    this.#recorder = new Recorder(
      `${context.host.id}.${context.boot}`,
      (seen) => context.observe(seen),
      (input, output) => transactions.describe?.(input, output) ?? input.op,
      context.show,
    );
  }

  /** The number of operations that have returned. */
  get returned(): number {
    return this.#recorder.returned;
  }

  /** The operations that are still pending. */
  get open(): readonly TransactionsInput[] {
    return [...this.#recorder.open.values()];
  }

  /** Describes a pending operation of a clerk or an administrator, if there is one. */
  get awaited(): string | Sentence | undefined {
    const [request] = this.#administrations.values();
    return request === undefined ? this.#recorder.awaited : describe(request);
  }

  /** Creates another clerk on this machine. */
  makeClerk(controllers: readonly NodeId[] = this.#controllers): RecordedShardClerk {
    const name = this.#name();
    const clerk = this.#implementation.clerk(this.#scope, [...controllers]);
    return new RecordedShardClerk(clerk, (input, ask) => this.#recorder.record(name, input, ask));
  }

  /** Creates another administrator on this machine. */
  makeAdministrator(controllers: readonly NodeId[] = this.#controllers): RecordedAdministrator {
    const administrator = this.#implementation.administrator(this.#scope, [...controllers]);
    const observe = (seen: ControllerCalled | ControllerReturned): void => {
      if (seen.kind === 'asked') this.#administrations.set(seen.id, seen.input);
      else this.#administrations.delete(seen.id);
      this.#context.observe(seen);
    };
    return new RecordedAdministrator(administrator, this.#name(), controllers[0] ?? '', observe);
  }

  #name(): string {
    return `${this.#scope.id}.${this.#context.boot}.${++this.#made}`;
  }
}
