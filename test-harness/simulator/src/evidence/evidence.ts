import type { NodeId } from '@lockstep/api';
import { inVocabulary, Sentence, type Vocabulary } from '@lockstep/sentences';
import type { Observation } from '../suite/types.ts';
import type { Lead } from './leads.ts';
import { detailOf } from '../trace/detail.ts';
import { CallHistory, type CallHeader, type MessageText, type RecordedCall } from './call-history.ts';
import { explainConsensus } from './consensus/index.ts';
import { joined } from './consensus/messages.ts';
import { explainSenders } from './consensus/senders.ts';
import { DiskHistory, type Finding, type Write } from './disk-history.ts';
import { bytesOf, describeByNode, describeDisk, kindOfKey, largestKey, nameOfKeys } from './footprint.ts';
import { explainGap, explainOldReply, explainSuspicion } from './link.ts';
import { explainPartial, explainUnseen } from './missed-write.ts';
import { explainAnswers, explainMisplaced, explainTorn, explainUnprovoked } from './recent-calls.ts';
import type { AppliedEntry, Records, Role } from './records.ts';
import { explainEntry, explainLostReplica, explainSurplus } from './replicas.ts';
import { explainLateCopy, explainMissing, explainRejected, explainRepeated } from './requests.ts';
import { explainRivals } from './rivals.ts';
import { describeLateReplies, describeRequestCalls } from './slow-calls.ts';
import { explainStale } from './stale-values.ts';
import { describeStall } from './stall.ts';
import { explainReply, explainStuckClient } from './stuck-client.ts';
import type { PendingTimer } from './timers.ts';
import { Traffic, type Item } from './traffic.ts';
import { say } from './words.ts';

/** The world's clock, its count of events, and the lab's own words. */
interface Position {
  readonly nowUs: number;
  readonly sequence: number;
  readonly vocabulary?: Vocabulary | undefined;
}

/** The prefix of the state names under which a lab shows applied entries. */
const APPLIED = 'applied/';

/** How much of an applied command is kept for searching. */
const COMMAND_CHARACTERS = 400;

/** The leads whose violations can be caused by calls that time out too soon. */
const AFFECTED_BY_TIMEOUTS: ReadonlySet<Lead['kind']> = new Set([
  'lost',
  'behind',
  'stale',
  'stall',
  'request',
]);

/**
 * Collects messages and disk writes while a failing run is recorded, and uses a violation's {@link Lead} to find the
 * cause. It sees only what the harness sees, so it works for any implementation. It never affects a verdict.
 */
export class Evidence {
  readonly #world: Position;
  readonly #traffic = new Traffic();
  readonly #history = new DiskHistory();
  readonly #calls = new CallHistory();
  readonly #boots: { readonly node: NodeId; readonly atMs: number }[] = [];
  readonly #crashes: { readonly node: NodeId; readonly atMs: number }[] = [];
  readonly #roles: Role[] = [];
  readonly #applied: AppliedEntry[] = [];
  readonly #timers = new Map<object, PendingTimer>();
  readonly #disks = new Map<NodeId, Map<string, unknown>>();
  /** When each key was last written, by node and key. */
  readonly #writtenMs = new Map<string, number>();
  /** The disk sizes that the test has read most recently, and when. */
  #sizes = { atUs: -1, bytes: new Map<NodeId, number>() };
  /** What triggered the current simulation event. */
  #trigger: { readonly sequence: number; readonly sentence: Sentence } | undefined;

  constructor(world: Position) {
    this.#world = world;
  }

  /** A node sends a request. `call` identifies it later. */
  called(call: RecordedCall, header: CallHeader, text: MessageText, bytes: number): void {
    this.#count('request', header, bytes);
    this.#calls.sent(call, header, text, this.#nowMs, bytes);
  }

  /** A node sends a reply. */
  answered(call: RecordedCall, header: CallHeader, text: MessageText, bytes: number): void {
    this.#count('reply', header, bytes);
    this.#calls.answered(call, text, this.#nowMs);
  }

  /** A node boots. */
  booted(node: NodeId): void {
    this.#boots.push({ node, atMs: this.#nowMs });
  }

