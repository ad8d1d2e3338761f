import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import { factsOf, noteAt, type FailedRun, type Finding } from '@lockstep/test-harness/explain';
import type { BootContext, Violation } from '@lockstep/test-harness/suite';
import { endRun } from '../../../run/judging.ts';
import type { Output } from '../../../run/protocol.ts';
import type { GoServer } from '../../../run/server.ts';
import { programOn } from '../machines.ts';
import type { StoreRun } from '../run.ts';
import { broken, say } from './words.ts';

/** A request of guest/counter. Only `Inc` changes the counter, and no `Dec` ever reaches a majority. */
export type Request = 'Inc' | 'Dec' | 'Null';

/** What the replicas of one run share with the test. */
export class Tally {
  /** The latest boot of each server. */
  readonly replicas = new Map<NodeId, Replica>();
  /** The counters that `Submit` has returned. */
  readonly results = new Set<number>();
  /** How many Incs may have taken effect. */
  incs = 0;
}

const KINDS = ['Restore', 'DoOp', 'Submit', 'cause'] as const;
/** How many steps of each kind a report lists. */
const LISTED = 2;

type Step = { readonly kind: (typeof KINDS)[number]; readonly text: Sentence };

/** One boot of an `rsm` on our counter. It judges each call between the two. */
export class Replica {
  readonly go: GoServer;
  counter = 0;
  readonly #context: BootContext;
  readonly #run: StoreRun;
  readonly #tally: Tally;

  constructor(context: BootContext, run: StoreRun, tally: Tally) {
    this.#context = context;
    this.#run = run;
    this.#tally = tally;
    // A store's program includes the rsm that it imports.
    const exports = { program: context.exports['rsm'] || context.exports['program'] };
    this.go = programOn({ ...context, exports }, run, { output: (output) => this.#output(output) });
    tally.replicas.set(context.host.id, this);
  }

  /** True if no submitted Inc is still on its way to this counter. */
  get hasExecutedAll(): boolean {
    return this.counter === this.#tally.incs;
  }

  /** Calls `Submit`, and resolves to true if it returns OK. */
  async submit(request: Request): Promise<boolean> {
    const node = this.#context.host.id;
    const before = this.go.status;
    const { isOK, result } = await this.go.invoke<{ isOK: boolean; result: number | string }>(request);
    const shown = isOK ? `OK, ${result}` : 'ErrWrongLeader';
    if (isOK || before.isLeader) this.#note('Submit', say('submitted', { node, request, result: shown }));
    if (isOK && request === 'Dec') return this.#fail(broken('commitment needs a majority/Submit', { node }));
    if (request !== 'Inc') return isOK;
    if (!isOK) {
      // The entry of a deposed leader may commit, and so may its retry.
      const hasNewTerm = [...this.#run.servers.values()].some(({ status }) => status.term > before.term);
      if (before.isLeader && hasNewTerm) this.#tally.incs++;
      else if (before.isLeader)
        this.#note('cause', say(this.hasExecutedAll ? 'progress/missed' : 'retried', { node }));
      return false;
    }
    if (typeof result === 'string') return this.#fail(broken('contract/result', { node, type: result }));
    if (this.#tally.results.has(result))
      return this.#fail(broken('wrong result/repeated', { node, counter: result }));
    this.#tally.results.add(result);
    return true;
  }

  #output(output: Output): void {
    if (output.kind !== 'command' && output.kind !== 'snapshot') return;
    const [node, counter, { incs }] = [this.#context.host.id, output.index, this.#tally];
    this.counter = counter;
    if (output.kind === 'snapshot') {
      if (counter >= 0) return this.#note('Restore', say('restored', { node, counter }));
      return void this.#fail(broken('contract/snapshot', { node, bytes: output.data.length }));
    }
    const request = /^counter\.(Inc|Dec|Null)$/.exec(output.command)?.[1];
    if (request === undefined)
      return void this.#fail(broken('contract/request', { node, type: output.command }));
    this.#note('DoOp', say('executed', { node, request, counter }));
    if (request === 'Dec') void this.#fail(broken('commitment needs a majority/DoOp', { node }));
    else if (counter > incs) void this.#fail(broken('exactly once/counter', { node, counter, incs }));
  }

  #note(kind: Step['kind'], text: Sentence): void {
    this.#context.observe({ kind, text });
  }

  #fail(violation: Violation): Promise<never> {
    return endRun(this.#run, this.#context, violation);
  }
}

/** Lists the last calls between `rsm` and the counter on the server that a violation names. */
export function lastCalls(run: FailedRun): Finding[] {
  const blamed = run.violation.phrase?.values['node'];
  const bootMs = factsOf(run, 'boot').findLast(({ node }) => node === blamed)?.atMs ?? 0;
  const seen = factsOf(run as FailedRun<Step>, 'seen').filter(
    ({ node, atMs }) => node === (blamed ?? node) && atMs >= bootMs,
  );
  const last = KINDS.flatMap((kind) => seen.filter((fact) => fact.seen.kind === kind).slice(-LISTED));
  return [{ evidence: last.map((fact) => noteAt(fact, fact.seen.text)) }];
}
