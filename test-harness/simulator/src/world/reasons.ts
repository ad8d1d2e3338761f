/* Code under test gets errors with an English `message`. A report needs that message as a sentence, to translate it. */
import type { Sentence, Text } from '@lockstep/sentences';

/** Its constructor returns the given object, so a subclass adds its private fields to that object. */
class Existing {
  constructor(object: object) {
    return object;
  }
}

/** Code under test can't see or forge a private field. A `WeakMap` would do too, but would slow down each lost call. */
class Explained extends Existing {
  readonly #explain: () => Text;

  constructor(error: object, explain: () => Text) {
    super(error);
    this.#explain = explain;
  }

  static reasonOf(error: object): Text | undefined {
    return #explain in error ? error.#explain() : undefined;
  }
}

/** Attaches the sentence behind a new error's message. `explain` runs only if the error is described. */
export function withReason<Thrown extends object>(error: Thrown, explain: () => Text): Thrown {
  void new Explained(error, explain);
  return error;
}

/** Makes an error for code under test, whose message is the English of `reason`. */
export function hostError<Thrown extends Error>(
  Class: new (message: string) => Thrown,
  reason: Sentence,
): Thrown {
  return withReason(new Class(String(reason)), () => reason);
}

/** Returns the sentence that {@link withReason} attached. It runs no foreign code. */
export function reasonOf(error: object): Text | undefined {
  return Explained.reasonOf(error);
}
