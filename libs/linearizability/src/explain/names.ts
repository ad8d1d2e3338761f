import { nameOperation, type Model, type Operation } from '../model.ts';
import type { Sentence, Value } from '@lockstep/sentences';
import { say } from '../words.ts';

/** A sentence that names more operations than this also gives their overall time range. */
const MAX_WITHOUT_RANGE = 2;

/** {@link Names.brief} abbreviates an operation that is longer than this. */
const MAX_BRIEF = 160;

/** Converts a time in the history to milliseconds. */
export type Clock = (moment: number) => number;

/** Formats an operation's time span, as in `(549.1 to 558.4 ms)`. Omit the end if it never returned. */
export function showSpan(fromMs: number, toMs: number | undefined): string {
  return String(spanOf(fromMs, toMs));
}

/** Like {@link showSpan}, but returns a `Sentence`. */
export function spanOf(fromMs: number, toMs: number | undefined): Sentence {
  const from = fromMs.toFixed(1);
  if (toMs === undefined) return say('unanswered', { from });
  const to = toMs.toFixed(1);
  return from === to ? say('at once', { at: to }) : say('span', { from, to });
}

/**
 * Formats the operations of one sentence with their clients. If there is a clock, the first mention of each operation
 * includes its time.
 */
export class Names<Input, Output> {
  readonly #model: Pick<Model<never, Input, Output>, 'describe'>;
  readonly #msAt: Clock | undefined;
  readonly #named = new Set<Operation<Input, Output>>();

  constructor(model: Pick<Model<never, Input, Output>, 'describe'>, msAt: Clock | undefined) {
    this.#model = model;
    this.#msAt = msAt;
  }

  of(operation: Operation<Input, Output>): Sentence {
    return this.#withClient(operation, nameOperation(this.#model, operation));
  }

  /** Like {@link of}, but abbreviates a long operation. Use it if the sentence names the key that matters. */
  brief(operation: Operation<Input, Output>): Sentence {
    const name = nameOperation(this.#model, operation);
    const text = String(name);
    const short = `${text.slice(0, MAX_BRIEF / 2)} … ${text.slice(-MAX_BRIEF / 4)}`;
    return this.#withClient(operation, text.length > MAX_BRIEF ? short : name);
  }

  #withClient(operation: Operation<Input, Output>, text: string | Sentence): Sentence {
    const { client, call, ret } = operation;
    const name = { operation: text, client };
    if (this.#msAt === undefined || this.#named.has(operation)) return say('by a client', name);
    this.#named.add(operation);
    const span = spanOf(this.#msAt(call), ret === undefined ? undefined : this.#msAt(ret));
    return say('by a client, in time', { ...name, span });
  }

  /** Appends the overall time range if the sentence names many operations. */
  withPlace(sentence: Sentence): Sentence {
    const msAt = this.#msAt;
    if (msAt === undefined || this.#named.size <= MAX_WITHOUT_RANGE) return sentence;
    let [from, to] = [Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY];
    for (const { call, ret = call } of this.#named) {
      from = Math.min(from, call);
      to = Math.max(to, ret);
    }
    return say('all of that', { sentence, from: msAt(from).toFixed(1), to: msAt(to).toFixed(1) });
  }
}

/** Joins sentences into a list: `a, b, and c`. */
export function listed(all: readonly Sentence[]): Value {
  const last = all.at(-1) ?? '';
  return all.length < 2 ? last : say('list', { first: all.slice(0, -1), last });
}
