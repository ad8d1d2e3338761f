import type { Replica, ReplicaStatus } from '@lockstep/api';
import { wallClockMs, type BootContext } from '@lockstep/test-harness/suite';
import type { MachineBoundary } from './machine.ts';
import { HELD_UP_MS } from './numbers.ts';
import type { PrimaryBackupObservation } from './seen.ts';
import { say } from './words.ts';

const ROLES: readonly ReplicaStatus['role'][] = ['primary', 'backup', 'spare'];

/** The lab's handle on one boot of a server: the replica and its virtual machine. */
export class Driver {
  readonly machine: MachineBoundary;
  readonly #replica: Replica;
  readonly #context: BootContext<PrimaryBackupObservation>;
  #role = '';
  #epoch = -1;
  #sampledAtMs = 0;

  constructor(replica: Replica, machine: MachineBoundary, context: BootContext<PrimaryBackupObservation>) {
    this.#replica = replica;
    this.machine = machine;
    this.#context = context;
  }

  /** The epoch in which the server believes it's the primary, if any. */
  get primaryIn(): number | undefined {
    return this.#role === 'primary' ? this.#epoch : undefined;
  }

  /** The role that the server reported last. */
  get role(): string {
    return this.#role;
  }

  /** Samples the server after each of its events. No judge checks the result. */
  sample(): void {
    this.#reportPause();
    this.#showLog();
    const status: unknown = this.#replica.status();
    const { role, epoch } = (
      typeof status === 'object' && status !== null ? status : {}
    ) as Partial<ReplicaStatus>;
    if (role === this.#role && epoch === this.#epoch) return;
    if (role === undefined || !ROLES.includes(role) || !Number.isSafeInteger(epoch)) {
      return this.#context.observe({
        kind: 'misused',
        what: 'status() must give {role, epoch}: primary, backup or spare, and an integer',
      });
    }
    this.#role = role;
    this.#epoch = epoch as number;
    const held = say('role', { role: say(role, {}), epoch: this.#epoch });
    const text = say('is', { held });
    this.#context.show?.('replica/role', held, text);
    this.#context.observe({ kind: 'status', text });
    this.#context.peek?.({ kind: 'role', role, epoch: this.#epoch });
  }

  /**
   * Reports a pause. A running backup keeps checking on its primary, so a long gap between events means that it was
   * paused.
   */
  #reportPause(): void {
    const { host, boot } = this.#context;
    const nowMs = wallClockMs(host.clock);
    const ms = Math.ceil(nowMs - this.#sampledAtMs);
    this.#sampledAtMs = nowMs;
    if (ms > HELD_UP_MS && this.#role === 'backup')
      this.#context.observe({ kind: 'held-up', server: host.id, boot, ms });
  }

  /** Shows `inspect()` on the page of a run. */
  #showLog(): void {
    const { show } = this.#context;
    if (show === undefined || this.#replica.inspect === undefined) return;
    const log = this.#replica.inspect();
    show('channel/logged', log?.logged);
    show('channel/acknowledged', log?.acknowledged);
  }
}
