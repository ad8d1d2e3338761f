import {
  LineIndex,
  messageOf,
  packetOf,
  readMessage,
  roleOf,
  WorkItems,
  type Role,
  type TraceEvent,
  type WorkItem,
} from '@lockstep/simulator/trace';
import { unpack, type PackedRun } from '../columns.ts';
import type { RunView } from '../run-view.ts';
import type { Operation } from './bars.ts';
import { History } from './history.ts';
import { isRoleState, rivalsIn } from './roles.ts';
import { say, formatMessage, setWords } from './words.ts';

/** A message, from its sending to its delivery or loss. */
export interface Message {
  readonly from: number;
  readonly to: number;
  readonly sentUs: number;
  readonly endUs: number;
  readonly fate: 'delivered' | 'late' | 'lost' | 'refused';
  readonly isReply: boolean;
  readonly isCopy: boolean;
  readonly method?: string | undefined;
  /** The step that sent the message, and the step that the message triggered. Each is -1 if there is none. */
  readonly sentBy: number;
  readonly setOff: number;
}

/** A time interval on a lane. */
export interface Span {
  readonly lane: number;
  readonly fromUs: number;
  readonly toUs: number;
  readonly text: string;
}

/** A delivery that takes at least this many µs counts as late. */
const LATE_US = 20_000;

/** A run, with the indexes that the page needs as the cursor moves. */
export class Run {
  readonly view: RunView;
  /** The steps of all nodes and of the test, in order. Each step is one simulator event. */
  readonly steps: readonly WorkItem[];
  /** The nodes, followed by the devices' remote ends. */
  readonly lanes: readonly string[];
  readonly lines: LineIndex;
  readonly history: History;
  readonly messages: readonly Message[];
  readonly roles: readonly Span[];
  /** The roles of nodes that led the same term or epoch, each with the time from which it had a rival. */
  readonly rivals: ReadonlyMap<Span, number>;
  /** Down, paused, cut off. */
  readonly bands: readonly (Span & { readonly kind: 'down' | 'paused' | 'cut' })[];
  readonly operations: readonly Operation[];
  readonly endUs: number;
  readonly #lanes: ReadonlyMap<string, number>;
  readonly #stepOfEvent = new Map<number, number>();
  readonly #causes: readonly number[];
  readonly #effects = new Map<number, number[]>();

  constructor(view: RunView) {
    this.view = view;
    this.lanes = [
      ...new Set([...view.nodes, ...view.trace.flatMap((event) => packetOf(event)?.farSide ?? [])]),
    ];
    this.#lanes = new Map(this.lanes.map((node, lane) => [node, lane]));
    this.endUs = Math.max(1, view.trace.at(-1)?.atUs ?? 1);
    const works = new WorkItems(view.trace, view.states);
    this.steps = works.all;
    for (const [i, { events }] of this.steps.entries())
      for (const { sequence } of events) this.#stepOfEvent.set(sequence, i);
    this.#causes = this.steps.map((step) => (works.isScripted(step) ? -1 : this.stepOf(step.opener.parent)));
    for (const [i, cause] of this.#causes.entries()) this.#effects.getOrInsert(cause, []).push(i);
    this.lines = new LineIndex(view.lines);
    this.history = new History(view.states);
    this.messages = [...this.#findMessages(), ...this.#findPackets()];
    this.roles = this.#spansOf(isRoleState);
    this.rivals = rivalsIn(this);
    this.bands = this.#findBands();
    this.operations = this.#findOperations();
  }

  /** Returns the role behind the text of a `/role` state. */
  role(text: string): Role {
    const { roles = {} } = this.view;
    return (Object.hasOwn(roles, text) ? roles[text] : undefined) ?? roleOf(text);
  }

  /** True for a message of a layer below the lab's own code. */
  isOfLowerLayer({ method = '' }: Message): boolean {
    return this.view.layers?.some((layer) => method.startsWith(`${layer}.`)) === true;
  }

  lane(node: string | undefined): number {
    return node === undefined ? -1 : (this.#lanes.get(node) ?? -1);
  }

  /** The step that an event belongs to; -1 for none. */
  stepOf(sequence: number | undefined): number {
    return sequence === undefined ? -1 : (this.#stepOfEvent.get(sequence) ?? -1);
  }

  causeOf(step: number): number {
    return this.#causes[step] ?? -1;
  }

  /** Returns the steps that this step caused directly. */
  effectsOf(step: number): readonly number[] {
    return this.#effects.get(step) ?? [];
  }

  /** Reports whether a node is down after the events at this time. */
  isDown(node: string, atUs: number): boolean {
    const lane = this.lane(node);
    return this.bands.some(
      ({ kind, lane: of, fromUs, toUs }) => kind === 'down' && of === lane && fromUs <= atUs && atUs < toUs,
    );
  }

  /** The last step at or before a time. */
  stepAt(atUs: number): number {
    let [low, high] = [0, this.steps.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.steps[middle]?.opener.atUs ?? 0) <= atUs) low = middle + 1;
      else high = middle;
    }
    return Math.max(0, low - 1);
  }

  #findMessages(): Message[] {
    const sent = new Map<string, TraceEvent>();
    const arrived = new Set<string>();
    const messages: Message[] = [];
    for (const event of this.view.trace) {
      const { kind, message, atUs, sequence } = event;
      if (message === undefined) continue;
      if (kind === 'send') sent.set(message, event);
      if (kind !== 'deliver' && kind !== 'lost') continue;
      const part = readMessage(event);
      const sending = sent.get(message);
      const sentUs = sending?.atUs ?? atUs;
      const isRefused = kind === 'deliver' && part?.error !== undefined;
      messages.push({
        from: this.lane(part?.from),
        to: this.lane(part?.to),
        sentUs,
        endUs: atUs,
        fate:
          kind === 'lost' ? 'lost' : isRefused ? 'refused' : atUs - sentUs >= LATE_US ? 'late' : 'delivered',
        isReply: part?.isReply === true,
        method: part?.method,
        isCopy: arrived.has(message),
        sentBy: this.stepOf(sending?.sequence),
        setOff: kind === 'lost' ? -1 : this.stepOf(sequence),
      });
      arrived.add(message);
    }
    return messages;
  }

  #findPackets(): Message[] {
    const reports = new Map(
      this.view.trace.filter(({ node }) => node === undefined).map((one) => [one.parent, one.sequence]),
    );
    const path = new Set(this.view.why.map(({ sequence }) => sequence));
    return this.view.trace.flatMap((event): Message[] => {
      const packet = packetOf(event);
      if (packet === undefined) return [];
      const { sequence, atUs } = event;
      const [from, to] = [this.lane(packet.from), this.lane(packet.to)];
      // The far side has no steps, so the device's report stands in if it's on the path.
      const report = reports.get(sequence) ?? 0;
      const steps = { sentBy: -1, setOff: this.stepOf(path.has(report) ? report : sequence) };
      const kind = { fate: 'delivered', isReply: false, isCopy: false, method: say('packet') } as const;
      return [{ from, to, sentUs: atUs, endUs: atUs, ...kind, ...steps }];
    });
  }

