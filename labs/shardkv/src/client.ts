import type { Host, NodeId, ShardKvImplementation } from '@lockstep/api';
import { transactions } from '@lockstep/linearizability';
import type { TransactionsInput, TransactionsOutput } from '@lockstep/linearizability';
import type { BootContext } from '@lockstep/test-harness/suite';
import { ClientMachine, Recorder } from '@lockstep/test-harness/services';
import type { Called, Returned } from '@lockstep/test-harness/services';
import { RecordedAdministrator } from './recorded-administrator.ts';
import { RecordedShardClerk } from './recorded-shard-clerk.ts';
import { STORE_SCOPE } from './scopes.ts';
import type { ShardSeen } from './seen.ts';
import { effectOn, keysOf, type Answer } from './released/unanswered.ts';

/** One boot of a client or administrator machine. It records every operation. */
export class Client extends ClientMachine {
  readonly #context: BootContext<ShardSeen>;
  readonly #implementation: ShardKvImplementation;
  readonly #controllers: readonly NodeId[];
  readonly #scope: Host;
  readonly #recorder: Recorder<TransactionsInput, TransactionsOutput>;
  #made = 0;
  /** Every call and return. Only teachers' suites search them. */
  readonly #history: {
    readonly seen: Called<TransactionsInput> | Returned<TransactionsOutput>;
    readonly atMs: number;
  }[] = [];

  /** @param controllers the controller servers that this machine uses by default. */
  constructor(
    context: BootContext<ShardSeen>,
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
      (seen) => {
        this.#history.push({ seen, atMs: this.now });
        context.observe(seen);
      },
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

  /** Creates another clerk on this machine. */
  makeClerk(controllers: readonly NodeId[] = this.#controllers): RecordedShardClerk {
    const name = this.#name();
    const clerk = this.#implementation.clerk(this.#scope, [...controllers]);
    return new RecordedShardClerk(clerk, (input, ask) => this.#recorder.record(name, input, ask));
  }

  /** Creates another administrator on this machine. */
  makeAdministrator(controllers: readonly NodeId[] = this.#controllers): RecordedAdministrator {
    const administrator = this.#implementation.administrator(this.#scope, [...controllers]);
    const observe = (seen: ShardSeen): void => this.#context.observe(seen);
    return new RecordedAdministrator(administrator, this.#name(), controllers[0] ?? '', observe);
  }

  /** Returns this machine's last completed operation for each kind of effect on a key, oldest first. */
  lastReturned(key: string): Answer[] {
    const inputs = new Map<string, TransactionsInput>();
    let answers: Answer[] = [];
    for (const { seen, atMs } of this.#history) {
      if (seen.kind === 'called') {
        if (keysOf(seen.input).includes(key)) inputs.set(seen.id, seen.input);
        continue;
      }
      const input = inputs.get(seen.id);
      if (input === undefined) continue;
      const answer = {
        node: this.#scope.id,
        atMs,
        text: seen.text ?? '',
        ...effectOn(key, input, seen.output),
      };
      answers = [...answers.filter(({ effect }) => effect !== answer.effect), answer];
    }
    return answers;
  }

  #name(): string {
    return `${this.#scope.id}.${this.#context.boot}.${++this.#made}`;
  }
}
