import type { NodeId } from '@lockstep/api';
import type { ScriptWorld } from '@lockstep/simulator/suite';
import type { Audit, Problem } from './audit.ts';
import type { Boot } from './boot.ts';
import { brief } from './brief.ts';
import { abort } from './fail.ts';
import { runReadOnly } from './guard.ts';
import { runningNodes } from './running-nodes.ts';
import type { Condition } from './types.ts';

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
   * Returns `vacuous` if the condition holds for an empty list of nodes.
   *
   * @param without nodes that the condition doesn't get, even if they're up.
   */
  evaluate(name: string, holds: Condition, without: readonly NodeId[] = []): boolean | 'vacuous' {
    if (typeof holds !== 'function') this.#abort('check', 'A condition needs a name, and then a function.');
    let result: unknown;
    let isVacuous = false;
    const onEmpty = (ids: readonly NodeId[]): void => {
      if (ids.length > 0) isVacuous = true;
      else
        this.#audit.warn({
          name: `no client for ${name}`,
          message: `"${name}" checks the clients, but there are none.`,
        });
    };
    try {
      this.isEvaluating = true;
      const nodes = runningNodes(this.#world, onEmpty, without);
      result = runReadOnly(undefined, () => holds(nodes));
    } catch (error) {
      const hint = error instanceof TypeError ? this.#hintAtMissing(without) : '';
      this.#abort(name, `The condition "${name}" threw ${brief(error)}${hint}`);
    } finally {
      this.isEvaluating = false;
    }
    if (typeof result === 'boolean') return result && isVacuous ? 'vacuous' : result;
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
export function withoutNodes(name: string, origin: unknown): Problem {
  return {
    name: `no node for ${name}`,
    message: `"${name}" held only because none of its nodes was up.`,
    origin,
  };
}
