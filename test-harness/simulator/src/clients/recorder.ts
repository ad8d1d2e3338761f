import { Sentence } from '@lockstep/sentences';
import type { HistoryEvent } from '../judges/history.ts';
import type { BootContext, Observation } from '../suite/types.ts';
import { say } from '../trace/words.ts';

/** A client calls an operation. */
export interface OperationCalled<Input> extends Observation {
  readonly kind: 'called';
  readonly id: string;
  readonly client: string;
  readonly input: Input;
}

/** An operation has returned. */
export interface OperationReturned<Output> extends Observation {
  readonly kind: 'returned';
  readonly id: string;
  readonly output: Output;
}

/** Reports a client machine's operations to the judges as they start and return. */
export class Recorder<Input, Output> {
  readonly #name: string;
  readonly #observe: (seen: OperationCalled<Input> | OperationReturned<Output>) => void;
  readonly #describe: (input: Input, output?: Output) => string | Sentence;
  readonly #show: BootContext['show'];
  readonly #running = new Map<string, Input>();
  #operations = 0;
  /** The number of operations that have returned. */
  returned = 0;
  /** The pending operations, by id. */
  readonly open = new Map<string, Input>();

  /**
   * @param name a name that is unique to this boot of this machine.
   * @param show the boot's `show`, which displays the pending operations.
   */
  constructor(
    name: string,
    observe: (seen: OperationCalled<Input> | OperationReturned<Output>) => void,
    describe: (input: Input, output?: Output) => string | Sentence,
    show?: BootContext['show'],
  ) {
    this.#name = name;
    this.#observe = observe;
    this.#describe = describe;
    this.#show = show;
  }

  /** Describes the oldest operation that has neither returned nor thrown, if there is one. */
  get awaited(): string | Sentence | undefined {
    const [input] = this.#running.values();
    return input === undefined ? undefined : brief(this.#describe(input));
  }

  /**
   * Runs an operation and reports its call and result. An operation that throws stays pending, so it may still take
   * effect.
   */
  async record<Given extends Output>(
    client: string,
    input: Input,
    ask: () => Promise<Given>,
  ): Promise<Given> {
    const id = `${this.#name}.${++this.#operations}`;
    this.#observe({
      kind: 'called',
      text: say('calls', { operation: brief(this.#describe(input)) }),
      id,
      client,
      input,
    });
    this.#show?.(`operations/${id}`, brief(this.#describe(input)));
    this.open.set(id, input);
    this.#running.set(id, input);
    let output: Given;
    try {
      output = await ask();
    } finally {
      this.#running.delete(id);
    }
    this.returned++;
    this.open.delete(id);
    this.#observe({ kind: 'returned', text: brief(this.#describe(input, output)), id, output });
    this.#show?.(`operations/${id}`, undefined);
    return output;
  }
}

/**
 * Returns the machine of a clerk, such as `c1` for `c1.2.3`. Timelines and pictures show only machines, so a report
 * names a client by its machine too.
 */
export function machineOf(clerk: string): string {
  return clerk.replace(/(?:\.\d+)+$/, '');
}

/** Converts an observation to a history event. */
export function historyEventOf<Input, Output>(
  seen: OperationCalled<Input> | OperationReturned<Output>,
): HistoryEvent<Input, Output> {
  return seen.kind === 'called'
    ? { kind: 'call', id: seen.id, client: machineOf(seen.client), input: seen.input }
    : { kind: 'return', id: seen.id, output: seen.output };
}

const LINE = 160;

function brief(text: string | Sentence): string | Sentence {
  if (typeof text === 'string') return shorten(text);
  return new Sentence(text, () => shorten(String(text)));
}

function shorten(text: string): string {
  return text.length <= LINE ? text : `${text.slice(0, LINE / 2)}…${text.slice(-LINE / 2)}`;
}