  /** Returns the interval during which each matching state had each value. */
  #spansOf(isWanted: (name: string) => boolean): (Span & { readonly name: string })[] {
    const spans: (Span & { readonly name: string })[] = [];
    const open = new Map<string, { atUs: number; value: string }>();
    const end = (node: string, name: string, toUs: number): void => {
      const begun = open.get(`${node} ${name}`);
      if (begun !== undefined)
        spans.push({ lane: this.lane(node), name, fromUs: begun.atUs, toUs, text: begun.value });
      open.delete(`${node} ${name}`);
    };
    for (const [, atUs, node, name, value] of this.view.states) {
      if (!isWanted(name)) continue;
      end(node, name, atUs);
      if (value !== null) open.set(`${node} ${name}`, { atUs, value });
    }
    for (const key of open.keys()) {
      const at = key.indexOf(' ');
      end(key.slice(0, at), key.slice(at + 1), this.endUs);
    }
    return spans.sort((a, b) => a.fromUs - b.fromUs);
  }

  #findBands(): Run['bands'] {
    // If a node can still reach most other nodes, don't show it as cut off.
    const isCut = ({ text }: Span): boolean =>
      text === 'all others' || text.split(', ').length * 2 >= this.view.nodes.length - 1;
    const cut = this.#spansOf((name) => name.startsWith('network/'))
      .filter(isCut)
      .map((span) => ({
        ...span,
        kind: 'cut' as const,
        text:
          span.name === 'network/cut off from'
            ? say('cut off from {1}', say(span.text))
            : say("can't send to {1}", say(span.text)),
      }));
    const paused = this.#spansOf((name) => name === 'machine/paused').map((span) => ({
      ...span,
      kind: 'paused' as const,
    }));
    const known = this.#spansOf((name) => name === 'machine/down').map((span) => ({
      ...span,
      kind: 'down' as const,
      text: say('down'),
      // A node that never restarts is still down at the end of the run.
      toUs: span.toUs === this.endUs ? this.endUs + 1 : span.toUs,
    }));
    return [...cut, ...(known.length > 0 ? known : this.#crashes()), ...paused];
  }

  /** Derives the downtimes from the events, for older recordings that don't store them. */
  #crashes(): Run['bands'] {
    const down: Run['bands'][number][] = [];
    const since = new Map<string, number>();
    for (const { kind, node, atUs } of this.view.trace) {
      if (node === undefined) continue;
      if (kind === 'crash') since.set(node, atUs);
      const fromUs = since.get(node);
      if (kind !== 'boot' || fromUs === undefined) continue;
      down.push({ kind: 'down', lane: this.lane(node), fromUs, toUs: atUs, text: say('down') });
      since.delete(node);
    }
    for (const [node, fromUs] of since)
      down.push({ kind: 'down', lane: this.lane(node), fromUs, toUs: this.endUs + 1, text: say('down') });
    return down;
  }

  /** Overlapping operations of a node are drawn in separate rows. */
  #findOperations(): Run['operations'] {
    const busyUntil = new Map<number, number[]>();
    return this.#spansOf((name) => name.startsWith('operations/')).map((span) => {
      const rows = busyUntil.getOrInsert(span.lane, []);
      const free = rows.findIndex((untilUs) => untilUs <= span.fromUs);
      const row = free < 0 ? rows.length : free;
      rows[row] = span.toUs;
      return { ...span, row };
    });
  }
}

/** Unpacks a run and switches the page to the run's language. */
export function openRun(packed: PackedRun): Run {
  const view = unpack(packed);
  setWords(view.language?.words ?? {});
  return new Run(view);
}

/** Describes a step in one line, by the message that triggered it or else by its first event. */
export function titleOf(step: WorkItem): string {
  const message = messageOf(step);
  if (message !== undefined) return say('{1} from {2}', formatMessage(message), message.from);
  return step.opener.kind === 'violation' ? say('the test fails here') : say(step.opener.text);
}
