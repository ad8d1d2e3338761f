import { encode } from '@lockstep/api';
import type { DiskRequest, Input } from '@lockstep/api';
import type { GuestName } from '@lockstep/guest-machine';
import type { InputInjected, MachineStarted, StateHashed } from '../src/seen.ts';
import { digest } from './digest.ts';

/** An injected input, and the key for comparing it. */
export interface Recorded {
  readonly count: number;
  readonly input: Input;
  readonly key: string;
  /** The server that injected it, and when. A copy inherits the records of the original machine. */
  readonly node: string;
  readonly atMs: number;
}

/** A guest's disk request, and the key for comparing it. */
export interface RecordedRequest {
  readonly request: DiskRequest;
  readonly key: string;
  /** When the guest made the request, in ms, if that was observed. */
  readonly madeAtMs?: number;
}

/** A machine's role: following a log (or still unused), live, or no longer live. */
export type Part = 'follower' | 'live' | 'dead';

/** Everything that the wrapper around one virtual machine has observed. */
export class MachineRecord {
  /** The server and its boot: `n1.1`. */
  readonly id: string;
  /** The server that the machine runs on. */
  readonly node: string;
  readonly boot: number;
  readonly guest: GuestName;
  readonly maxLag: number;
  part: Part = 'follower';
  /** How many times it has gone live. */
  lives = 0;
  /** When it last went live, in ms. */
  liveSinceMs = 0;
  /** How long the script's faults have kept this machine's server from taking over in the current epoch, in ms. */
  heldUpMs = 0;
  /** The machine whose inputs it replays. */
  model: MachineRecord | undefined;
  /** True as long as all its inputs match those of the machine that it replays. */
  isFollowing = true;
  count = 0;
  /** The instruction count at which the latest timer was armed. */
  armedAt = 0;
  readonly inputs: Recorded[] = [];
  /** Packets by number, in hex. */
  readonly outputs = new Map<number, string>();
  /** The instruction count of this machine's first input that wasn't replayed from another machine, if there is one. */
  ownSince: number | undefined;
  /** If its state was copied from another machine: when, and how many packets the guest had produced by then. */
  copy: { readonly savedMs: number; readonly restoredMs: number; readonly outputs: number } | undefined;
  /** When the guest produced each packet, in ms. */
  readonly madeAtMs = new Map<number, number>();
  readonly requests = new Map<number, RecordedRequest>();
  /** State hashes by instruction count. */
  readonly hashes = new Map<number, string>();
  /** When each timer is due, in ms, by the instruction count at which it was armed. */
  readonly timersDueMs = new Map<number, number>();

  constructor(id: string, { guest, maxLag }: MachineStarted) {
    this.id = id;
    this.node = id.slice(0, id.lastIndexOf('.'));
    this.boot = Number(id.slice(this.node.length + 1));
    this.guest = guest;
    this.maxLag = maxLag;
  }

  /** Equals `count`, or `count` + 1 if the last input completed a read of the clock or of a random word. */
  get retired(): number {
    const last = this.inputs.at(-1);
    const isRead = last?.input.kind === 'clock' || last?.input.kind === 'entropy';
    return isRead && last.count === this.count ? this.count + 1 : this.count;
  }

  add({ count, input }: InputInjected, atMs: number): Recorded {
    const recorded = { count, input, key: `${count}:${digest(encode(input))}`, node: this.node, atMs };
    this.inputs.push(recorded);
    return recorded;
  }

  /**
   * Records a timer. If this machine is replaying another machine, the timer is due no later than the original timer
   * was.
   */
  armed(count: number, dueMs: number): void {
    this.armedAt = count;
    const before = this.isFollowing ? this.model?.timersDueMs.get(count) : undefined;
    this.timersDueMs.set(count, Math.min(before ?? dueMs, dueMs));
  }

  /** Copies another machine's record, up to the point where the state was saved. */
  inherit(saved: SavedState, restoredMs: number): void {
    const from = saved.of;
    this.model = from;
    this.isFollowing = true;
    this.copy = { savedMs: saved.atMs, restoredMs, outputs: saved.outputs };
    this.ownSince = undefined;
    this.part = 'follower';
    this.count = saved.count;
    this.armedAt = saved.armedAt;
    this.inputs.splice(0, Infinity, ...from.inputs.slice(0, saved.inputs));
    take(this.outputs, from.outputs, saved.outputs);
    take(this.madeAtMs, from.madeAtMs, saved.outputs);
    take(this.requests, from.requests, saved.requests);
    take(this.hashes, from.hashes, saved.count);
    take(this.timersDueMs, from.timersDueMs, saved.count);
  }

  /** Captures the current state, for a machine that restores it later. */
  save(seen: StateHashed, atMs: number): SavedState {
    const { armedAt, inputs, requests } = this;
    return { ...seen, of: this, atMs, armedAt, inputs: inputs.length, requests: requests.size };
  }
}

/** Copies the entries of `from` into `to`, up to the key `last`. */
function take<T>(to: Map<number, T>, from: ReadonlyMap<number, T>, last: number): void {
  const kept = [...from].filter(([key]) => key <= last);
  to.clear();
  for (const [key, value] of kept) to.set(key, value);
}

/** A state that one of the service's machines has been in. */
export interface SavedState extends StateHashed {
  readonly of: MachineRecord;
  readonly atMs: number;
  readonly armedAt: number;
  readonly inputs: number;
  readonly requests: number;
}

/** Returns the key for comparing disk requests. */
export function requestKey(request: DiskRequest): string {
  return digest(encode(request));
}
