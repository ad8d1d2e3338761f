import type { Apply, ApplyMessage, Host, Raft, RaftOptions } from '@lockstep/api';
import type { RaftStatus, StartResult, Timer } from '@lockstep/api';
import type { SnapshotData } from '@lockstep/lab-raft/seen';
import type { BootContext } from '@lockstep/test-harness/suite';
import { toAscii } from '../../run/handlers.ts';
import { endRun, NOT_IMPLEMENTED, type GoFailed } from '../../run/judging.ts';
import { INPUT, type Output, type OutputOf } from '../../run/protocol.ts';
import { GoServer } from '../../run/server.ts';
import { Watchdog } from '../../run/watchdog.ts';
import { broken } from '../../run/words.ts';
import type { RaftRun, SlowStart } from './run.ts';
import { encodeSnapshot, findSnapshot } from './snapshots.ts';

/** What one boot of a Go Raft needs. */
export interface PeerSetup extends RaftOptions {
  readonly context: BootContext<GoFailed>;
  /** The scope of the node that belongs to Raft. */
  readonly host: Host;
  readonly run: RaftRun;
  readonly apply: Apply;
  /** True if the service takes snapshots in this test. */
  readonly hasSnapshots: boolean;
}

/** Marks a command that isn't a plain string. */
const JSON_MARK = 'json:';

/** Makes a Go solution look like a `Raft` of the lab's contract. */
export class RaftPeer implements Raft {
  readonly #setup: PeerSetup;
  readonly #go: GoServer;
  readonly #watchdog: Watchdog;
  readonly #inbox: ApplyMessage[] = [];
  readonly #appliedTerms = new Map<number, number>();
  /** The calls of `Start` that haven't returned, by number. Several may have the same command. */
  readonly #starts = new Map<
    number,
    { readonly command: string; readonly call: SlowStart; deadline?: Timer }
  >();
  /** See `Year.readsStoredSnapshot`. */
  readonly #ignoresOld: boolean;
  /** Set during a call of the lab's `apply`: the snapshot that the service takes in that call. */
  #applying: { snapshot?: { readonly index: number; readonly text: string } } | undefined;
  /** The Persister had a snapshot at boot, in a form that only the Raft can read. */
  #hasOpaqueSnapshot = false;
  #status: RaftStatus = { term: 0, isLeader: false };
  #ledTerm = 0;
  #lastStart = 0;
  #isAlmostLeader = false;
  #isServiceBusy = false;
  #hasApplied = false;
  #lastApplied = 0;
  #lastSnapshot = 0;
  #booted: (() => void) | undefined;

