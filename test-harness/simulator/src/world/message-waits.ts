import { rejectInOwnTest } from '../suite/check-log.ts';
import type { AwaitedFault, AwaitedMessage, HeldMessage, MessageAction } from '../suite/awaited.ts';
import { ViolationError } from '../suite/verdict.ts';
import { broken, say } from '../suite/words.ts';
import { copyPlain } from './copy.ts';
import type { Message } from './message.ts';
import type { World } from './world.ts';

const DEFAULT_WITHIN_MS = 10_000;

const FIELDS = ['request', 'reply', 'isReply', 'from', 'to', 'where', 'nth', 'withinMs'];

/** A report lists at most this many of the methods that were called instead. */
const MAX_METHODS = 10;

/** The part of `ScriptScheduler` that waits need. */
interface Scheduler {
  schedule(atUs: number, resume: () => void): void;
  failed(error: unknown, origin: unknown): void;
}

/** A script that waits for a message. */
interface Wait {
  readonly awaited: AwaitedFault;
  readonly action: MessageAction;
  readonly sinceUs: number;
  /** Its stack has the line that began the wait. */
  readonly origin: Error;
  readonly resolve: (message: HeldMessage) => void;
  /** The methods of all messages that were sent during the wait. */
  readonly methods: Set<string>;
  matches: number;
}

/** The scripts that wait for a message by its name. */
export class MessageWaits {
  readonly #world: World;
  readonly #scheduler: Scheduler;
  readonly #waits = new Set<Wait>();

  constructor(world: World, scheduler: Scheduler) {
    this.#world = world;
    this.#scheduler = scheduler;
  }

  /** See `ScriptWorld.message`. */
  wait(awaited: AwaitedMessage, action: MessageAction): Promise<HeldMessage> {
    const { request, reply, from, to, withinMs = DEFAULT_WITHIN_MS } = awaited;
    if (typeof awaited !== 'object' || (request !== undefined && reply !== undefined))
      throw new TypeError("describe one message, as in { request: 'name' } or { reply: 'name', to: 'n1' }");
    // A mistyped field would match any message.
    const unknown = Object.keys(awaited).find((name) => !FIELDS.includes(name) && name !== 'isFault');
    if (unknown !== undefined) rejectInOwnTest(`a message has no "${unknown}"; use ${FIELDS.join(', ')}`);
    // This throws for an unknown node.
    for (const node of [from, to]) if (node !== undefined) this.#world.node(node);
    const begun = { awaited, action, sinceUs: this.#world.nowUs, origin: new Error() };
    return new Promise((resolve) => {
      const wait = { ...begun, resolve, methods: new Set<string>(), matches: 0 };
      this.#waits.add(wait);
      if (withinMs === Infinity) return;
      this.#scheduler.schedule(wait.sinceUs + Math.round(withinMs * 1000), () => this.#expire(wait));
    });
  }

  /** Called for each message as it's sent. Wakes the scripts that wait for it, and returns what to do with it. */
  meet(message: Message): MessageAction {
    let taken: MessageAction = 'pass';
    for (const wait of this.#waits) {
      const { awaited, action, methods } = wait;
      if (methods.size < MAX_METHODS) methods.add(message.call.name);
      // Only one script can hold or drop a message. Another one gets the next message.
      if (taken !== 'pass' && action !== 'pass') continue;
      if (!matches(awaited, message) || ++wait.matches < (awaited.nth ?? 1)) continue;
      this.#waits.delete(wait);
      if (action !== 'pass') taken = action;
      const met = this.#handleOf(message, action === 'hold');
      this.#scheduler.schedule(this.#world.nowUs, () => wait.resolve(met));
    }
    return taken;
  }

  /** Called when the script ends. If a fault that it asked for never happened, a pass would mean nothing. */
  finish(isOwn: boolean): void {
    for (const wait of this.#waits) {
      const isFault = wait.awaited.isFault ?? wait.action !== 'pass';
      if (wait.awaited.withinMs !== Infinity || (isOwn && isFault)) this.#expire(wait);
    }
  }

  #handleOf(message: Message, isHeld: boolean): HeldMessage {
    const once = (act: () => void) => (): void => {
      if (isHeld) act();
      isHeld = false;
    };
    return {
      from: message.from.id,
      to: message.node.id,
      method: message.call.method,
      body: bodyOf(message),
      deliver: once(() => message.deliver()),
      drop: (ms) =>
        once(() => message.lose(this.#world, 'lost', typeof ms === 'number' ? ms * 1000 : undefined))(),
    };
  }

  #expire(wait: Wait): void {
    if (!this.#waits.delete(wait)) return;
    const { where: _, withinMs: __, isFault: ___, ...named } = wait.awaited;
    const fields = Object.entries(named).map(([name, value]) => `${name}: ${value}`);
    const values = {
      awaited: `{ ${[...fields, ...(wait.awaited.where === undefined ? [] : ['where: …'])].join(', ')} }`,
      waited: Math.round((this.#world.nowUs - wait.sinceUs) / 1000),
      instead:
        wait.methods.size === 0
          ? say('no messages', {})
          : say('other messages', { methods: [...wait.methods] }),
    };
    this.#scheduler.failed(new ViolationError(broken('check/no message', values)), wait.origin);
  }
}

function matches({ request, reply, isReply, from, to, where }: AwaitedMessage, message: Message): boolean {
  if (isReply === message.isRequest) return false;
  const method = request ?? reply;
  if (method !== undefined) {
    if (message.isRequest !== (request !== undefined)) return false;
    if (method !== message.call.method && method !== message.call.name) return false;
  }
  if (from !== undefined && from !== message.from.id) return false;
  if (to !== undefined && to !== message.node.id) return false;
  // An error's text isn't the result that the condition expects.
  return where === undefined || (!message.isError && where(bodyOf(message)));
}

function bodyOf({ content }: Message): unknown {
  return copyPlain(content, 'a message');
}
