import type { Job, NodeId } from '@lockstep/api';
import type { DeferredAnswer, Device, DeviceContext, DeviceWorld } from '@lockstep/test-harness/suite';
import type { AppName } from './apps.ts';
import type { JobPosted } from './seen.ts';

/** A test's job and its application's behaviour, as plain data for all machines. */
export interface JobSpec {
  readonly job: Job;
  readonly app: AppName;
  /**
   * The virtual time that map takes per record and reduce per key, in ms. With the default of 0 they are synchronous.
   */
  readonly recordMs?: number;
  readonly keyMs?: number;
  /** The factor by which each listed machine is slower. */
  readonly pace?: Readonly<Record<NodeId, number>>;
  readonly memoryBytes?: number;
  /** The durations in ms for records and keys that don't use `recordMs` or `keyMs`. */
  readonly longCalls?: readonly (readonly [recordOrKey: string, ms: number])[];
  /** The block size of each store. If it's set, the stores also check that appended bytes aren't modified. */
  readonly blockBytes?: { readonly shared: number; readonly local: number };
}

/** The device from which booting machines get the job. They wait if none is posted yet. */
export class JobBoard implements Device {
  readonly waits = ['read'] as const;
  readonly handlers: Device['handlers'];
  #spec: JobSpec | undefined;
  #waiting: DeferredAnswer[] = [];
  #world: DeviceWorld | undefined;

  constructor() {
    this.handlers = {
      read: (_: unknown, context: DeviceContext): unknown => {
        if (this.#spec !== undefined) return this.#spec;
        this.#waiting.push(context.defer());
        return undefined;
      },
    };
  }

  start(world: DeviceWorld): void {
    this.#world = world;
  }

  /** Makes booting machines wait for the next job. */
  withdraw(): void {
    this.#spec = undefined;
  }

  post(spec: JobSpec, seen: JobPosted): void {
    this.#spec = spec;
    this.#world?.observe(seen);
    for (const answer of this.#waiting) answer.answer(spec);
    this.#waiting = [];
  }
}