  constructor(setup: PeerSetup) {
    const { context, host, run } = setup;
    this.#setup = setup;
    this.#ignoresOld = setup.hasSnapshots && !run.year.readsStoredSnapshot;
    this.#watchdog = new Watchdog(context, run);
    this.#go = new GoServer(String(context.exports['program']), host, context.servers, {
      shared: run.shared,
      isInTester: !run.year.hasProcesses,
      recording: context,
      callsOvertake: setup.hasSnapshots,
      output: (output) => this.#output(output),
      stepped: (blockedLook) => {
        run.hasMissedStatus ||= blockedLook !== undefined;
        this.#watchdog.stepped(blockedLook);
      },
      crashed: (...crash) => this.#watchdog.crashed(...crash),
    });
  }

  /** Resolves once `Make` has returned. */
  async boot(): Promise<this> {
    await this.#go.load();
    this.#setup.run.servers.set(this.#setup.host.id, this.#go);
    if (this.#setup.hasSnapshots && this.#go.saved.snapshot !== '') this.#restoreStored();
    const booted = Promise.withResolvers<void>();
    this.#booted = booted.resolve;
    // Inside a promise's executor, an error after `Make` has returned would be lost.
    this.#go.boot();
    await booted.promise;
    return this;
  }

  status(): RaftStatus {
    return this.#status;
  }

  start(command: unknown): StartResult | undefined {
    const { run } = this.#setup;
    run.slowStart = undefined;
    if (this.#isAlmostLeader) return undefined;
    const isPlain = typeof command === 'string' && /^[ -~]*$/.test(command) && !command.startsWith(JSON_MARK);
    const data = isPlain ? command : JSON_MARK + toAscii(command);
    const call: SlowStart = { isOver: false };
    const before = this.#status.term;
    run.terms.set(data, before);
    const id = ++this.#lastStart;
    this.#starts.set(id, { command: data, call });
    this.#go.send(INPUT.start(id, data));
    const { isOver, result } = call;
    if (isOver && result === undefined) return undefined;
    if (result !== undefined && (result.term >= this.#status.term || before === this.#status.term)) {
      if (result.term >= this.#status.term) this.#lead(result.term);
      return result;
    }
    if (!isOver)
      this.#starts.set(id, { command: data, call, deadline: this.#watchdog.expect('no deadlock/Start') });
    run.slowStart = call;
    run.hasMissedStart = true;
    return undefined;
  }

  snapshot(index: number, data: unknown): void {
    // The course's service never passes a snapshot that is older than one it has taken or received.
    if (index <= this.#lastSnapshot) return;
    this.#lastSnapshot = index;
    const { year, snapshots } = this.#setup.run;
    const text = encodeSnapshot(data as SnapshotData, year);
    snapshots.set(index, { index, term: this.#appliedTerms.get(index) ?? 0, data, text });
    if (this.#applying === undefined) this.#go.send(INPUT.snapshot(index, text));
    else this.#applying.snapshot = { index, text };
  }

  /** If the course's service doesn't read the stored snapshot, a Raft may store it in any form. */
  #restoreStored(): void {
    const { snapshot } = this.#go.saved;
    const { year, snapshots } = this.#setup.run;
    const text = year.readsStoredSnapshot
      ? snapshot
      : [...snapshots.values()].findLast((one) => snapshot.includes(one.text))?.text;
    if (text === undefined) this.#hasOpaqueSnapshot = true;
    else this.#restore(undefined, text);
  }

  /** The first message after such a boot tells us which state the Raft expects its service to have. */
  #restoreBefore(index: number): void {
    if (!this.#hasOpaqueSnapshot) return;
    this.#hasOpaqueSnapshot = false;
    const { snapshots } = this.#setup.run;
    const latest = snapshots.get(Math.max(...snapshots.keys().filter((taken) => taken < index)));
    if (latest !== undefined) this.#restore(undefined, latest.text);
  }

  /** Without snapshots, no tester minds if the Raft applies its dummy entry at index 0. */
  #isIgnored(index: number): boolean {
    return this.#ignoresOld ? index <= this.#lastApplied : index === 0 && !this.#setup.hasSnapshots;
  }

  #termFor(own: number): number {
    const { run } = this.#setup;
    if (own < 0 && this.#booted !== undefined) run.startsBelowZero = true;
    if (!run.startsBelowZero) return own;
    if (own === 0) run.termOffset = 1;
    return Math.max(0, own + run.termOffset);
  }

  #output(output: Output): void {
    const { hasSnapshots } = this.#setup;
    if (output.kind === 'snapshot' || output.kind === 'command') this.#restoreBefore(output.index);
    if (output.kind === 'status') this.#report(this.#termFor(output.term), output.isLeader);
    else if (output.kind === 'started') this.#started(output);
    else if (output.kind === 'snapshot' && hasSnapshots) this.#restore(output.index, output.data);
    else if (output.kind === 'command' && !this.#isIgnored(output.index)) this.#applyEntry(output);
  }

  #applyEntry({ index, command: text }: OutputOf<'command'>): void {
    const { run, host, context } = this.#setup;
    const term = run.terms.get(text);
    if (term !== undefined || !run.noOps.mayBeAt(index)) {
      const command: unknown = text.startsWith(JSON_MARK) ? parsed(text.slice(JSON_MARK.length)) : text;
      return this.#applyCommand({ kind: 'command', index, term: term ?? 0, command });
    }
    if (run.noOps.failsTest(index, text))
      return void endRun(run, context, broken('contract/no-op', { node: host.id, command: text, index }));
    this.#applyCommand(run.noOps.messageFor(index, text));
  }

  /**
   * Unless the course's service restarts from a snapshot, it keeps its commands across a crash. So a Raft may persist
   * `lastApplied`, and go on from there. The lab's service has lost those commands, and gets them from us.
   */
  #applyCommand(message: ApplyMessage): void {
    const { run, host, hasSnapshots } = this.#setup;
    const known = run.applied.getOrInsertComputed(host.id, () => new Map());
    const mayResume = !this.#hasApplied && !(hasSnapshots && run.year.readsStoredSnapshot);
    for (let index = this.#lastApplied + 1; mayResume && index < message.index; index++) {
      const earlier = known.get(index);
      if (earlier === undefined) break;
      this.#queue(earlier);
    }
    this.#hasApplied = true;
    known.set(message.index, message);
    this.#queue(message);
  }

  #started({ id, index, term, isLeader }: OutputOf<'started'>): void {
    const start = this.#starts.get(id);
    if (start === undefined) return;
    this.#starts.delete(id);
    start.deadline?.cancel();
    start.call.isOver = true;
    const { run, host, context } = this.#setup;
    if (isLeader && index === -1) {
      void endRun(run, context, broken('not implemented/Start', { node: host.id }, NOT_IMPLEMENTED));
    } else if (isLeader) {
      start.call.result = { index, term: term + run.termOffset };
      run.terms.set(start.command, start.call.result.term);
      run.noOps.started(start.call.result);
    }
    start.call.onOver?.();
  }

  #restore(given: number | undefined, text: string): void {
    const { year, snapshots } = this.#setup.run;
    const { index: own = 0, term = 0, data = null } = findSnapshot(text, snapshots, year) ?? {};
    const index = given ?? own;
    if (this.#ignoresOld && index <= this.#lastApplied) return;
    this.#lastSnapshot = Math.max(this.#lastSnapshot, index);
    this.#queue({ kind: 'snapshot', index, term, data });
  }

  #queue(message: ApplyMessage): void {
    this.#lastApplied = message.index;
    this.#appliedTerms.set(message.index, message.term);
    this.#setup.run.noOps.applied(message);
    this.#go.hold(() => {
      this.#inbox.push(message);
      this.#deliver();
    });
  }

  /**
   * The course's service is quick with commands, so ours doesn't block Go's applier, and the messages wait here. But it
   * needs time to encode a snapshot, and reads nothing from applyCh until it has called `Snapshot`.
   */
  #deliver(): void {
    while (!this.#isServiceBusy) {
      const message = this.#inbox.shift();
      if (message === undefined) return;
      this.#isServiceBusy = true;
      this.#applying = {};
      const result = this.#setup.apply(message);
      const { snapshot } = this.#applying;
      this.#applying = undefined;
      if (snapshot) this.#go.send(INPUT.snapshot(snapshot.index, snapshot.text, result !== undefined));
      this.#isServiceBusy = result !== undefined;
      void result?.then(() => {
        if (snapshot) this.#go.send(INPUT.snapshot(snapshot.index, snapshot.text));
        this.#isServiceBusy = false;
        this.#deliver();
      });
    }
  }

  /** A real `GetState` waits for a save in progress, so a new leader counts only once its saves are durable. */
  #report(term: number, isLeader: boolean): void {
    if (this.#booted !== undefined && isLeader) this.#setup.run.resumed.set(this.#setup.host.id, term);
    this.#booted?.();
    this.#booted = undefined;
    // A leader that moves to a later term without stepping down has won no election.
    const { run, host } = this.#setup;
    run.noOps.sawTerm(term);
    if (isLeader && this.#status.isLeader && !run.blocked.has(host.id)) this.#ledTerm = term;
    this.#isAlmostLeader = isLeader && term !== this.#ledTerm;
    this.#status = { term, isLeader: isLeader && !this.#isAlmostLeader };
    if (!this.#isAlmostLeader) return;
    this.#go.hold(() => {
      if (this.#isAlmostLeader && this.#status.term === term) this.#lead(term);
    });
  }

  #lead(term: number): void {
    const isNew = term !== this.#ledTerm;
    this.#status = { term, isLeader: true };
    this.#ledTerm = term;
    this.#isAlmostLeader = false;
    if (isNew) this.#setup.onLeader?.(term);
  }
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
