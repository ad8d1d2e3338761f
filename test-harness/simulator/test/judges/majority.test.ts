import { describe, expect, test } from 'vitest';
import { majority, type MajorityEvent } from '../../src/judges/index.ts';
import type { Moment } from '../../src/suite/index.ts';
import { HappenedBefore } from '../../src/world/happened-before.ts';

interface Seen {
  readonly kind: 'seen';
  readonly event: MajorityEvent;
}

/** A set of servers and a judge that watches them. Each step is a separate event. */
class Scene {
  readonly #world = { sequence: 0, node: (id: string) => ({ index: this.#ids.indexOf(id) }) };
  readonly #ids: readonly string[];
  readonly #past: HappenedBefore;
  readonly #judge;
  /** The servers that have an unfinished disk write. */
  readonly writing = new Set<string>();
  /** The message of the last violation. */
  message: string | undefined;

  constructor(servers: number, others: readonly string[] = []) {
    const ids = Array.from({ length: servers }, (_, i) => `n${i + 1}`);
    this.#ids = [...ids, ...others];
    this.#past = new HappenedBefore(this.#world, this.#ids.length);
    const isWriting = (node: string): boolean => this.writing.has(node);
    this.#judge = majority<Seen>(
      { servers: ids, causality: () => this.#past, isWriting },
      ({ event }) => event,
    );
    for (const id of ids) {
      this.#world.sequence++;
      this.#past.booted(id);
    }
  }

