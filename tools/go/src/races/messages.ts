/* The order that messages give, between machines and with the tester. It's the order of MIT's labrpc and tester. */
import type { NodeId } from '@lockstep/api';
import { INPUT_ROLES, type Output, type Packet } from '../run/protocol.ts';
import { join, START, Times, type Clock } from './clocks.ts';

/** The calls in flight that have the same receiver and contents. They look alike on arrival, so they share clocks. */
interface Exchange {
  readonly key: string;
  callers: number;
  request: Clock;
  reply: Clock;
}

/** What the machines of one run share. */
export class RunOrder {
  readonly times = new Times();
  readonly exchanges = new Map<string, Exchange>();
  /** The tester starts an operation after those that have returned. */
  tester = START;
}

/** What {@link MessageOrder} needs to know about a program's goroutines. */
export interface Releases {
  running(): Clock;
  all(): Clock;
}

/**
 * Finds what has happened before each input of one program. A handler comes after its call, and the call's return
 * after the handler. A lost message orders nothing. The tester calls `Start`, `GetState` and `Snapshot` from any
 * goroutine, so they come only after `Make`.
 */
export class MessageOrder {
  readonly #run: RunOrder;
  readonly #releases: Releases;
  readonly #unsent = new Map<number, Clock>();
  readonly #calls = new Map<number, Exchange>();
  readonly #requests = new Map<number, Exchange>();
  #booted: Clock | undefined;

  constructor(run: RunOrder, releases: Releases) {
    this.#run = run;
    this.#releases = releases;
  }

  emitted(output: Output): void {
    const id = 'id' in output ? output.id : 0;
    switch (output.kind === 'question' ? output.topic : output.kind) {
      case 'call':
        this.#unsent.set(id, this.#releases.running());
        break;
      case 'reply':
      case 'refuse': {
        const exchange = taken(this.#requests, id);
        if (exchange !== undefined) exchange.reply = join(exchange.reply, this.#releases.running());
        break;
      }
      case 'serve':
      case 'register':
      case 'accept':
      case 'booted':
        this.#booted = join(this.#booted ?? START, this.#releases.running());
        break;
      case 'result':
      case 'return':
        this.#run.tester = join(this.#run.tester, this.#releases.running());
        break;
      default:
    }
  }

  sending(id: number, key: string): void {
    const exchange = this.#run.exchanges.getOrInsert(key, { key, callers: 0, request: START, reply: START });
    exchange.callers++;
    exchange.request = join(exchange.request, taken(this.#unsent, id) ?? this.#run.times.releaseAll());
    this.#calls.set(id, exchange);
  }

  /** If the caller has given up, we don't know what came before its request, and so we assume that everything did. */
  serving(id: number, key: string): void {
    const { exchanges, times } = this.#run;
    this.#requests.set(
      id,
      exchanges.get(key) ?? { key, callers: 0, request: times.releaseAll(), reply: START },
    );
  }

  causeOf({ kind, a: id = 0 }: Packet): Clock {
    // The goroutine that takes the first input has run the init functions.
    const booted = (this.#booted ??= this.#releases.running());
    switch (INPUT_ROLES[kind]) {
      case 'request':
        return join(booted, this.#requests.get(id)?.request ?? this.#run.times.releaseAll());
      case 'answer':
      case 'loss': {
        this.#unsent.delete(id);
        const exchange = taken(this.#calls, id);
        if (exchange !== undefined && --exchange.callers === 0) this.#run.exchanges.delete(exchange.key);
        return INPUT_ROLES[kind] === 'loss' ? START : (exchange?.reply ?? START);
      }
      case 'operation':
        // The tester may make its clerks one after the other.
        return join(join(booted, this.#run.tester), this.#releases.all());
      default:
        return booted;
    }
  }
}

/** Identifies a request at both ends of the network. */
export function keyOf(receiver: NodeId, method: string, payload: unknown): string {
  return `${receiver} ${method} ${JSON.stringify(payload)}`;
}

function taken<T>(map: Map<number, T>, id: number): T | undefined {
  const value = map.get(id);
  map.delete(id);
  return value;
}
