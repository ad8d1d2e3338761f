import type { KvClerk, KvEntry } from '@lockstep/api';
import type { StoreInput, StoreOutput } from '@lockstep/linearizability';
import type { Sentence } from '@lockstep/sentences';
import { Recorder, TRACE } from '@lockstep/test-harness/services';
import type { BootContext } from '@lockstep/test-harness/suite';
import { endRun, NOT_IMPLEMENTED } from '../../run/judging.ts';
import { INPUT, type Packet } from '../../run/protocol.ts';
import type { GoServer } from '../../run/server.ts';
import { broken } from '../../run/words.ts';
import { programOn } from './machines.ts';
import { watchErrors } from './remarks.ts';
import type { StoreRun } from './run.ts';

/** The result of a Put that may or may not have taken effect. */
export const MAYBE = 'ErrMaybe';

/** What a clerk's method returned. Up to 2024, the error is always `OK`. */
export interface Result {
  readonly Value: string;
  readonly Version: number;
  readonly Err: string;
}

/** A result as the judges see it. Up to 2024, its versions mean nothing. */
export type Outcome = StoreOutput | typeof MAYBE;

/** No key reaches this version. */
const NEVER = 1_000_000;
/** Solutions take a clerk's id from the time of day, so no two clerks are made at the same moment. */
export const APART_MS = 0.01;
/** The clerk's method for each operation. */
export const METHODS = { get: 'Get', put: 'Put', 'put-if': 'Put', append: 'Append' };

/**
 * The Go clerks on one boot of a client machine. It turns the operations of the lab's tests into those that the
 * solution's year has, and shows the judges only the latter.
 */
export class Clerks {
  readonly #context: BootContext;
  readonly #run: StoreRun;
  readonly #go: GoServer;
  readonly #recorder: Recorder<StoreInput, Outcome>;
  readonly #waiting = new Map<number, (result: Result) => void>();
  readonly #since = new Map<number, number>();
  #calls = 0;

  constructor(context: BootContext, run: StoreRun) {
    this.#context = context;
    this.#run = run;
    run.pendingSince.set(context.host.id, this.#since);
    const name = `${context.host.id}.${context.boot}`;
    const shown = (input: StoreInput, outcome?: Outcome): string | Sentence =>
      describe(input, outcome, run.year.hasVersions);
    this.#recorder = new Recorder(name, (seen) => context.observe(seen), shown, context.show);
    this.#go = programOn(context, run, {
      output: (output) => void (output.kind === 'result' && this.#waiting.get(output.clerk)?.(output.result)),
      onRpc: () => this.#calls++,
    });
    this.#go.boot(false);
  }

