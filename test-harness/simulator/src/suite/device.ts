import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { Draw, Observation } from './types.ts';

/**
 * A part of the environment, such as a shared disk, a file system or a switch. It takes part in scheduling, choices,
 * faults and the trace. A call from a node runs as an event on the device, and the answer runs as an event on the
 * node.
 */
export interface Device {
  /** The device's name in the student's code. Default: its name in the test. */
  readonly label?: string;
  /** Who is behind the device, such as `client`. Timelines draw the answers of `waits` as packets from that lane. */
  readonly farSide?: string;
  /** Set if the device is a `FileStore`. A field's history then follows its files through a restart. */
  readonly fileStore?: 'shared' | 'local';
  /** Describes an answer in the lab's terms. By default, a timeline shows the value. */
  describeAnswer?(method: string, value: unknown): Sentence | undefined;
  /** The device's handlers. `context` says who called and when. Arguments and results are copied. */
  readonly handlers: Readonly<Record<string, (args: unknown, context: DeviceContext) => unknown>>;
  /**
   * The range of the one-way latency to the device, in µs. The default is 50 to 100. If both numbers are equal, a
   * node's calls arrive in order.
   */
  readonly hopUs?: readonly [lo: number, hi: number];
  /** The handlers that block until something happens. A node that is waiting in one of them counts as idle. */
  readonly waits?: readonly string[];
  /** Called once before the run starts, with the device's access to the world. */
  start?(world: DeviceWorld): void;
}

/** The context of a device's handler. */
export interface DeviceContext {
  readonly from: NodeId;
  /** The number of the caller's boot, starting at 1. */
  readonly boot: number;
  /** Virtual time in ms. */
  readonly atMs: number;
  readonly draw: Draw;
  /** Adds a line to the timeline. */
  note(text: string | Sentence): void;
  /** Makes timelines draw this call as a packet to the device's `farSide`. It is present if the run is recorded. */
  readonly passedOn?: (() => void) | undefined;
  /**
   * Postpones the answer, and ignores the handler's return value. The answer may never come. It is dropped if the
   * caller has crashed.
   */
  defer(): DeferredAnswer;
}

/** A postponed answer to a device call. Send it once, in a later event on the device. */
export interface DeferredAnswer {
  answer(value: unknown): void;
  refuse(error: Error): void;
}

/** Lets a device act on its own. */
export interface DeviceWorld {
  /** Virtual time in ms. */
  readonly atMs: number;
  readonly draw: Draw;
  isUp(node: NodeId): boolean;
  /** Returns the number of a node's latest boot, or 0 before the first. */
  bootOf(node: NodeId): number;
  /** Runs `body` as an event of the device, after `ms` of virtual time. */
  after(ms: number, body: () => void): void;
  /** Sends a copy of an observation to the judges, and adds it to the trace. */
  observe<Seen extends Observation>(seen: Seen): void;
  /** Adds an observation to the record for the explainers, without affecting the run. */
  peek?<Seen extends Observation>(seen: Seen): void;
  /** Records the device's state on a node for display. See {@link BootContext.show}. */
  show(node: NodeId, name: string, value: unknown, news?: string | Sentence): void;
  /** Adds a line to the timeline. */
  note(text: string | Sentence): void;
}
