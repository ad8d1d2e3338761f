import type { RunAction } from '../suite/run.ts';

/** A longer list might not fit in a child's result. */
const MAX_ACTIONS = 60_000;

/** Lists what happens in a run, to compare it with a run of other code. It's much cheaper than a recording. */
export class ActionLog {
  readonly actions: RunAction[] = [];
  readonly #clock: { readonly nowUs: number };

  constructor(clock: { readonly nowUs: number }) {
    this.#clock = clock;
  }

  add(kind: RunAction[0], place: string | number, value: number): void {
    if (this.actions.length < MAX_ACTIONS) this.actions.push([kind, this.#clock.nowUs, place, value]);
  }
}