  /** A node crashes. */
  crashed(node: NodeId): void {
    this.#crashes.push({ node, atMs: this.#nowMs });
    for (const [id, timer] of this.#timers) if (timer.node === node) this.#timers.delete(id);
  }

  /** A node sets a long timer. `id` identifies it in {@link timerEnded}. */
  timerSet(id: object, node: NodeId, ms: number, stack: PendingTimer['stack']): void {
    this.#timers.set(id, { node, ms, setMs: this.#nowMs, stack });
  }

  /** A timer fires or is cancelled. */
  timerEnded(id: object): void {
    this.#timers.delete(id);
  }

  /** A node starts to handle a message. */
  received(call: RecordedCall, from: NodeId, isRequest: boolean): void {
    this.#calls.arrived(call, isRequest, this.#nowMs);
    const method = call.name;
    this.#noteTrigger(say(isRequest ? 'on a request' : 'on a reply', { method, from }));
  }

  /** The lab reports something on a node, such as a client's operation. */
  observed(operation: string | Sentence): void {
    this.#noteTrigger(say('on an operation', { operation }));
  }

  /** A node makes an observation. Only those with a term and a role are kept. */
  reported(
    node: NodeId,
    { term, isLeader }: Observation & Partial<Record<'term' | 'isLeader', unknown>>,
  ): void {
    if (typeof term === 'number' && typeof isLeader === 'boolean')
      this.#roles.push({ node, atMs: this.#nowMs, term, isLeader });
  }

  /** Called when a lab reports part of a node's state. We record only applied log entries. */
  shown(node: NodeId, name: string, value: unknown): void {
    if (value === undefined || !name.startsWith(APPLIED)) return;
    const command =
      typeof value === 'object' && value !== null && Sentence.isOne(value)
        ? String(value)
        : detailOf(value, COMMAND_CHARACTERS);
    this.#applied.push({ node, atMs: this.#nowMs, index: Number(name.slice(APPLIED.length)), command });
  }

  /** A node submits a batch. Pass the result to {@link kept} or {@link lost} later. */
  submitted(node: NodeId, scope: string, batch: Write['entries'], bytes: number): Write {
    const entries = batch.map(([name, value]) => [scope === '' ? name : `${scope}/${name}`, value] as const);
    const keys = [...new Set(entries.map(([key]) => kindOfKey(key)))];
    this.#traffic.add({ kind: 'write', node, scope, name: nameOfKeys(keys), keys, bytes });
    const trigger = this.#trigger?.sequence === this.#world.sequence ? this.#trigger.sentence : '';
    const write: Write = { node, atMs: this.#nowMs, trigger, entries };
    this.#history.submitted(write);
    return write;
  }

  /** A batch has become durable. */
  kept(write: Write, bytes: number): void {
    this.#history.kept(write, bytes);
    const disk = this.#disks.get(write.node) ?? new Map<string, unknown>();
    this.#disks.set(write.node, disk);
    for (const [key, value] of write.entries) {
      if (value === undefined) disk.delete(key);
      else disk.set(key, value);
      this.#writtenMs.set(`${write.node} ${key}`, write.atMs);
    }
  }

  /** A crash has discarded a batch. */
  lost(write: Write, bytes: number): void {
    this.#history.lost(write, bytes, this.#nowMs);
  }

  /** The test reads the counters of one node, or of all. */
  readCounters(scope: string | undefined, node?: NodeId): void {
    this.#traffic.read(this.#nowMs, scope, node);
  }

  /** The test reads the size of a disk. */
  readDisk(node: NodeId, bytes: number): void {
    const { nowUs: atUs } = this.#world;
    if (this.#sizes.atUs !== atUs) this.#sizes = { atUs, bytes: new Map() };
    this.#sizes.bytes.set(node, Math.max(bytes, this.#sizes.bytes.get(node) ?? 0));
  }

  /** Investigates a lead, and returns the explanation if there is one. `node` is where the violation was detected. */
  follow(lead: Lead, node?: NodeId): Finding | undefined {
    const records = {
      calls: this.#calls,
      disks: this.#history,
      timers: [...this.#timers.values()],
      roles: this.#roles,
      applied: this.#applied,
      boots: this.#boots,
      crashes: this.#crashes,
    };
    try {
      const late = AFFECTED_BY_TIMEOUTS.has(lead.kind)
        ? describeLateReplies(records, this.#nowMs)
        : undefined;
      return joined([late, this.#explain(records, lead, node)]);
    } catch (error) {
      // This often runs inside a node's event, where an error would count as a crash of the code under test.
      return withoutEvents(say('no explanation', { error: String(error) }));
    }
  }

  #explain(records: Records, lead: Lead, node: NodeId | undefined): Finding | undefined {
    switch (lead.kind) {
      case 'lost': {
        const { key, isInOneLog, missingOn = node } = lead;
        if (isInOneLog === true) return this.#inLabWords(explainConsensus(records, lead, node, this.#nowMs));
        return key === undefined || missingOn === undefined
          ? explainMissing(records, lead, node, this.#nowMs)
          : explainLostReplica(records, { ...lead, key }, missingOn, this.#nowMs);
      }
      case 'behind':
      case 'leaderless':
      case 'miscounted':
      case 'stale read':
      case 'triggered':
        return this.#inLabWords(explainConsensus(records, lead, node, this.#nowMs));
      case 'stale':
        return explainStale(records, lead);
      case 'entry':
        return node === undefined ? undefined : explainEntry(records, lead.text, node);
      case 'request':
        return node === undefined
          ? undefined
          : (describeRequestCalls(records, lead, node) ??
              describeStall(records, { kind: 'stall', sinceMs: lead.sinceMs, waiting: [node] }, this.#nowMs));
      case 'scarce':
        return this.#history.explainScarce(lead, this.#nowMs);
      case 'unseen':
        return explainUnseen(records, lead.text, lead.read);
      case 'repeated':
        return (
          explainRejected(records, lead.rejected ?? []) ??
          explainRepeated(records, lead.texts) ??
          explainLateCopy(records, lead)
        );
      case 'stall':
        return joined([
          describeStall(records, lead, this.#nowMs),
          explainStuckClient(records, lead, this.#nowMs),
        ]);
      case 'gap':
        return explainGap(this.#calls.exchanges, lead);
      case 'suspicion':
        return explainSuspicion(this.#calls.exchanges, lead);
      case 'unacknowledged':
        return explainOldReply(this.#calls.exchanges, lead);
      case 'rivals':
        return explainRivals(records, lead);
      case 'unprovoked':
        return explainUnprovoked(records, lead);
      case 'misplaced':
        return node === undefined ? undefined : explainMisplaced(records, lead, node);
      case 'partial':
        return explainPartial(records, lead);
      case 'reply':
        return explainReply(records, lead);
      case 'torn':
        return explainTorn(records, lead);
      case 'answers':
        return explainAnswers(records, lead);
      case 'amount':
        return this.#breakDown(records, lead);
    }
  }

  get #nowMs(): number {
    return this.#world.nowUs / 1000;
  }

  #inLabWords(finding: Finding | undefined): Finding | undefined {
    const { vocabulary } = this.#world;
    if (finding === undefined || vocabulary === undefined) return finding;
    return { ...finding, sentence: inVocabulary(finding.sentence, vocabulary) };
  }

  #count(kind: Item['kind'], { from: node, to, scope, method: name }: CallHeader, bytes: number): void {
    this.#traffic.add({ kind, node, to, scope, name, bytes });
  }

  #noteTrigger(sentence: Sentence): void {
    const { sequence } = this.#world;
    if (this.#trigger?.sequence !== sequence) this.#trigger = { sequence, sentence };
  }

  #breakDown(
    records: Records,
    { unit, measured, replicated }: Lead & { readonly kind: 'amount' },
  ): Finding | undefined {
    if (unit === 'disk') {
      const finding = joined([
        replicated && explainSurplus(records, replicated),
        this.#describeDisks(measured),
      ]);
      // The disks were measured at this instant, so the timeline doesn't need the latest calls.
      const now = { atMs: this.#nowMs };
      return finding && { ...finding, events: [now, now, ...finding.events] };
    }
    const breakdown =
      measured === undefined
        ? this.#traffic.describeAll(unit, this.#nowMs)
        : this.#traffic.describeMeasured(unit, measured);
    if (breakdown === undefined) return undefined;
    const { sentence, fromMs, toMs, largest } = breakdown;
    const example = this.#calls.exchanges.findLast(
      ({ method, arrivalsMs: [atMs = -1] }) => method === largest && atMs >= fromMs && atMs <= toMs,
    );
    const shown = example === undefined ? [] : [{ node: example.to, atMs: example.arrivalsMs[0] ?? 0 }];
    // The timeline shows only the measured period, with one example of the most common kind of call.
    const events = [{ atMs: fromMs }, { atMs: toMs }, ...shown];
    const senders = explainSenders(records, unit, { method: largest, fromMs, toMs });
    return joined([{ sentence, events }, this.#inLabWords(senders)]);
  }

  /**
   * Lists the keys of the fullest disk. If the measured amount differs from that disk's size, it also lists the sizes
   * of all disks. If the test has just measured some disks, only those count.
   */
  #describeDisks(measured: number | undefined): Finding | undefined {
    const sizes =
      this.#sizes.atUs === this.#world.nowUs
        ? [...this.#sizes.bytes]
        : [...this.#disks].map(([node, contents]) => [node, bytesOf(contents)] as const);
    const [node, bytes] = sizes.sort(([, a], [, b]) => b - a)[0] ?? [];
    if (node === undefined) return undefined;
    const all =
      sizes.length > 1 && bytes !== measured ? say('disks', { parts: describeByNode(sizes) }) : undefined;
    const contents = this.#disks.get(node) ?? new Map<string, unknown>();
    const finding = joined([all, describeDisk(node, contents)].map(withoutEvents));
    const atMs = this.#writtenMs.get(`${node} ${largestKey(contents) ?? ''}`);
    return finding && { ...finding, events: atMs === undefined ? [] : [{ node, atMs }] };
  }
}

function withoutEvents(sentence: Sentence | undefined): Finding | undefined {
  return sentence === undefined ? undefined : { sentence, events: [] };
}
