import { connect } from 'node:net';
import type { Socket } from 'node:net';
import { encodeReply } from '../../src/redis/reply.ts';
import type { Request } from '../../src/redis/request-reader.ts';

/** A client that returns replies exactly as the server sent them. */
export class RespClient {
  readonly #socket: Socket;
  readonly #waiting: ((reply: string) => void)[] = [];
  #text = '';

  /** @param at a port of this machine, or the path of a socket. */
  constructor(at: number | string) {
    this.#socket = typeof at === 'number' ? connect(at, '127.0.0.1').setNoDelay() : connect(at);
    this.#socket.setEncoding('latin1').on('data', (more: string) => {
      this.#text += more;
      for (let end = endOf(this.#text, 0); end <= this.#text.length; end = endOf(this.#text, 0)) {
        this.#waiting.shift()?.(this.#text.slice(0, end));
        this.#text = this.#text.slice(end);
      }
    });
    this.#socket.on('close', () => this.#waiting.splice(0).forEach((resolve) => resolve('closed')));
  }

  /** Sends one pipeline. */
  send(requests: readonly Request[]): Promise<string[]> {
    this.#socket.write(requests.map((request) => encodeReply(request, 2)).join(''), 'latin1');
    return Promise.all(requests.map(() => new Promise<string>((resolve) => this.#waiting.push(resolve))));
  }

  close(): void {
    this.#socket.destroy();
  }
}

/** Returns the end of the reply that starts at `from`. It lies past the text if the reply is incomplete. */
function endOf(text: string, from: number): number {
  const lineEnd = text.indexOf('\r\n', from);
  if (lineEnd < 0) return Infinity;
  const count = Number(text.slice(from + 1, lineEnd));
  let end = lineEnd + 2;
  if (text[from] === '$' && count >= 0) return end + count + 2;
  if (text[from] === '*') for (let n = 0; n < count; n++) end = endOf(text, end);
  return end;
}
