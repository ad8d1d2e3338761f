import { CallStepper } from '@lockstep/lab-reshard/call-stepper';
import type { Config } from '@lockstep/lab-reshard/config';
import { describeRequest } from '@lockstep/lab-reshard/driver';
import type { Caller, ClientDriver, Notation, Request } from '@lockstep/lab-reshard/driver';
import { CONFIGURATIONS, groupOf } from '@lockstep/lab-reshard/names';
import type { StoreInput } from '@lockstep/linearizability';
import { Recorder, TRACE } from '@lockstep/test-harness/services';
import type { BootContext } from '@lockstep/test-harness/suite';
import { endRun, NOT_IMPLEMENTED } from '../../run/judging.ts';
import type { GoServer } from '../../run/server.ts';
import { GO } from '../../run/words.ts';
import { checkResult, describe, describeCall, METHODS, type Outcome, type Result } from '../kv/clerks.ts';
import { programOn } from '../kv/machines.ts';
import { watchErrors } from '../kv/remarks.ts';
import { fromGo, showConfig, toGo, type GoConfig } from './config.ts';
import { namesOf } from './names.ts';
import type { ShardRun } from './run.ts';
import { say } from './words.ts';

/** A call of the controller's clerk up to 2024. See `Request` in guest/shards. */
export type Administration =
  | { readonly Method: 'Join'; readonly Groups: GoConfig['Groups'] }
  | { readonly Method: 'Leave'; readonly Gids: readonly number[] }
  | { readonly Method: 'Move'; readonly Shard: number; readonly Gid: number }
  | { readonly Method: 'Query'; readonly Num: number };

/** A clerk or a controller. Up to 2024, it may get its configurations from another group than the usual one. */
export type GoCaller = Caller & { readonly source?: number };

/** Calls and values as they look in Go. */
export const NOTATION: Notation = {
  methods: {
    initialize: 'InitConfig',
    query: 'Query',
    changeTo: 'ChangeConfigTo',
    recover: 'InitController',
  },
  operation: describeCall,
  config: showConfig,
};

/** One boot of a machine with clerks or controllers. */
export class Client implements ClientDriver {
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

  /** Calls a controller from 2025. */
  control(caller: Caller, request: Request): Promise<Config | null> {
    const given = 'config' in request && {
      Config: toGo(request.config),
      ...(request.isTimed && { IsTimed: true }),
    };
    const call = { Method: NOTATION.methods[request.method], ...given };
    return this.#ask(caller, call, describeRequest(request, NOTATION));
  }

  /** Calls the controller's clerk up to 2024. */
  administer(caller: GoCaller, request: Administration): Promise<Config | null> {
    return this.#ask(caller, request, describeAdministration(request));
  }

  /** Only `Query` has a result. */
  async #ask(
    caller: GoCaller,
    request: { readonly Method: string },
    operation: string,
  ): Promise<Config | null> {
    const before = this.#calls;
    const { observe } = this.#context;
    observe({ kind: 'asked', text: TRACE.say('calls', { operation }) });
    const isFirst = !this.#run.methods.has(request.Method);
    this.#run.methods.add(request.Method);
    const found = await this.#invoke<Partial<GoConfig> | null>('controller', caller, request);
    const config = found && fromGo(found);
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

  #invoke<T>(kind: string, { number, source = CONFIGURATIONS }: GoCaller, request: object): Promise<T> {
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
          this.stepper.pass({ to, method, args, isStoreWrite: method === 'Put' }, () => resolve(send())),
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
export function describeAdministration(request: Administration): string {
  const { Method, ...given } = request;
  return `${Method}(${('Groups' in request ? Object.keys(request.Groups) : Object.values(given).flat()).join(', ')})`;
}
