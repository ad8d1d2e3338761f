import { OutcomeUnknown, SHARDS } from '@lockstep/api';
import type { Host, ReshardController, ReshardImplementation, VersionedClerk } from '@lockstep/api';
import type { StoreInput } from '@lockstep/linearizability';
import type { Sentence } from '@lockstep/sentences';
import { readEntry, readVersion, Recorder, refused, TRACE } from '@lockstep/test-harness/services';
import { ViolationError, type BootContext } from '@lockstep/test-harness/suite';
import { CallStepper } from './call-stepper.ts';
import type { Config } from './config.ts';
import { describeRequest, type Caller, type ClientDriver, type Outcome, type Request } from './driver.ts';
import { intercepted } from './intercept.ts';
import { NOTATION, quoted } from './notation.ts';
import { STORE_SCOPE } from './scopes.ts';
import type { ReshardObservation } from './seen.ts';
import { storeClient } from './store.ts';
import { broken, say } from './words.ts';

/** One boot of a machine with clerks or controllers in TypeScript. */
export class Client implements ClientDriver {
  readonly stepper = new CallStepper();
  groupCalls = 0;
  readonly #context: BootContext<ReshardObservation>;
  readonly #implementation: ReshardImplementation;
  readonly #host: Host;
  readonly #recorder: Recorder<StoreInput, Outcome>;
  readonly #clerks = new Map<number, VersionedClerk>();
  readonly #controllers = new Map<number, ReshardController>();

  constructor(context: BootContext<ReshardObservation>, implementation: ReshardImplementation) {
    this.#context = context;
    this.#implementation = implementation;
    this.#host = intercepted(context.host.scope(STORE_SCOPE), (call, send) => {
      this.groupCalls++;
      // The caller may change its argument while the call is delayed.
      const args = context.copy(call.args, `the argument of ${call.method}()`);
      return new Promise((resolve) => this.stepper.pass({ ...call, args }, () => resolve(send(args))));
    });
    const name = `${context.host.id}.${context.boot}`;
    this.#recorder = new Recorder(name, (seen) => context.observe(seen), describe, context.show);
  }

  operate({ node, number }: Caller, input: StoreInput): Promise<Outcome> {
    return this.#recorder.record(`${node}.${number}`, input, async () => {
      const clerk = this.#clerks.getOrInsertComputed(number, () => this.#make('clerk'));
      if (input.op === 'put-if') return this.#putIf(clerk, input);
      checkMethod(clerk, 'clerk', 'get');
      return readEntry(await clerk.get(input.key), 'get');
    });
  }

  async control({ number }: Caller, request: Request): Promise<Config | null> {
    const context = this.#context;
    const { method } = request;
    const operation = describeRequest(request, NOTATION);
    context.observe({ kind: 'asked', text: TRACE.say('calls', { operation }), request });
    const controller = this.#controllers.getOrInsertComputed(number, () => this.#make('controller'));
    checkMethod(controller, 'controller', method);
    if (method === 'query') {
      const config = readConfig(context.copy(await controller.query(), 'the configuration'));
      const text = TRACE.say('gives', { operation, answer: NOTATION.config(config) });
      context.observe({ kind: 'told', text, config });
      return config;
    }
    if ('config' in request)
      await controller[request.method](context.copy(request.config, 'the configuration'));
    else await controller.recover();
    context.observe({ kind: 'told', text: say('returns', { method }) });
    return null;
  }

  async #putIf(clerk: VersionedClerk, input: StoreInput & { op: 'put-if' }): Promise<Outcome> {
    checkMethod(clerk, 'clerk', 'putIf');
    const callsBefore = this.groupCalls;
    try {
      const version: unknown = await clerk.putIf(input.key, input.value, input.version);
      return version === undefined ? false : readVersion(version, 'putIf');
    } catch (error) {
      if (!(error instanceof OutcomeUnknown)) throw error;
      if (this.groupCalls > callsBefore + 1) return 'OutcomeUnknown';
      const values = { node: this.#host.id, operation: NOTATION.operation(input) };
      throw new ViolationError(broken('contract/no retry', values));
    }
  }

  #make<Kind extends 'clerk' | 'controller'>(kind: Kind): ReturnType<ReshardImplementation[Kind]> {
    const store = storeClient(this.#context, this.stepper);
    return this.#implementation[kind](this.#host, { store }) as ReturnType<ReshardImplementation[Kind]>;
  }
}

function describe(input: StoreInput, outcome?: Outcome): string | Sentence {
  const operation = NOTATION.operation(input);
  if (outcome === undefined) return operation;
  if (typeof outcome === 'object')
    return TRACE.say('gives', { operation, answer: `${quoted(outcome.value)}, ${outcome.version}` });
  return TRACE.say('gives', { operation, answer: outcome === false ? 'undefined' : String(outcome) });
}

function checkMethod(made: unknown, factory: string, method: string): void {
  const members = (made ?? {}) as Record<string, unknown>;
  if (typeof members[method] !== 'function') throw refused(say('contract/no method', { factory, method }));
}

/** Validates the result of a query, and drops any fields that the solution has added. */
function readConfig(given: unknown): Config {
  const { number, shards, groups } = (given ?? {}) as Partial<Config>;
  const hasOwners = Array.isArray(shards) && shards.length === SHARDS && shards.every(Number.isSafeInteger);
  const hasGroups =
    typeof groups === 'object' && groups !== null && Object.values(groups).every(Array.isArray);
  if (typeof number === 'number' && hasOwners && hasGroups) return { number, shards, groups };
  throw refused(say('contract/configuration', { shards: SHARDS }));
}
