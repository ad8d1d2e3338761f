import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { Unit } from './leads.ts';
import { formatMs } from '../text/index.ts';
import { cut, MAX_NAME } from '../trace/bounded.ts';
import { describeByNode, folderOfKey, groupBy, MAX_KINDS, NAMED_PARTS, nameOfKeys } from './footprint.ts';
import { say } from './words.ts';

/** A message that a node has sent, or a batch that it has submitted to its disk. */
export interface Item {
  readonly kind: 'request' | 'reply' | 'write';
  readonly node: NodeId;
  /** The receiver of a message. */
  readonly to?: NodeId;
  readonly scope: string;
  /** The method, or the kinds of keys. */
  readonly name: string;
  /** The kinds of keys in a batch. */
  readonly keys?: readonly string[];
  readonly bytes: number;
}

/** The parts that make up a measured amount. */
export interface Breakdown {
  readonly sentence: Sentence;
  readonly fromMs: number;
  readonly toMs: number;
  /** The method, or the kinds of keys, with the largest share. */
  readonly largest: string;
}

/** A point at which the test read the counters. */
interface Reading {
  readonly atMs: number;
  /** The number of items recorded up to that point. */
  readonly position: number;
  readonly scope: string | undefined;
}

type Counted = Exclude<Unit, 'disk'>;

/** A node is named only if it's involved in at least this fraction of the total. */
const HUB_SHARE = 0.8;

/** In a smaller cluster, one node can be involved in most messages just by chance. */
const MIN_NODES_AROUND_HUB = 4;

const START: Reading = { atMs: 0, position: 0, scope: undefined };

/** Records a run's messages and disk writes, so that a report can break down a measured amount. */
export class Traffic {
  readonly #items: Item[] = [];
  readonly #readings: Reading[] = [START];
  /** The nodes whose counters the test read most recently, latest first. `undefined` stands for all nodes. */
  #readNodes: (NodeId | undefined)[] = [];

  add(item: Item): void {
    this.#items.push(item);
  }

