import type { StoreInput } from '@lockstep/linearizability';
import { Recorder, TRACE } from '@lockstep/test-harness/services';
import type { BootContext } from '@lockstep/test-harness/suite';
import { endRun, NOT_IMPLEMENTED } from '../../run/judging.ts';
import type { GoServer } from '../../run/server.ts';
import { GO } from '../../run/words.ts';
import { checkResult, describe, METHODS, type Outcome, type Result } from '../kv/clerks.ts';
import { programOn } from '../kv/machines.ts';
import { watchErrors } from '../kv/remarks.ts';
import { showConfig, type Config } from './config.ts';
import { CallStepper } from './call-stepper.ts';
import { CONFIGURATIONS, groupOf, namesOf } from './names.ts';
import type { ShardRun } from './run.ts';
import { say } from './words.ts';

/** A call of a controller or its clerk. See `Request` in guest/shards. */
export type Request =
  | { readonly Method: 'Join'; readonly Groups: Config['Groups'] }
  | { readonly Method: 'Leave'; readonly Gids: readonly number[] }
  | { readonly Method: 'Move'; readonly Shard: number; readonly Gid: number }
  | { readonly Method: 'Query'; readonly Num?: number }
  | { readonly Method: 'InitConfig' | 'ChangeConfigTo'; readonly Config: Config; readonly IsTimed?: true }
  | { readonly Method: 'InitController' };

/** One of the solution's clerks or controllers. */
export interface Caller {
  readonly node: string;
  readonly number: number;
  /** The group that it gets configurations from. */
  readonly source: number;
}

/** One boot of a machine with clerks or controllers. */
export class Client {
  readonly stepper = new CallStepper();
  /** For each group that has replied: true if all fields of all its replies were zero, as in the skeleton. */
  readonly isBlank = new Map<number | undefined, boolean>();
  /** How many RPCs the solution has addressed to groups. */
  groupCalls = 0;
  readonly #context: BootContext;
  readonly #run: ShardRun;
  readonly #recorder: Recorder<StoreInput, Outcome>;
  #go: GoServer | undefined;
  #calls = 0;

  constructor(context: BootContext, run: ShardRun) {
    this.#context = context;
    this.#run = run;
    this.#recorder = new Recorder(
      `${context.host.id}.${context.boot}`,
      (seen) => context.observe(seen),
      (input, outcome) => describe(input, outcome, run.year.hasVersions),
      context.show,
    );
  }

  /** Calls a clerk, and shows the call to the judges. */
  operate(caller: Caller, input: StoreInput): Promise<Outcome> {
    return this.#recorder.record(`${caller.node}.${caller.number}`, input, async () => {
      const remark = watchErrors(this.#run, input, () => this.groupCalls);
      const result = await this.#invoke<Result>('clerk', caller, { ...input, Method: METHODS[input.op] });
      remark(result);
      return checkResult(this.#context, this.#run, input, result, this.#calls > 0);
    });
  }

  /** Asks a clerk of 2026 which server leads group 1. Resolves to null if it has no clerk for that group. */
  async cachedLeader(caller: Caller): Promise<number | null> {
    const { Err, Version } = await this.#invoke<Result>('clerk', caller, { Method: 'GetClerk' });
    return Err === '' ? Version : null;
  }

  /** Calls a controller. Only `Query` has a result. */
  async administer(caller: Caller, request: Request): Promise<Config | null> {
    const operation = describeRequest(request);
    const before = this.#calls;
    const { observe } = this.#context;
    observe({ kind: 'asked', text: TRACE.say('calls', { operation }) });
    const isFirst = !this.#run.methods.has(request.Method);
    this.#run.methods.add(request.Method);
    const found = await this.#invoke<Partial<Config> | null>('controller', caller, request);
    const config = found && { Num: found.Num ?? 0, Shards: found.Shards ?? [], Groups: found.Groups ?? {} };
    // A controller that knows that it has been superseded needs no RPC either.
    const mayBeSilent = config !== null || request.Method === 'InitController' || !isFirst;
    const values = { node: caller.node, operation: request.Method };
    if (this.#calls === before && !mayBeSilent)
      return endRun(this.#run, this.#context, GO.broken('not implemented/clerk', values, NOT_IMPLEMENTED));
    const text = config
      ? TRACE.say('gives', { operation, answer: showConfig(config) })
      : say('returns', { method: request.Method });
    observe({ kind: 'told', text });
    return config;
  }

  #invoke<T>(kind: string, { number, source }: Caller, request: object): Promise<T> {
    this.#go ??= this.#boot();
    return this.#go.invoke(kind, { ...request, Client: number, Controllers: namesOf(source) });
  }

  #boot(): GoServer {
    const go = programOn(this.#context, this.#run, {
      nodeNamed: (name) => this.#run.nodes.get(name),
      intercept: async (to, method, args, send) => {
        this.#calls++;
        if (groupOf(to) !== CONFIGURATIONS) this.groupCalls++;
        const reply = await new Promise((resolve) =>
          this.stepper.pass({ to, method, args }, () => resolve(send())),
        );
        if (this.isBlank.get(groupOf(to)) !== false) this.isBlank.set(groupOf(to), isZero(reply));
        return reply;
      },
    });
    go.boot(false);
    return go;
  }
}

function isZero(value: unknown): boolean {
  return typeof value === 'object' && value !== null ? Object.values(value).every(isZero) : !value;
}

/** Formats a request as a call in Go. */
export function describeRequest(request: Request): string {
  const { Method, ...given } = request;
  if ('Config' in request) return `${Method}(${showConfig(request.Config)})`;
  return `${Method}(${('Groups' in request ? Object.keys(request.Groups) : Object.values(given).flat()).join(', ')})`;
}