  /** Returns a clerk of the lab's. A Go clerk has one call at a time, so each concurrent call gets its own. */
  make(): KvClerk {
    const idle: number[] = [];
    const withOne = async <T>(use: (clerk: number) => Promise<T>): Promise<T> => {
      const clerk = idle.pop() ?? (await this.#another());
      const result = await use(clerk);
      idle.push(clerk);
      return result;
    };
    return {
      get: (key) => withOne((clerk) => this.#get(clerk, key)),
      put: (key, value) => withOne((clerk) => this.#write(clerk, 'put', key, value)),
      append: (key, value) => withOne((clerk) => this.#write(clerk, 'append', key, value)),
      putIf: (key, value, version) => withOne((clerk) => this.#putIf(clerk, key, value, version)),
    };
  }

  async #another(): Promise<number> {
    const run = this.#run;
    const { clock } = this.#context.host;
    const number = run.clerks++;
    run.latestClerkMs = Math.max(clock.now(), run.latestClerkMs + APART_MS);
    await clock.sleep(run.latestClerkMs - clock.now());
    return number;
  }

  #versionOf(key: string): number {
    return this.#run.versions.get(key) ?? 0;
  }

  #saw(key: string, version: number): number {
    this.#run.versions.set(key, Math.max(version, this.#versionOf(key)));
    return version;
  }

  async #get(clerk: number, key: string): Promise<KvEntry> {
    const { value, version } = (await this.#call(clerk, { op: 'get', key })) as KvEntry;
    return { value, version: this.#run.year.hasVersions ? this.#saw(key, version) : this.#versionOf(key) };
  }

  /** From 2025, a write is a Put of the latest known version. If it's rejected twice, we leave it at that. */
  async #write(clerk: number, op: 'put' | 'append', key: string, value: string): Promise<number> {
    if (!this.#run.year.hasVersions) {
      await this.#call(clerk, { op, key, value });
      return this.#saw(key, this.#versionOf(key) + 1);
    }
    if ((await this.#put(clerk, key, value, this.#versionOf(key))) === false) {
      const { version } = await this.#get(clerk, key);
      await this.#put(clerk, key, value, version);
    }
    return Math.max(1, this.#versionOf(key));
  }

  async #putIf(clerk: number, key: string, value: string, version: number): Promise<number | undefined> {
    const latest = this.#versionOf(key);
    if (!this.#run.year.hasVersions)
      return version === latest ? this.#write(clerk, 'put', key, value) : void (await this.#get(clerk, key));
    // A delayed Put of a future version could take effect after its retry was rejected. MIT's tests send none.
    const outcome = await this.#put(clerk, key, value, version > latest ? NEVER : version);
    return typeof outcome === 'number' ? outcome : undefined;
  }

  async #put(clerk: number, key: string, value: string, version: number): Promise<Outcome> {
    const input = { op: 'put-if', key, value, version } as const;
    const outcome = await this.#call(clerk, input);
    if (typeof outcome === 'number') this.#saw(key, outcome);
    if (this.#run.checksLeader === true) await this.#checkLeader(clerk);
    if (outcome !== MAYBE || version === NEVER) return outcome;
    // ErrMaybe stands for ErrVersion in the reply to a retry, so the key must have moved on.
    const { version: found } = await this.#get(clerk, key);
    const values = { node: this.#context.host.id, operation: describeCall(input), found };
    if (found <= version) void endRun(this.#run, this.#context, broken('contract/ErrMaybe', values));
    return outcome;
  }

  /** MIT's tester uses the result as an index, but any server will do. */
  async #checkLeader(clerk: number): Promise<void> {
    this.#run.checksLeader = false;
    const { Err, Version: leader } = await this.#send(clerk, INPUT.operation(clerk, 'Leader', '', '', 0));
    if (Err === 'OK' && !(leader in this.#context.servers))
      await endRun(this.#run, this.#context, broken('contract/Leader', { leader }));
  }

  #send(clerk: number, operation: Packet): Promise<Result> {
    return new Promise((resolve) => {
      this.#waiting.set(clerk, resolve);
      this.#go.send(operation);
    });
  }

  #call(clerk: number, input: StoreInput): Promise<Outcome> {
    const { host, boot } = this.#context;
    return this.#recorder.record(`${host.id}.${boot}.${clerk + 1}`, input, async () => {
      const remark = watchErrors(this.#run, input, () => this.#calls);
      this.#since.set(clerk, host.clock.now());
      const value = input.op === 'get' ? '' : input.value;
      const version = input.op === 'put-if' ? input.version : 0;
      const result = await this.#send(
        clerk,
        INPUT.operation(clerk, METHODS[input.op], input.key, value, version),
      );
      this.#since.delete(clerk);
      this.#run.answers++;
      this.#run.latestAnswerMs = host.clock.now();
      remark(result);
      return checkResult(this.#context, this.#run, input, result, this.#calls > 0);
    });
  }
}

/** Returns the outcome of a clerk's method, or ends the run if it's an error or the skeleton's result. */
export function checkResult(
  context: BootContext,
  run: StoreRun,
  input: StoreInput,
  result: Result,
  hasCalled: boolean,
): Outcome | Promise<never> {
  const outcome = outcomeOf(input, result);
  if (input.op === 'put-if' && input.version !== NEVER) run.puts.push({ ...input, error: result.Err });
  if (outcome !== undefined && hasCalled) return outcome;
  const values = { node: context.host.id, operation: describeCall(input) };
  if (!hasCalled) return endRun(run, context, broken('not implemented/clerk', values, NOT_IMPLEMENTED));
  return endRun(run, context, broken('contract/error', { ...values, error: quoted(result.Err) }));
}

/** Returns `undefined` for an error that the method must not return. */
export function outcomeOf(input: StoreInput, { Value, Version, Err }: Result): Outcome | undefined {
  if (input.op === 'get') {
    if (Err === 'ErrNoKey') return { value: '', version: 0 };
    return Err === 'OK' ? { value: Value, version: Version } : undefined;
  }
  if (Err === 'OK') return input.op === 'put-if' ? input.version + 1 : 1;
  if (Err === 'ErrVersion' || Err === 'ErrNoKey') return false;
  return Err === MAYBE ? MAYBE : undefined;
}

/** Shows the end of a long value, where the latest append is. */
export function quoted(text: string): string {
  return JSON.stringify(text.length <= 40 ? text : `…${text.slice(-38)}`);
}

/** Formats an operation as a call in Go. */
export function describeCall(input: StoreInput): string {
  const value = input.op === 'get' ? [] : [quoted(input.value)];
  const version = input.op === 'put-if' ? [input.version] : [];
  return `${METHODS[input.op]}(${[quoted(input.key), ...value, ...version].join(', ')})`;
}

/** Formats an operation, with its outcome if it has one. */
export function describe(
  input: StoreInput,
  outcome: Outcome | undefined,
  hasVersions: boolean,
): string | Sentence {
  const operation = describeCall(input);
  if (outcome === undefined) return operation;
  if (typeof outcome === 'object') {
    const answer = quoted(outcome.value) + (hasVersions ? `, ${outcome.version}` : '');
    return TRACE.say('gives', { operation, answer });
  }
  const answer = outcome === false ? 'ErrVersion' : outcome === MAYBE ? MAYBE : 'OK';
  return TRACE.say('gives', { operation, answer });
}
