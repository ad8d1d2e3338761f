import { NotImplemented, PRIMARY_BACKUP_CONTRACT } from '@lockstep/api';
import type {
  Host,
  Replica,
  ReplicaDevices,
  ReplicaOptions,
  ReplicaStatus,
  VirtualMachine,
} from '@lockstep/api';

/** The version of the contract that this file targets. */
export const contract = PRIMARY_BACKUP_CONTRACT;

/**
 * Creates one server's replica, once per boot. `ReplicaFactory` in @lockstep/api describes the arguments, and the
 * handout (labs/primary-backup/README.md) explains the rest.
 */
export default function createReplica(
  host: Host,
  machine: VirtualMachine,
  devices: ReplicaDevices,
  options: ReplicaOptions,
): Replica {
  // Part A: the primary runs the machine, handles its exits and sends the log. The backup replays the log.
  void [host, machine, devices, options];
  return {
    status(): ReplicaStatus {
      throw new NotImplemented('Primary-backup part A: status()');
    },
  };
}
