import type { Reader, Writer } from '../bytes.ts';
import { MAX_PACKET_BYTES, PACKET_QUEUE_LENGTH, type Exit } from '../machine.ts';
import type { Memory } from '../memory.ts';

/** The network card. It queues incoming packets and sends packets from memory. */
export class Network {
  sendAddress = 0;
  #queue: Uint8Array[] = [];
  readonly #memory: Memory;

  constructor(memory: Memory) {
    this.#memory = memory;
  }

  /** The length of the next packet, or 0 if there is none. */
  get receiveLength(): number {
    return this.#queue[0]?.length ?? 0;
  }

  /** Adds a packet to the queue. Returns false if the queue is full. */
  deliver(packet: Uint8Array): boolean {
    if (this.#queue.length >= PACKET_QUEUE_LENGTH) return false;
    this.#queue.push(packet.slice());
    return true;
  }

  /** Moves the next packet to memory. Returns false if there is no packet or the address is invalid. */
  take(address: number): boolean {
    const packet = this.#queue[0];
    const offset = this.#memory.offsetOf(address);
    if (packet === undefined || !this.#memory.holds(offset, packet.length)) return false;
    this.#queue.shift();
    this.#memory.write(offset, packet);
    return true;
  }

  /** Sends bytes from `sendAddress`. Returns undefined if the address or length is invalid. */
  send(length: number): Exit | undefined {
    const offset = this.#memory.offsetOf(this.sendAddress);
    if (length === 0 || length > MAX_PACKET_BYTES || !this.#memory.holds(offset, length)) return undefined;
    return { kind: 'output', packet: this.#memory.read(offset, length) };
  }

  save(writer: Writer): void {
    writer.word(this.sendAddress);
    writer.word(this.#queue.length);
    for (const packet of this.#queue) writer.bytes(packet);
  }

  restore(reader: Reader): void {
    this.sendAddress = reader.unsigned();
    this.#queue = [];
    for (let left = reader.unsigned(); left > 0; left--) this.#queue.push(reader.bytes());
  }
}
