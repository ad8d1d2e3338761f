import {
  displayWidth,
  Phrases,
  visibleText,
  withShortNames,
  type Failure,
} from '@lockstep/test-harness/trace';
import { rowColumns, localize, type Io } from '../terminal/io.ts';
import { renderTable } from '../terminal/table.ts';

const MAX_NODES = 7;

/** A longer value belongs on the page. */
const MAX_CELL = 36;

/** These states share the first column. */
const STATUS = /^machine\/(down|paused)$|^(raft|replica)\/role$|^job\/state$/;

/** The states that sum a node up, most telling first. */
const COLUMNS = [
  /^inspect\//,
  /^raft\/(commitIndex|lastApplied|snapshot|vote)/,
  /^guest\/(instructions|inputs)/,
  /^fields\/service\..*(num$|shard|applied)/i,
  /^fields\/.*(term$|commit|applied|len\()/i,
  /^fields\/.*(vote|index)/i,
  /^(channel|job)\/|^fields\/(?!(service\.)?(me|dead)$)/,
];

type States = ReadonlyMap<string, ReadonlyMap<string, string>>;

/** Prints the nodes' states at the end of a failed run, with as many columns as fit. */
export function showStateTable(io: Io, failure: Failure): void {
  const states = finalStates(io, failure);
  const shown = (failure.why ?? []).flatMap(({ node = '', from = '' }) => [node, from]).reverse();
  const all = failure.trace?.nodes ?? [];
  const chosen = [...new Set([...shown, ...all])]
    .filter((node) => (states.get(node)?.size ?? 0) > 0)
    // In a large cluster, a node that is merely down would take the place of one that matters.
    .filter(
      (node) =>
        all.length <= MAX_NODES || shown.includes(node) || states.get(node)?.has('machine/down') !== true,
    )
    .slice(0, MAX_NODES);
  const nodes = all.filter((node) => chosen.includes(node));
  if (nodes.length === 0) return;
  const names = [...new Set(nodes.flatMap((node) => [...(states.get(node)?.keys() ?? [])]))];
  const statusOf = (node: string): string =>
    names.flatMap((name) => (STATUS.test(name) ? (states.get(node)?.get(name) ?? []) : [])).join(', ');
  const candidates = COLUMNS.flatMap((pattern) =>
    names.filter((name) => pattern.test(name) && !STATUS.test(name)),
  )
    .map((name) => [
      visibleText(name.slice(name.indexOf('/') + 1)),
      ...nodes.map((node) => states.get(node)?.get(name) ?? ''),
    ])
    .filter(
      (cells) =>
        widthOf(cells) <= MAX_CELL && cells.slice(1).some((cell) => cell !== '' && cell !== 'unlocked'),
    );
  const first = [
    localize(io, 'At the end'),
    ...nodes.map((node) => `${visibleText(node).padEnd(widthOf(nodes))}  ${statusOf(node)}`),
  ];
  const columns = [first];
  let room = rowColumns(io) - 2 - widthOf(first);
  for (const cells of candidates) {
    if (widthOf(cells) + 2 > room || columns.some(([title]) => title === cells[0])) continue;
    columns.push(cells);
    room -= widthOf(cells) + 2;
  }
  if (columns.length === 1 && nodes.every((node) => statusOf(node) === '')) return;
  const rows = nodes.map((_, i) => columns.map((cells) => cells[i + 1] ?? ''));
  io.out('');
  for (const line of renderTable(
    io,
    columns.map(([title = '']) => ({ title })),
    rows,
  ).split('\n'))
    io.out(`  ${line}`);
}

function finalStates(io: Io, failure: Failure): States {
  const phrases = new Phrases(failure.phrases);
  const states = new Map<string, Map<string, string>>();
  for (const [, , node, name, value] of failure.states ?? []) {
    if (![STATUS, ...COLUMNS].some((pattern) => pattern.test(name))) continue;
    const own = states.getOrInsertComputed(node, () => new Map());
    const text = value === null ? undefined : phrases.of(value);
    if (text === undefined) own.delete(name);
    else
      own.set(
        name,
        visibleText(typeof text === 'string' ? withShortNames(text, failure.seed) : localize(io, text)),
      );
  }
  return states;
}

function widthOf(cells: readonly string[]): number {
  return Math.max(...cells.map((cell) => displayWidth(cell)));
}
