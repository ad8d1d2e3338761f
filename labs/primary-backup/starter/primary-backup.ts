import { NotImplemented, PRIMARY_BACKUP_CONTRACT } from '@lockstep/api';
import type {
  Exit,
  Host,
  Replica,
  ReplicaDevices,
  ReplicaInspection,
  ReplicaOptions,
  ReplicaStatus,
  VirtualMachine,
} from '@lockstep/api';
import type { ChannelRpc, LogArgs, LogEntry, LogReply } from './rpc.ts';

/** The contract version that this file implements. */
export const contract = PRIMARY_BACKUP_CONTRACT;

/**
 * Creates the replica of one server; called at every boot. See `ReplicaFactory` in @lockstep/api for the arguments,
 * and the handout (labs/primary-backup/README.md) for the rest. You can make it `async`.
 */
export default function createReplica(
  host: Host,
  machine: VirtualMachine,
  devices: ReplicaDevices,
  options: ReplicaOptions,
): Replica {
  const replica = new ServerReplica(host, machine, devices, options);
  // Other servers can call only the methods listed here.
  const service: ChannelRpc = { log: (args) => replica.log(args) };
  host.serve(service);
  if (options.role === 'primary') void replica.runLive();
  if (options.role === 'backup') void replica.replay();
  return replica;
}

class ServerReplica implements Replica {
  readonly host: Host;
  readonly machine: VirtualMachine;
  readonly devices: ReplicaDevices;
  readonly options: ReplicaOptions;

  /** Part A: the log. The primary appends to it, and the backup receives it. */
  entries: LogEntry[] = [];
  /** Part B: how many entries the backup has acknowledged. */
  acknowledged = 0;

  constructor(host: Host, machine: VirtualMachine, devices: ReplicaDevices, options: ReplicaOptions) {
    this.host = host;
    this.machine = machine;
    this.devices = devices;
    this.options = options;
  }

  /** Shown in the timeline of a failure. In part C, the role and the epoch change. */
  status(): ReplicaStatus {
    return { role: this.options.role, epoch: 1 };
  }

  /** The page of a failed run shows this. Keep it in step with your fields. */
  inspect(): ReplicaInspection {
    return { logged: this.entries.length, acknowledged: this.acknowledged };
  }

  /** The primary's loop: runs the guest, and handles each exit. */
  async runLive(): Promise<void> {
    for (;;) await this.answer(await this.machine.run());
  }

  /** Handles one exit. `exit` says why the guest stopped and what it needs. */
  async answer(exit: Exit): Promise<void> {
    throw new NotImplemented(`Primary-backup part A: answering an exit of the kind "${exit.kind}"`);
  }

  /** The backup's loop: injects each logged input at its instruction count. */
  async replay(): Promise<void> {
    throw new NotImplemented('Primary-backup part A: replay');
  }

  /** Handles log entries from the primary. */
  async log(args: LogArgs): Promise<LogReply> {
    void args;
    throw new NotImplemented('Primary-backup part A: taking the log');
  }
}
