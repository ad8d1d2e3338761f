import type { Device } from '@lockstep/test-harness/suite';
import { QUICK_DISK_MS, Storage } from '../../src/storage.ts';
import { Switch } from '../../src/switch.ts';

/** Reads the addressee of a key/value guest's packet from its first four bytes. */
function clientOf(packet: Uint8Array): number {
  return packet.length < 4 ? 0 : new DataView(packet.buffer, packet.byteOffset).getUint32(0, true);
}

/** Creates the devices of a test: the clients' switch and the shared storage. */
export function devices(): Readonly<Record<string, Device>> {
  return { switch: new Switch('n1', clientOf), storage: new Storage('n1', 128, QUICK_DISK_MS) };
}
