/* MIT's limits are in bytes of gob. This applies gob's rules to the text that guest/codec has written instead. */
import type { GoServer } from './server.ts';
import { isLines } from './state.ts';

/** Our commands and values have a nonce, and are longer than MIT's. */
const [COMMAND, VALUE] = [/#[\da-f]{16}/g, /[\da-f]{16}/];
/** A command of MIT's Raft tests is a random `int` in an interface. */
const BYTES = { command: 16, value: 12, longestString: 64, message: 3, struct: 16, field: 5, collection: 14 };
/** gob names a type in an interface by its package's path. These are the folders above MIT's nested packages. */
const PARENTS: Readonly<Record<string, string>> = {
  rsm: 'kvraft1/',
  rpc: 'kvsrv1/',
  shardrpc: 'shardkv1/shardgrp/',
};
const TYPE_NAME = /^(?:\*?[a-z]\w*\.[A-Za-z]\w*|(?:\[\])?(?:u?int\d*|bool|float\d+|string))$/;

/** Returns the size that a server's state or snapshot would have in MIT's tests. */
export function savedBytes(server: GoServer | undefined, what: keyof GoServer['saved']): number {
  return server === undefined ? 0 : sizeInGob(server.saved[what]);
}

/** Returns the size of the values that one encoder has written. Only empty data has size 0. */
export function sizeInGob(text: string): number {
  return new GobSizes().of(Buffer.from(text, 'latin1'));
}

/** The entries of a log, each with a tab before it and a comma after it, and what they add up to. */
class Entries {
  text = '';
  count = 0;
  bytes = 0;
  readonly described = new Map<string, number>();
}

/**
 * Measures the successive states of one server, for its `RaftStateSize`. Solutions call that after each command or in a
 * loop, so this measures only the entries that are new. The result never depends on earlier calls.
 */
export class GobSizes {
  #latest = { data: Buffer.alloc(0), bytes: 0 };
  readonly #logs: (Entries | undefined)[] = [];

  /** See {@link sizeInGob}. */
  of(data: Buffer): number {
    if (!data.equals(this.#latest.data)) {
      const bytes = Math.ceil(this.#measure(data.toString('latin1')));
      this.#latest = { data: Buffer.from(data), bytes: Math.max(bytes, Math.sign(data.length)) };
    }
    return this.#latest.bytes;
  }

  #measure(text: string): number {
    if (!isLines(text)) return lowEstimate(text);
    const described = new Map<string, number>();
    const values = sum([...text.split('\n').slice(0, -1).entries()], ([number, line]) => {
      if (/^\w+ gob=/.test(line)) return lowEstimate(`${line}\n`);
      try {
        return BYTES.message + this.#valueSize(number, line.slice(line.indexOf('=') + 1), described);
      } catch {
        // A solution's own format can look like ours.
        return lowEstimate(line);
      }
    });
    return values + sum([...described.values()], (bytes) => bytes);
  }

  #valueSize(line: number, json: string, described: Map<string, number>): number {
    const [open, close] = [json.indexOf('\t'), json.indexOf('\r')];
    if (open < 0 || close < open) return sizeOf(JSON.parse(json), described);
    const text = `${json.slice(open, close)},`;
    const known = this.#logs[line];
    const log = known !== undefined && text.startsWith(known.text) ? known : new Entries();
    const added = JSON.parse(`[${text.slice(log.text.length, -1)}]`) as unknown[];
    log.bytes += sum(added, (entry) => sizeOf(entry, log.described));
    log.count += added.length;
    log.text = text;
    this.#logs[line] = log;
    for (const [type, bytes] of log.described) described.set(type, bytes);
    // A list of one small number keeps the log's place. It takes two bytes.
    const around = sizeOf(JSON.parse(`${json.slice(0, open)}0${json.slice(close)}`), described) - 2;
    return around + integerSize(log.count) + log.bytes;
  }
}

/** @param described gets the size of each type's description, which an encoder writes only once. */
function sizeOf(value: unknown, described: Map<string, number>): number {
  // A sign would take one more bit, but versions have none.
  if (typeof value === 'number') return integerSize(Math.abs(value));
  if (typeof value === 'string') return stringSize(value);
  if (typeof value !== 'object' || value === null) return 1;
  const inner = (part: unknown): number => sizeOf(part, described);
  const [keys, parts] = [Object.keys(value), Object.values(value) as unknown[]];
  const [name = ''] = keys;
  if (keys.length === 1 && TYPE_NAME.test(name)) {
    const folder = /^\w+(?=\.)/.exec(name)?.[0];
    const path = folder === undefined ? '' : `6.5840/${PARENTS[folder] ?? ''}`;
    return 1 + path.length + name.length + BYTES.message + sum(parts, inner);
  }
  if (keys.length > 0 && keys.every((key) => /^[A-Z]\w*$/.test(key))) {
    described.set(keys.join(), BYTES.struct + sum(keys, (key) => BYTES.field + key.length));
    // gob leaves out a field that is zero or empty.
    const sent = parts.filter((part) => (Array.isArray(part) ? part.length > 0 : Boolean(part)));
    return sent.length + sum(sent, inner) + 1;
  }
  described.set(Array.isArray(value) ? '[]' : 'map', BYTES.collection);
  return integerSize(parts.length) + sum(parts, inner) + (Array.isArray(value) ? 0 : sum(keys, stringSize));
}

function stringSize(text: string): number {
  // The codec quotes a large integer, and any key of a map. Most are ids of type int64.
  if (/^"?-?\d{2,20}"?$/.test(text)) return integerSize(2 * Math.abs(Number(text.replaceAll('"', ''))));
  // A snapshot of the Raft lab's service has many commands.
  const commands = text.match(COMMAND)?.length;
  if (commands !== undefined) return commands * BYTES.command;
  return VALUE.test(text) ? BYTES.value : 1 + Math.min(text.length, BYTES.longestString);
}

function integerSize(unsigned: number): number {
  return unsigned < 128 ? 1 : 1 + Math.min(8, Math.ceil(Math.round(unsigned).toString(16).length / 2));
}

function sum<T>(items: readonly T[], size: (item: T) => number): number {
  return items.reduce((total, item) => total + size(item), 0);
}

/** For data in which we can't find our long commands. */
function lowEstimate(state: string): number {
  if (!isLines(state)) return state.length / 4;
  let size = 0;
  // The codec has left these values to gob.
  const plain = state.replace(/^\w+ gob=(.*)/gm, (_, bytes: string) => {
    size += bytes.replace(/\\u..../g, '.').length / 4;
    return '';
  });
  const values = plain.replace(/^[^\n=]+=|"\w+":/gm, '');
  for (const [value] of values.matchAll(/"(?:\\.|[^"\\])*"|[1-9]\d*|true/g))
    size += value.startsWith('"') ? Math.min(value.length, BYTES.value) : 2;
  return size;
}
