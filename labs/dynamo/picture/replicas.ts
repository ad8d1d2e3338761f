import type { NodeId } from '@lockstep/api';
import { brief, findPart } from '@lockstep/test-harness/explain';
import type { Fact, Scene, Text, DiskWriteFact } from '@lockstep/test-harness/explain';
import { itemsOf } from '../src/cart.ts';
import { showData, type DynamoObservation, type Read, type Writing } from '../src/seen.ts';
import { say } from './words.ts';

/** Every value of a test starts with an id in angle brackets. */
const ID = /<[^<>]{1,60}>/g;
/** Longer texts on disk are values, and only their start is searched. */
const SEARCHED = 20_000;

/** A written value. */
export interface Version {
  readonly id: string;
  readonly key: string;
  isReplaced: boolean;
}

/** Names a version: a cart by its items, and a test's value by its number. */
export function nameOf(id: string): Text {
  const items = itemsOf(id);
  if (items === undefined) return brief(id.replace(/-.*/s, ''), 8);
  return items.length === 0 ? say('empty', {}) : items.join(', ');
}

/** Follows the versions on each server's disk. Designs store them in any shape, so we search for their values. */
export class Replicas {
  /** The key of the latest request. */
  key: string | undefined;
  readonly versions = new Map<string, Version>();
  /** Each server's latest answer, by key. */
  readonly answers = new Map<NodeId, Map<string, string>>();
  /** The latest change to a set that each server was asked for. */
  readonly changes = new Map<NodeId, { readonly key: string; readonly text: Text }>();
  /** The servers whose latest answer has an item that a client had removed. */
  readonly revived = new Set<NodeId>();
  /** The versions in each disk entry of each server. */
  readonly #disks = new Map<NodeId, Map<string, readonly Version[]>>();
  /** The items whose latest change was a removal. */
  readonly #removed = new Set<string>();
  readonly #scene: Scene;

  constructor(scene: Scene) {
    this.#scene = scene;
  }

  /** Returns the versions on a server's disk. */
  heldBy(node: NodeId): Version[] {
    return [...new Set([...(this.#disks.get(node)?.values() ?? [])].flat())];
  }

  /** Returns true if the state may have changed. */
  see(fact: Fact<DynamoObservation>): boolean {
    if (fact.kind === 'wrote') return fact.lostMs === undefined && this.#store(fact);
    if (fact.kind !== 'seen' || !('key' in fact.seen)) return false;
    const { node, seen } = fact;
    this.key = seen.key;
    if (seen.kind === 'writing') this.#write(seen);
    if (seen.kind === 'read') this.#read(node, seen);
    if (seen.kind === 'updating' && 'member' in seen.update) {
      const text = say(seen.update.kind, { item: brief(seen.update.member, 8) });
      this.changes.set(node, { key: seen.key, text });
    }
    if (seen.kind === 'data') this.#answer(node, seen.key, showData(seen.data));
    return true;
  }

  #write({ id, key, seen, isRemoval }: Writing): void {
    const [own = id] = id.match(ID) ?? [];
    if (!isRemoval) this.versions.set(own, { id: own, key, isReplaced: false });
    for (const old of seen.flatMap((one) => this.versions.get(one.match(ID)?.[0] ?? '') ?? []))
      old.isReplaced = true;
    const before = seen.flatMap((one) => itemsOf(one) ?? []);
    const after = itemsOf(id) ?? [];
    for (const item of before) if (!after.includes(item)) this.#removed.add(item);
    for (const item of after) if (!before.includes(item)) this.#removed.delete(item);
  }

  #read(node: NodeId, { key, values }: Read): void {
    this.#answer(
      node,
      key,
      values
        .slice(0, 9)
        .map((id) => `[${itemsOf(id)?.join(', ') ?? String(nameOf(id))}]`)
        .join(' ') || '∅',
    );
    if (!this.#scene.isPlayed) return;
    this.#scene.tell(
      say('gets', {
        node,
        values:
          values.length === 0
            ? [say('nothing', {})]
            : values.map((id) => say('version', { value: nameOf(id) })),
      }),
    );
    if (values.length >= 3) this.#scene.reach('three-siblings');
    // A replica that hasn't received the removal yet is only stale.
    const carts = values.map((value) => itemsOf(value) ?? []);
    const item = this.#removed
      .values()
      .find((one) => carts.some((cart) => cart.includes(one)) && carts.some((cart) => !cart.includes(one)));
    this.revived[item === undefined ? 'delete' : 'add'](node);
    if (item === undefined) return;
    this.#scene.tell(say('back', { item }), 'bad');
    this.#scene.reach('removed-item');
  }

  #answer(node: NodeId, key: string, text: string): void {
    this.answers.getOrInsert(node, new Map()).set(key, text);
  }

  #store({ node, entries }: DiskWriteFact): boolean {
    const disk = this.#disks.getOrInsertComputed(node, () => new Map());
    const before = this.#scene.isPlayed ? this.heldBy(node) : [];
    let hasChanged = false;
    for (const [name, value] of entries) {
      const found = this.versionsIn([name, value === undefined ? [] : value]);
      const old = disk.get(name) ?? [];
      hasChanged ||=
        value === undefined || found.length !== old.length || found.some((one, i) => one !== old[i]);
      if (value === undefined || found.length === 0) disk.delete(name);
      else disk.set(name, found);
    }
    const after = this.#scene.isPlayed ? this.heldBy(node) : [];
    for (const { id } of after.filter((one) => !before.includes(one)))
      this.#scene.tell(say('stores', { node, value: nameOf(id) }), 'good');
    if (after.length > Math.max(1, before.length))
      this.#scene.tell(say('has siblings', { node, count: after.length }), 'warn');
    return hasChanged;
  }

  /** Returns the versions in a message or a disk entry. */
  versionsIn(data: unknown): Version[] {
    const found: Version[] = [];
    findPart(data, (part, name) => {
      const text = part instanceof Uint8Array ? new TextDecoder().decode(part.subarray(0, SEARCHED)) : part;
      for (const id of `${name} ${typeof text === 'string' ? text.slice(0, SEARCHED) : ''}`.match(ID) ?? []) {
        const version = this.versions.get(id);
        if (version !== undefined) found.push(version);
      }
      return false;
    });
    return [...new Set(found)];
  }
}
