import { writeSync } from 'node:fs';
import type { PrivilegedFunctions } from './drop-privileges.ts';
import { cpuMs } from './cpu-clock.ts';
import { HEARTBEAT_MS } from '../protocol/wire.ts';
import type { ChildMessage } from '../protocol/wire.ts';

/** The child's only output: lines of JSON on file descriptor 3. */
export class ResultChannel {
  readonly #token: string;
  readonly #privileged: PrivilegedFunctions;
  readonly #beganCpuMs = cpuMs();
  #lastMs = 0;

  constructor(token: string, privileged: PrivilegedFunctions) {
    this.#token = token;
    this.#privileged = privileged;
  }

  send(message: ChildMessage): void {
    this.#lastMs = this.nowMs();
    const bytes = Buffer.from(`${JSON.stringify({ token: this.#token, ...message })}\n`);
    for (let sent = 0; sent < bytes.length;) sent += writeSome(bytes, sent);
  }

  /** Sends a heartbeat if nothing was sent for a while. */
  beat(): void {
    if (this.nowMs() - this.#lastMs > HEARTBEAT_MS) this.send({ kind: 'beat', cpuMs: this.cpuMs() });
  }

  /** Returns the CPU time since the request arrived, in ms. */
  cpuMs(): number {
    return cpuMs() - this.#beganCpuMs;
  }

  /** Returns the real time in ms. */
  nowMs(): number {
    return Number(this.#privileged.hrtime() / 1000n) / 1000;
  }
}

function writeSome(bytes: Uint8Array, from: number): number {
  try {
    return writeSync(3, bytes, from);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EAGAIN') return 0;
    throw error;
  }
}
