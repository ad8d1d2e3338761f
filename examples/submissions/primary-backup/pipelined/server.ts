import type { Host, Output, ReplicaDevices, ReplicaOptions, VirtualMachine } from '@lockstep/api';
import type { Card } from './card.ts';

export interface Server {
  readonly host: Host;
  readonly machine: VirtualMachine;
  readonly devices: ReplicaDevices;
  readonly options: ReplicaOptions;
  /** Incoming packets for the live replica. */
  readonly card: Card;
}

export interface Legacy {
  readonly time: number;
  readonly unsent: readonly Output[];
  readonly armedMs: number;
}