  /** Records that the test has read the counters, which starts or ends a measurement. */
  read(atMs: number, scope: string | undefined, node: NodeId | undefined): void {
    const last = this.#readings.at(-1);
    const reading = { atMs, position: this.#items.length, scope };
    const isNew = last?.atMs !== atMs || last.position !== reading.position;
    this.#readNodes = [...new Set([node, ...(isNew ? [] : this.#readNodes)])];
    if (isNew) this.#readings.push(reading);
    else if (last.scope !== scope) this.#readings.splice(-1, 1, { ...reading, scope: undefined });
  }

  /**
   * Breaks down the latest measurement, which ends at the last reading of the counters. The measurement starts at
   * whichever earlier reading makes the total equal `value`. If there is no such reading, for example because `value`
   * is an average, it starts at the second-to-last reading. If the test measured a single node, only that node's
   * items count.
   */
  describeMeasured(unit: Counted, value: number): Breakdown | undefined {
    const end = this.#readings.at(-1) ?? START;
    const from = (start: Reading, node: NodeId | undefined): Breakdown | undefined =>
      describe(
        unit,
        ofNode(this.#select(unit, start.position, end.position, end.scope), node),
        start.atMs,
        end.atMs,
      );
    const only = this.#readNodes.length === 1 ? this.#readNodes[0] : undefined;
    for (const node of new Set([only, ...this.#readNodes])) {
      const start = this.#startOf(unit, value, node);
      if (start !== undefined) return from(start, node);
    }
    return from(this.#readings.at(-2) ?? START, only);
  }

  /**
   * Finds the latest reading such that the items after it add up to `value`. It counts one node's items, or all if
   * `node` is undefined.
   */
  #startOf(unit: Counted, value: number, node: NodeId | undefined): Reading | undefined {
    const end = this.#readings.at(-1) ?? START;
    let [sum, position] = [0, end.position];
    return this.#readings.slice(0, -1).findLast((reading) => {
      sum += amountOf(unit, ofNode(this.#select(unit, reading.position, position, end.scope), node));
      position = reading.position;
      return sum === value;
    });
  }

  /** Breaks down the whole run so far. */
  describeAll(unit: Counted, nowMs: number): Breakdown | undefined {
    return describe(unit, this.#select(unit, 0, this.#items.length, undefined), 0, nowMs);
  }

  #select(unit: Counted, from: number, to: number, scope: string | undefined): Item[] {
    return this.#items
      .slice(from, to)
      .filter((item) => counts(unit, item) && (scope === undefined || item.scope === scope));
  }
}

function ofNode(items: readonly Item[], node: NodeId | undefined): readonly Item[] {
  return node === undefined ? items : items.filter((item) => item.node === node);
}

function counts(unit: Counted, { kind }: Item): boolean {
  if (unit === 'writes') return kind === 'write';
  return unit === 'calls' ? kind === 'request' : kind !== 'write';
}

function amountOf(unit: Counted, items: readonly Item[]): number {
  return unit === 'bytes' ? items.reduce((sum, { bytes }) => sum + bytes, 0) : items.length;
}

function describe(
  unit: Counted,
  items: readonly Item[],
  fromMs: number,
  toMs: number,
): Breakdown | undefined {
  if (items.length === 0) return undefined;
  const groups = groupBy(withFewNames(items), ({ kind, name }) => `${kind} ${name}`);
  groups.sort((a, b) => amountOf(unit, b) - amountOf(unit, a));
  const named = groups.slice(0, NAMED_PARTS).map((group) => describeGroup(unit, group));
  const rest = amountOf(unit, groups.slice(NAMED_PARTS).flat());
  const parts = rest === 0 ? named : [...named, say('rest', { amount: rest })];
  const byName = say(unit, { from: formatMs(fromMs), to: formatMs(toMs), parts });
  const sentence = unit === 'writes' ? say('sentences', { parts: [byName, describeWriters(items)] }) : byName;
  return { sentence, fromMs, toMs, largest: groups[0]?.[0]?.name ?? '' };
}

/** If writes touch many different keys, names them by their folders instead. */
function withFewNames(items: readonly Item[]): readonly Item[] {
  if (new Set(items.flatMap(({ keys = [] }) => keys)).size <= MAX_KINDS) return items;
  const nameOf = (key: string): string => (key.includes('/') ? folderOfKey(key) : key);
  return items.map((item) => ({ ...item, name: nameOfKeys((item.keys ?? []).map(nameOf)) }));
}

function describeWriters(writes: readonly Item[]): Sentence {
  const amounts = new Map<NodeId, number>();
  for (const { node } of writes) amounts.set(node, (amounts.get(node) ?? 0) + 1);
  return say('writers', { parts: describeByNode([...amounts]) });
}

function describeGroup(unit: Counted, group: readonly Item[]): Sentence {
  const amount = amountOf(unit, group);
  const [main] = groupBy(group, ({ node }) => node).find((own) => 3 * amountOf(unit, own) > 2 * amount) ?? [];
  const method = cut(group[0]?.name ?? '', MAX_NAME);
  const values = {
    count: group.length,
    name: group[0]?.kind === 'reply' ? say('replies', { method }) : method,
    sender: main === undefined ? describeHub(unit, group) : say('mostly from', { node: main.node }),
  };
  if (unit === 'writes') return say('written', { count: group.length, keys: method });
  return unit === 'bytes' ? say('measured', { ...values, bytes: amount }) : say('counted', values);
}

/** Names the node that sent or received nearly all messages in a group, unless the group involves too few nodes. */
function describeHub(unit: Counted, group: readonly Item[]): Sentence | '' {
  const nodes = new Set(group.flatMap(({ node, to }) => (to === undefined ? [] : [node, to])));
  const amount = amountOf(unit, group);
  const hubs = [...nodes].filter((hub) => {
    const own = group.filter(({ node, to }) => node === hub || to === hub);
    return amountOf(unit, own) >= HUB_SHARE * amount;
  });
  const [node] = hubs;
  return node === undefined || hubs.length > 1 || nodes.size < MIN_NODES_AROUND_HUB
    ? ''
    : say('mostly with', { node });
}