  /**
   * Reports an observation from a server or client at the end of its current event. Returns the violated property.
   */
  shows(node: string, event: MajorityEvent, boot = 1): string | undefined {
    const moment: Moment = { node, boot, atMs: 0, sequence: this.#world.sequence };
    const violation = this.#judge.observe({ kind: 'seen', event }, moment);
    this.message = violation?.message;
    return violation?.property;
  }

  /** An event in which a node sends something that arrives at once. */
  says(from: string, to: string): this {
    this.#world.sequence++;
    const past = this.#past.sent(this.#ids.indexOf(from));
    this.#world.sequence++;
    this.#past.received(this.#ids.indexOf(to), this.#ids.indexOf(from), past);
    return this;
  }

  asks(from: string, ...others: readonly string[]): this {
    for (const other of others) this.says(from, other).says(other, from);
    return this;
  }

  /** An event in which a server writes something that is durable at once. */
  writes(...nodes: readonly string[]): this {
    for (const node of nodes) {
      this.#world.sequence++;
      const index = this.#ids.indexOf(node);
      this.#past.wrote(index, this.#past.sent(index));
    }
    return this;
  }

  restarts(node: string): this {
    this.#world.sequence++;
    this.#past.booted(node);
    return this;
  }
}

const term = (n: number): MajorityEvent => ({ kind: 'term', term: n });
const leads = (n: number): MajorityEvent => ({ kind: 'leads', term: n });
const proposed: MajorityEvent = { kind: 'proposed', id: 'x' };
const committed: MajorityEvent = { kind: 'committed', id: 'x', what: 'applies x' };
const ELECTION = 'election needs a majority';
const COMMITMENT = 'commitment needs a majority';

describe('a leader', () => {
  test('may lead when a majority has answered it since it entered its term', () => {
    const scene = new Scene(5);
    scene.shows('n1', term(1));
    scene.asks('n1', 'n2', 'n3');
    expect(scene.shows('n1', leads(1))).toBeUndefined();
  });

  test('may not lead without a message, or with those of a minority', () => {
    const scene = new Scene(5);
    scene.shows('n1', term(1));
    expect(scene.shows('n1', leads(1))).toBe(ELECTION);
    scene.asks('n1', 'n2');
    expect(scene.shows('n1', leads(1))).toBe(ELECTION);
  });

  test('may not lead again with the answers of its first term', () => {
    const scene = new Scene(3);
    scene.shows('n1', term(1));
    scene.asks('n1', 'n2', 'n3');
    expect(scene.shows('n1', leads(1))).toBeUndefined();
    scene.shows('n1', term(2));
    expect(scene.shows('n1', leads(2))).toBe(ELECTION);
    scene.asks('n1', 'n3');
    expect(scene.shows('n1', leads(2))).toBeUndefined();
  });

  test('needs nobody when it is alone', () => {
    const scene = new Scene(1);
    scene.shows('n1', term(1));
    expect(scene.shows('n1', leads(1))).toBeUndefined();
  });

  test('may get votes before it enters the term, from servers that are already in it', () => {
    const scene = new Scene(3);
    for (const node of ['n2', 'n3']) scene.says('n1', node).shows(node, term(1));
    scene.says('n2', 'n1');
    scene.shows('n1', term(1));
    expect(scene.shows('n1', leads(1))).toBeUndefined();
  });

  test('gets no votes from servers that reply but stay in an earlier term', () => {
    const scene = new Scene(5);
    for (const node of ['n2', 'n3', 'n4', 'n5']) scene.shows(node, term(1));
    scene.shows('n1', term(2));
    scene.asks('n1', 'n2', 'n3', 'n4', 'n5');
    expect(scene.shows('n1', leads(2))).toBe(ELECTION);
    for (const node of ['n2', 'n3']) scene.shows(node, term(2));
    expect(scene.shows('n1', leads(2))).toBe(ELECTION);
    scene.says('n2', 'n1').says('n3', 'n1');
    expect(scene.shows('n1', leads(2))).toBeUndefined();
  });

  test('may have the vote of a server that crashed before it reported its term', () => {
    const scene = new Scene(3);
    scene.shows('n2', term(1));
    scene.shows('n1', term(2));
    scene.asks('n1', 'n2').restarts('n2');
    expect(scene.shows('n1', leads(2))).toBeUndefined();
  });

  test('may hear of votes through another server', () => {
    const scene = new Scene(5);
    scene.shows('n1', term(1));
    scene.says('n1', 'n2').says('n2', 'n3').says('n3', 'n2').says('n2', 'n1');
    expect(scene.shows('n1', leads(1))).toBeUndefined();
  });

  test('may be elected before any server has reported its term', () => {
    const scene = new Scene(3);
    for (const node of ['n1', 'n2', 'n3']) scene.restarts(node);
    scene.asks('n1', 'n2');
    scene.shows('n1', term(4), 2);
    expect(scene.shows('n1', leads(4), 2)).toBeUndefined();
  });
});

describe('a committed value', () => {
  test('is known to a majority, and the server that applies it knows that', () => {
    const scene = new Scene(5);
    scene.shows('n1', proposed);
    expect(scene.shows('n1', committed)).toBe(COMMITMENT);
    scene.says('n1', 'n2').says('n1', 'n3').says('n2', 'n1');
    expect(scene.shows('n1', committed)).toBe(COMMITMENT);
    scene.says('n3', 'n1');
    expect(scene.shows('n1', committed)).toBeUndefined();
    expect(scene.shows('n2', committed)).toBe(COMMITMENT);
    scene.says('n1', 'n2');
    expect(scene.shows('n2', committed)).toBeUndefined();
  });

  test("isn't acknowledged by a message that was sent before the value arrived", () => {
    const scene = new Scene(3);
    scene.asks('n1', 'n2', 'n3');
    scene.shows('n1', proposed);
    scene.says('n2', 'n1').says('n3', 'n1');
    expect(scene.shows('n1', committed)).toBe(COMMITMENT);
  });

  test('is on a majority of the disks if it must survive a crash of all servers', () => {
    const scene = new Scene(3);
    const durable: MajorityEvent = { ...committed, isDurable: true };
    scene.writes('n2', 'n3').shows('n1', proposed);
    scene.asks('n1', 'n2', 'n3').writes('n1');
    expect(scene.shows('n1', committed)).toBeUndefined();
    expect(scene.shows('n1', durable)).toBe(COMMITMENT);
    scene.writes('n3');
    expect(scene.shows('n1', durable)).toBeUndefined();
  });

  test('was acknowledged too early only by a server that is still writing', () => {
    const scene = new Scene(3);
    scene.shows('n1', proposed);
    scene
      .asks('n1', 'n2')
      .writes('n1')
      .shows('n1', { ...committed, isDurable: true });
    expect(scene.message).toContain("n2 hadn't stored it");
    scene.writing.add('n2');
    scene.shows('n1', { ...committed, isDurable: true });
    expect(scene.message).toContain("n2 had replied, but its write hadn't finished");
  });

  test('survives a crash of the server that accepted it', () => {
    const scene = new Scene(3);
    scene.shows('n1', proposed);
    scene.says('n1', 'n2').restarts('n1');
    scene.asks('n2', 'n3');
    expect(scene.shows('n2', committed)).toBeUndefined();
  });

  test("may be reported by a client that gets one server's reply on behalf of the others", () => {
    const scene = new Scene(3, ['c1']);
    scene.shows('c1', proposed);
    scene.says('c1', 'n1').says('n1', 'c1');
    expect(scene.shows('c1', committed)).toBe(COMMITMENT);
    scene.asks('n1', 'n2').says('n1', 'c1');
    expect(scene.shows('c1', committed)).toBeUndefined();
  });

  test('needs a majority of the servers that it is meant for', () => {
    const scene = new Scene(6);
    const groups = [['n4', 'n5', 'n6']];
    scene.shows('n4', proposed);
    scene.asks('n4', 'n1', 'n2', 'n3');
    expect(scene.shows('n4', { ...committed, groups })).toBe(COMMITMENT);
    scene.asks('n4', 'n6');
    expect(scene.shows('n4', { ...committed, groups })).toBeUndefined();
    expect(scene.shows('n4', committed)).toBeUndefined();
  });

  test('needs a majority of one group, not servers from different groups', () => {
    const scene = new Scene(6, ['c1']);
    const groups = [
      ['n1', 'n2', 'n3'],
      ['n4', 'n5', 'n6'],
    ];
    scene.shows('c1', proposed);
    scene.asks('c1', 'n1', 'n4');
    expect(scene.shows('c1', { ...committed, groups })).toBe(COMMITMENT);
    scene.asks('c1', 'n5');
    expect(scene.shows('c1', { ...committed, groups })).toBeUndefined();
  });
});
