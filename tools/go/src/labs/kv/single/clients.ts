import type { StoreInput } from '@lockstep/linearizability';
import type { Sentence } from '@lockstep/sentences';
import { Recorder, TRACE } from '@lockstep/test-harness/services';
import type { BootContext, Violation } from '@lockstep/test-harness/suite';
import { endRun, NOT_IMPLEMENTED } from '../../../run/judging.ts';
import type { GoServer } from '../../../run/server.ts';
import { broken as brokenInGo } from '../../../run/words.ts';
import { APART_MS, describeCall, MAYBE, METHODS, outcomeOf, quoted, type Result } from '../clerks.ts';
import { programOn } from '../machines.ts';
import type { Loss, SingleRun } from './run.ts';
import { broken } from './words.ts';

/** An operation with the number of its clerk. */
export type Call = StoreInput & { readonly clerk: number };

/** The name of a clerk in reports. */
export function clerkName(clerk: number): string {
  return `ck${clerk}`;
}

/** Formats an operation as a call in Go. */
export function describe(call: Call): string {
  return `${clerkName(call.clerk)}.${describeCall(call)}`;
}

/** The machine that has all clerks. They may share global variables, as they do in MIT's tests. */
export class Clients {
  readonly context: BootContext;
  readonly run: SingleRun;
  readonly go: GoServer;
  /** The calls of the test that haven't returned, oldest first. */
  readonly waiting = new Set<{ readonly what: string; readonly sinceMs: number }>();
  readonly #recorder: Recorder<Call, Result>;
  readonly #called = new Map<string, Call>();
  #rpcs = 0;

  constructor(context: BootContext, run: SingleRun) {
    this.context = context;
    this.run = run;
    this.#recorder = new Recorder<Call, Result>(
      context.host.id,
      (seen) => {
        if (seen.kind === 'called') this.#called.set(seen.id, seen.input);
        const call = seen.kind === 'returned' && this.#called.get(seen.id);
        // The lab's judges and explainers read `output`.
        context.observe({
          ...seen,
          ...(call && { output: outcomeOf(call, seen.output), call, result: seen.output }),
        });
      },
      (call, result) =>
        result
          ? TRACE.say('gives', { operation: describe(call), answer: this.answer(call, result) })
          : describe(call),
      context.show,
    );
    this.go = programOn(context, run, { onRpc: () => this.#rpcs++ });
    this.go.boot(false);
  }

  sleep(ms: number): Promise<void> {
    return this.context.host.clock.sleep(ms);
  }

  /** Ends the run. */
  fail(violation: Violation): Promise<never> {
    return endRun(this.run, this.context, violation);
  }

  /** Waits for one of the solution's functions. A test has stalled if none of them returns for long. */
  async awaited<T>(what: string, call: Promise<T>): Promise<T> {
    const entry = { what, sinceMs: this.context.host.clock.now() };
    this.waiting.add(entry);
    const result = await call;
    this.waiting.delete(entry);
    this.run.answers++;
    return result;
  }

  /** Makes a clerk, and returns its number. */
  async clerk(): Promise<number> {
    const number = ++this.run.clerks;
    await this.sleep(APART_MS);
    await this.awaited('MakeClerk()', this.go.invoke('MakeClerk', number));
    return number;
  }

  async clerks(count: number): Promise<number[]> {
    const made = [];
    while (made.length < count) made.push(await this.clerk());
    return made;
  }

  /** Runs one of the test's own operations. */
  call(call: Call): Promise<Result> {
    const run = (): Promise<Result> => this.go.invoke('operate', { ...call, method: METHODS[call.op] });
    return this.awaited(describe(call), this.record(call, run));
  }

  /** Runs an operation, and fails unless it returns one of these answers. */
  async expect(call: Call, results: readonly Partial<Result>[], why: Sentence): Promise<Result> {
    const result = await this.call(call);
    const fits = (one: Partial<Result>): boolean =>
      Object.entries({ Err: 'OK', ...one }).every(
        ([field, value]) => result[field as keyof Result] === value,
      );
    if (results.some(fits)) return result;
    const expected = this.answer(call, { Value: '', Version: 0, Err: 'OK', ...results[0] });
    const values = { operation: describe(call), answer: this.answer(call, result), expected, why };
    return this.fail(broken('wrong result/unexpected', values));
  }

  /** Loses one of an action's messages. */
  async losing<T>(loss: Loss, action: () => Promise<T>): Promise<T> {
    this.run.loss = { ...loss };
    const result = await action();
    this.run.loss = undefined;
    return result;
  }

  /** Shows an operation to the judges. */
  record(call: Call, run: () => Promise<Result>): Promise<Result> {
    return this.#recorder.record(clerkName(call.clerk), call, async () => {
      const result = await run();
      const values = { node: this.context.host.id, operation: describe(call) };
      if (this.#rpcs === 0) await this.fail(brokenInGo('not implemented/clerk', values, NOT_IMPLEMENTED));
      const errors = ['OK', 'ErrNoKey', ...(call.op === 'get' ? [] : ['ErrVersion', MAYBE])];
      if (!errors.includes(result.Err))
        await this.fail(
          broken('wrong result/error', { operation: values.operation, error: quoted(result.Err), errors }),
        );
      if (call.op === 'put-if') this.run.puts.push({ ...call, error: result.Err });
      return result;
    });
  }

  /** Formats a result. */
  answer({ op }: Call, { Value, Version, Err }: Result): string {
    if (Err !== 'OK' || op === 'put' || op === 'put-if') return Err;
    return quoted(Value) + (this.run.year.hasVersions ? `, ${Version}` : '');
  }
}
