import type { NodeId } from '@lockstep/api';
import { cut } from '../trace/bounded.ts';
import type { Stamp } from '../trace/record.ts';
import type { Scene } from './painter.ts';
import type { Chip, Point, Text, Token, Wire } from './parts.ts';
import { say } from './words.ts';

/** The height of a token, with the gap below it. */
export const TOKEN_STEP = 26;

/** An ellipse. */
export interface Oval extends Point {
  readonly across: number;
  readonly down: number;
}

/** Returns the point at a share of a full turn, clockwise from the top. */
export function onOval({ x, y, across, down }: Oval, turn: number): Point {
  const angle = 2 * Math.PI * turn;
  return { x: Math.round(x + across * Math.sin(angle)), y: Math.round(y - down * Math.cos(angle)) };
}

/** Returns a wire from each of `some` to each of `others`, once for each pair. */
export function wires(some: readonly NodeId[], others: readonly NodeId[] = some): Wire[] {
  return some.flatMap((a, i) =>
    others
      .filter((b) => !some.slice(0, i + 1).includes(b))
      .map((b): Wire => ({ kind: 'wire', id: `wire ${a} ${b}`, ends: [a, b] })),
  );
}

/**
 * Returns at most `most` nodes, in their order. It prefers the node of the violation, then the nodes with the highest
 * rank, and then the others that the violation mentions.
 */
export function pickNodes(
  { violation }: Scene,
  nodes: readonly NodeId[],
  most: number,
  rankOf: (node: NodeId) => number = () => 0,
): NodeId[] {
  if (nodes.length <= most) return [...nodes];
  const isMentioned = (node: NodeId): boolean => violation?.events?.some((one) => one.node === node) === true;
  const scoreOf = (node: NodeId): number =>
    node === violation?.node ? 1e9 : 2 * rankOf(node) + Number(isMentioned(node));
  const kept = nodes.toSorted((a, b) => scoreOf(b) - scoreOf(a)).slice(0, most);
  return nodes.filter((node) => kept.includes(node));
}

/** True if a result that a client gets at this moment is the one that breaks a safety property. */
export function isWrongResult({ violation }: Scene, { node, atMs }: Stamp): boolean {
  if (violation?.kind !== 'safety') return false;
  // A judge that decides at the end of the run names the events. The last one completes the contradiction.
  const [last] = (violation.events ?? []).toSorted((a, b) => b.atMs - a.atMs);
  return (
    atMs === violation.atMs ||
    (violation.property === 'linearizability' && last?.node === node && last.atMs === atMs)
  );
}

/** A place for tokens. The point is its top left corner. */
export interface Grid extends Point {
  readonly id: string;
  /** The width of a column. */
  readonly step: number;
  readonly columns: number;
  readonly rows: number;
}

/** A chip that can become a token. */
export type UnplacedChip = Chip & Pick<Token, 'id' | 'isLocked'>;

/** Places chips row by row. If they don't fit, the last place counts the rest. */
export function inGrid(chips: readonly UnplacedChip[], { id, x, y, step, columns, rows }: Grid): Token[] {
  const room = columns * rows;
  const rest: UnplacedChip = { id: `${id} rest`, text: `+${chips.length - room + 1}`, look: 'bare' };
  return (chips.length > room ? [...chips.slice(0, room - 1), rest] : chips).map((chip, i) => ({
    ...chip,
    kind: 'token',
    x: Math.round(x + step * ((i % columns) + 0.5)),
    y: y + TOKEN_STEP * (Math.floor(i / columns) + 0.5),
    width: step - 4,
  }));
}

/** Returns a text without an outline, centred on a point. */
export function label(id: string, text: Text, { x, y }: Point, width: number): Token {
  return { kind: 'token', id, text, x, y, width, look: 'bare' };
}

/** Returns a label that counts what a picture leaves out, or nothing. */
export function leftOut(id: string, count: number, place: Point): Token[] {
  return count > 0 ? [label(id, say('more', { count }), place, 90)] : [];
}

/** Returns the last chips of a list, after one that counts the earlier ones. */
export function lastOf(chips: readonly Chip[], most: number): Chip[] {
  if (chips.length <= most) return [...chips];
  return [{ text: `+${chips.length - most + 1}`, look: 'bare' }, ...chips.slice(1 - most)];
}

/** A token with a nonce. Its start is enough for a page to replace it with its short name. */
const NONCE = /<([0-9a-f]{8})[0-9a-f]{8}\.*>/g;

function noncesIn(text: string): string[] {
  return [...text.matchAll(NONCE)].map(([, start]) => `<${start}>`);
}

/** Shortens a value. Tests put their values in angle brackets, and the first characters tell them apart. */
export function brief(value: string, characters = 4): string {
  const [nonce] = value.startsWith('<') ? noncesIn(`${value.slice(0, 17)}>`) : [];
  if (nonce !== undefined) return nonce;
  const bare = value.slice(0, 200).replace(/^<|>.*$/gs, '');
  return bare.length <= characters ? bare : bare.slice(0, characters);
}

/** Shortens a value to its end. Each of a test's tokens keeps its first characters. */
export function endOf(value: string): string {
  const nonces = noncesIn(value.slice(-400));
  if (nonces.length > 0) return (nonces.length > 3 ? '…' : '') + nonces.slice(-3).join('');
  const text = value
    .slice(-400)
    .replace(/<([^<>]{0,4})[^<>]*>/g, '$1 ')
    .trim();
  return text.length <= 14 ? text : `…${text.slice(-13)}`;
}

/** The rest of the token in which two values differ and the next token, or else a few characters. */
const AFTER_DIFFERENCE = /^(?:[^>]{0,40}>){1,2}|^.{0,6}/s;

/** The dots that make a test's token large. */
const PADDING = /\.{8,}>/g;

/**
 * Returns a function that shortens a value to the place where `a` and `b` first differ. Use it for values that a
 * picture shows side by side: their ends are often equal.
 */
export function whereTheyDiffer(a: string, b: string): (value: string) => string {
  if (a === b) return endOf;
  const at = firstDifference(a.replace(PADDING, '>'), b.replace(PADDING, '>'));
  const inTokens = (padded: string): string => {
    const value = padded.replace(PADDING, '>');
    const end = at + (AFTER_DIFFERENCE.exec(value.slice(at))?.[0].length ?? 0);
    return endOf(value.slice(0, end)) + (end < value.length ? '…' : '');
  };
  if (inTokens(a) !== inTokens(b)) return inTokens;
  // The difference is in a part that short tokens leave out.
  const start = Math.max(0, firstDifference(a, b) - 3);
  return (value) => `${start > 0 ? '…' : ''}${cut(value.slice(start), 14)}`;
}

function firstDifference(a: string, b: string): number {
  let same = 0;
  while (same < a.length && a[same] === b[same]) same++;
  return same;
}

/** Returns the value for a player's next write: a to z, then a1 to z1, and so on. */
export function nthValue(count: number): string {
  return String.fromCharCode(97 + (count % 26)) + (count < 26 ? '' : Math.floor(count / 26));
}
