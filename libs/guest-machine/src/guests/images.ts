import { IMAGES } from './images.generated.ts';

/**
 * The built-in guest programs.
 *
 * - `echo` sends back each packet.
 * - `counter` replies to each packet of at least eight bytes with its first eight bytes and the number of packets so
 *   far.
 * - `gauge` does the same after the amount of work given in the packet's third word. It also counts waiting packets.
 * - `kv` is the key/value server described in {@link KvRequest}.
 * - `disk` handles a packet `client:4 number:4` by writing random words to 16 sectors and reading them back. It
 *   replies with `client:4 number:4 wrong:4 checksum:4`.
 * - `compute` runs for 33 million instructions, prints checksums and halts.
 * - `corners` runs every instruction on edge-case values, prints checksums and halts.
 */
export type GuestName = keyof typeof IMAGES;

/** The images that have already been decoded. */
const decoded = new Map<GuestName, Uint8Array>();

/** Returns a guest's executable for {@link MachineOptions.image}. Every guest fits in the default memory size. */
export function guestImage(name: GuestName): Uint8Array {
  return decoded.getOrInsertComputed(name, () => Uint8Array.fromBase64(IMAGES[name])).slice();
}

/** Returns true if there is a guest with this name. */
export function isGuestName(name: string): name is GuestName {
  return Object.hasOwn(IMAGES, name);
}
