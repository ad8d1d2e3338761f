import { decodeKvReply, encodeKvRequest, KV_CLIENTS } from '@lockstep/guest-machine';
import type { KvReply, KvRequest } from '@lockstep/guest-machine';
import { rejectInOwnTest, type Scenario } from '@lockstep/test-harness/services';
import {
  Interrupted,
  noteHeadroom,
  type ScriptWorld,
  type Sentence,
  type Violation,
} from '@lockstep/test-harness/suite';
import { FAILOVER_MS } from './numbers.ts';
import type { Switch } from './switch.ts';
import { broken, say } from './words.ts';

/** The facts of a violation about a wait that began at `sinceMs`. */
export function stalledSince(sinceMs: number): Pick<Violation, 'kind' | 'lead'> {
  return { kind: 'liveness', lead: { kind: 'stall', sinceMs } };
}

/** How long a client waits for a reply before it retries, in ms. */
const REPEAT_MS = 100;

/** How often a client polls for a reply, in ms. */
const POLL_MS = 0.5;

/** The polling interval after {@link SOON_MS}, if `takesTime` is set. */
const LATE_POLL_MS = 5;
const SOON_MS = 20;

/** Thrown for an unanswered request that doesn't need an answer; see {@link KvClients.mayBeLost}. */
export class NoAnswer extends Error {
  /** The violation to report if this request turns out to have needed an answer. */
  readonly violation: Violation;

  constructor(violation: Violation) {
    super(violation.message);
    this.violation = violation;
  }
}

/** Clients of the key/value guest. Each has one request in flight at a time. */
export class KvClients {
  /** The time limit for an answer, in ms. */
  patienceMs = FAILOVER_MS;
  /**
   * Set if all servers that had the guest's state may have failed. An unanswered request then throws {@link
   * NoAnswer}.
   */
  mayBeLost = false;
  /** Set to poll less often once a reply is late. */
  takesTime = false;
  /** The time limit for an answer starts only when this scenario has ended its faults. */
  scenario: Scenario | undefined;
  readonly #world: ScriptWorld;
  readonly #network: Switch;
  readonly #awaited: (sinceMs: number) => Sentence | '';
  readonly #replies = new Map<string, KvReply>();
  readonly #numbers = new Map<number, number>();

  constructor(world: ScriptWorld, network: Switch, awaited: (sinceMs: number) => Sentence | '') {
    this.#awaited = awaited;
    this.#world = world;
    this.#network = network;
  }

  /** Sends a request, and retries until it's answered. */
  async request(client: number, request: Omit<KvRequest, 'client' | 'number'>): Promise<KvReply> {
    if (!Number.isInteger(client) || client < 1 || client > KV_CLIENTS)
      rejectInOwnTest(`the guest answers only the clients 1 to ${KV_CLIENTS}, not ${client}`);
    const number = (this.#numbers.get(client) ?? 0) + 1;
    this.#numbers.set(client, number);
    const packet = encodeKvRequest({ client, number, ...request });
    this.#listen(client);
    const { operation, key, value } = request;
    // Don't record operations on expiring or generated keys, because the key/value model doesn't cover them.
    const isPlain = operation !== 'create' && request.ttlMs === undefined;
    if (isPlain) this.#network.observe({ kind: 'called', client, number, operation, key, value });
    const reply = await this.#repeat(packet, client, number);
    if (isPlain) this.#network.observe({ kind: 'answered', client, number, value: reply.value });
    return reply;
  }

  /** Makes the guest read its clock, by writing a key that expires in a minute. Doesn't wait for the answer. */
  remind(client: number): void {
    const number = (this.#numbers.get(client) ?? 0) + 1;
    this.#numbers.set(client, number);
    const request = { operation: 'put', key: 'reminder', value: '', ttlMs: 60_000 } as const;
    this.#network.fromClient(encodeKvRequest({ ...request, client, number }), 0.1);
  }

  async put(client: number, key: string, value: string): Promise<void> {
    await this.request(client, { operation: 'put', key, value });
  }

  async append(client: number, key: string, value: string): Promise<void> {
    await this.request(client, { operation: 'append', key, value });
  }

  /** Lets each request take a minute. */
  bePatient(): void {
    this.patienceMs = 60_000;
    this.takesTime = true;
  }

  async get(client: number, key: string): Promise<string> {
    return (await this.request(client, { operation: 'get', key, value: '' })).value;
  }

  /** True if an expiring key still exists. */
  async holds(client: number, key: string): Promise<boolean> {
    return (await this.request(client, { operation: 'get', key, value: '', ttlMs: 0 })).status === 'ok';
  }

  /** Appends `count` words to a key, and checks that the key holds each of them once, in order. */
  async appendWords(client: number, key: string, count: number): Promise<void> {
    let expected = await this.get(client, key);
    for (let i = 0; i < count; i++) {
      const word = `${this.#world.nonce().slice(0, 4)},`;
      await this.request(client, { operation: 'append', key, value: word });
      expected += word;
      const value = await this.get(client, key);
      if (value === expected) continue;
      this.#world.fail(broken('one machine/key', { key, value, expected }));
    }
  }

  /** Runs `count` reads, writes and appends on a few keys that all clients share. */
  async mixed(client: number, count: number): Promise<void> {
    const { draw } = this.#world;
    for (let i = 0; i < count; i++) {
      const operation = draw.pick(['get', 'get', 'append', 'put'] as const);
      const value = operation === 'get' ? '' : `${this.#world.nonce().slice(0, 4)},`;
      await this.request(client, { operation, key: draw.pick(['x', 'y']), value });
    }
  }

  #listen(client: number): void {
    this.#network.attach(client, (bytes) => {
      const reply = decodeKvReply(bytes);
      if (reply !== undefined) this.#replies.set(`${reply.client}.${reply.number}`, reply);
    });
  }

  async #repeat(packet: Uint8Array, client: number, number: number): Promise<KvReply> {
    let began = this.#world.now;
    let owedSinceMs = began;
    for (;;) {
      if (this.#network.isQuiet) {
        const quietMs = await this.#network.endOfQuiet();
        began += quietMs;
        owedSinceMs += quietMs;
      }
      this.#network.fromClient(packet, this.#world.draw.integer(50, 300) / 1000);
      const reply = await this.#replyWithin(`${client}.${number}`, REPEAT_MS);
      const waitedMs = this.#world.now - began;
      if (reply !== undefined) {
        if (!this.mayBeLost) noteHeadroom('ms until a reply', waitedMs, this.patienceMs);
        if (waitedMs > REPEAT_MS)
          this.#world.note(say('answered late', { client, waited: Math.round(waitedMs) }));
        return reply;
      }
      if (this.scenario?.isRunning === true) owedSinceMs = this.#world.now;
      if (this.#world.now - owedSinceMs <= this.patienceMs) continue;
      if (this.mayBeLost && this.scenario !== undefined)
        throw new Interrupted('no server may have the guest');
      const values = { client, waited: Math.round(waitedMs), destination: this.#awaited(began) };
      const silence = broken('availability/client', values, stalledSince(began));
      if (this.mayBeLost) throw new NoAnswer(silence);
      this.#world.fail(silence);
    }
  }

  async #replyWithin(key: string, ms: number): Promise<KvReply | undefined> {
    const began = this.#world.now;
    while (!this.#replies.has(key) && this.#world.now < began + ms) {
      const isLate = this.takesTime && this.#world.now > began + SOON_MS;
      await this.#world.sleep(isLate ? LATE_POLL_MS : POLL_MS);
    }
    return this.#replies.get(key);
  }
}
