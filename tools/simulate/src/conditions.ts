import type { NodeId } from '@lockstep/api';
import type { ScriptWorld } from '@lockstep/simulator/suite';
import type { Audit, Problem } from './audit.ts';
import type { Boot } from './boot.ts';
import { brief } from './brief.ts';
import { abort } from './fail.ts';
import { runReadOnly } from './guard.ts';
import { nodeLister } from './running-nodes.ts';
import type { Condition } from './types.ts';

/** Evaluates a condition. Returns `vacuous` if it holds for an empty list of nodes. */
export type Check = () => boolean | 'vacuous';

/** Evaluates the user's conditions, and fails the run if one is broken code. */
export class Conditions {
  isEvaluating = false;
  readonly #world: ScriptWorld<Boot>;
  readonly #audit: Audit;

  constructor(world: ScriptWorld<Boot>, audit: Audit) {
    this.#world = world;
    this.#audit = audit;
  }

  /**
   * Prepares a condition to be evaluated many times.
   *
   * @param without nodes that the condition doesn't get, even if they're up.
   */
  prepare(name: string, holds: Condition, without: readonly NodeId[] = []): Check {
    let isVacuous = false;
    const onEmpty = (ids: readonly NodeId[]): void => {
      if (ids.length > 0) isVacuous = true;
      else
        this.#audit.warn({
          name: `no client for ${name}`,
          message: `"${name}" checks the clients, but there are none.`,
        });
    };
    const listNodes = nodeLister(this.#world, onEmpty, without);
    const ask = (): unknown => holds(listNodes());
    return () => {
      if (typeof holds !== 'function') this.#abort('check', 'A condition needs a name, and then a function.');
      isVacuous = false;
      const result = this.#evaluate(name, ask, without);
      return result && isVacuous ? 'vacuous' : result;
    };
  }

  #evaluate(name: string, ask: () => unknown, without: readonly NodeId[]): boolean {
    let result: unknown;
    try {
      this.isEvaluating = true;
      result = runReadOnly(undefined, ask);
    } catch (error) {
      const hint = error instanceof TypeError ? this.#hintAtMissing(without) : '';
      this.#abort(name, `The condition "${name}" threw ${brief(error)}${hint}`);
    } finally {
      this.isEvaluating = false;
    }
    if (typeof result === 'boolean') return result;
    const given = result instanceof Promise ? 'a promise' : brief(result);
    return this.#abort('check', `The condition "${name}" must return true or false, not ${given}.`);
  }

  #hintAtMissing(without: readonly NodeId[]): string {
    const missing = this.#world.nodes.filter(
      (id) => without.includes(id) || this.#world.driver(id) === undefined,
    );
    const why = without.length === 0 ? 'down or starting' : 'down or left out';
    return missing.length === 0 ? '' : `. It doesn't get the nodes that are ${why}: ${missing.join(', ')}`;
  }

  #abort(property: string, message: string): never {
    return abort(this.#world, this.#audit, property, message);
  }
}

/** The problem of a condition that held for an empty list of nodes. */
export function withoutNodes(name: string, origin?: unknown): Problem {
  return {
    name: `no node for ${name}`,
    message: `"${name}" held only because none of its nodes was up.`,
    origin,
  };
}
