import type { Writable } from 'node:stream';
import type { Logger, NodeId } from '@lockstep/api';
import type { BootLifetime } from './boot-lifetime.ts';
import { ignore } from './promises.ts';

/** How many bytes may queue up for a slow reader. Further lines are dropped and counted. */
const MAX_BACKLOG_BYTES = 1_048_576;
const MAX_LINE_CHARACTERS = 65_536;

/** Streams that already have an error listener. A failing log must not crash the node. */
const guarded = new WeakSet<Writable>();

type Level = 'debug' | 'info' | 'warn';

/**
 * A node's log. Each line is a JSON object with `time` (wall clock), `atMs` (the node's clock), `node`, `scope`,
 * `level`, `message` and `data`. Logging never throws or blocks.
 */
export class LogLines {
  readonly #out: Writable;
  readonly #node: NodeId;
  readonly #now: () => number;
  #dropped = 0;

  constructor(out: Writable, node: NodeId, now: () => number) {
    this.#out = out;
    this.#node = node;
    this.#now = now;
    if (!guarded.has(out)) {
      guarded.add(out);
      out.on('error', ignore);
    }
  }

  write(scope: string, level: Level, message: string, data?: unknown): void {
    if (!this.#out.writable) return;
    if (this.#out.writableLength > MAX_BACKLOG_BYTES) {
      this.#dropped++;
      return;
    }
    const head = {
      time: new Date().toISOString(),
      atMs: Math.round(this.#now() * 1000) / 1000,
      node: this.#node,
      ...(scope === '' ? {} : { scope }),
      level,
      message: String(message),
      ...(this.#dropped === 0 ? {} : { dropped: this.#dropped }),
    };
    this.#dropped = 0;
    this.#out.write(`${toLine(head, data)}\n`);
  }

  /** The logger of one scope. */
  scope(scope: string, lifetime: BootLifetime): Logger {
    const at =
      (level: Level) =>
      (message: string, data?: unknown): void => {
        if (lifetime.isAlive) this.write(scope, level, message, data);
      };
    return { debug: at('debug'), info: at('info'), warn: at('warn') };
  }
}

function toLine(head: object, data: unknown): string {
  const line = toJson(data === undefined ? head : { ...head, data });
  if (line !== undefined && line.length <= MAX_LINE_CHARACTERS) return line;
  const why = line === undefined ? '(not printable)' : `(too long: ${line.length} characters)`;
  const short = toJson({ ...head, data: why });
  if (short !== undefined && short.length <= MAX_LINE_CHARACTERS) return short;
  return JSON.stringify({ ...head, message: '(too long)' });
}

/** Returns undefined if the value is cyclic or has a getter that throws. */
function toJson(value: object): string | undefined {
  try {
    return JSON.stringify(value, printable);
  } catch {
    return undefined;
  }
}

/** Converts values that JSON can't represent. */
function printable(_key: string, value: unknown): unknown {
  if (typeof value === 'bigint') return `${value}n`;
  if (typeof value === 'number' && !Number.isFinite(value)) return String(value);
  if (typeof value === 'function') return '(a function)';
  if (typeof value === 'symbol') return '(a symbol)';
  if (value instanceof Uint8Array) return `0x${value.toHex()}`;
  if (value instanceof Error) return value.stack ?? `${value.name}: ${value.message}`;
  return value;
}
