import { isDeviceCall, type TraceEvent } from './event.ts';

/** A packet between a node and a device's remote end, such as a client. That side has a lane, but is no node. */
export interface Packet {
  readonly from: string;
  readonly to: string;
  readonly farSide: string;
}

/** Returns the packet that an event sends or receives through a device. */
export function packetOf(event: TraceEvent): Packet | undefined {
  const { kind, node, phrase } = event;
  const farSide = kind === 'device' ? phrase?.values['farSide'] : undefined;
  if (typeof farSide !== 'string' || node === undefined) return undefined;
  return isDeviceCall(event) ? { from: node, to: farSide, farSide } : { from: farSide, to: node, farSide };
}
