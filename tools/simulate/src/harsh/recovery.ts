import type { NodeId } from '@lockstep/api';
import type { Audit, Problem } from '../audit.ts';

/** Tracks whether the system answers the script again after harsh faults. */
export class Recovery {
  /** How many calls and operations have returned. */
  answers = 0;
  /** Set when harsh faults have healed. */
  healedAtMs: number | undefined;
  readonly #answeredSince = new Set<string>();
  readonly #askedSince = new Map<string, Problem>();
  readonly #audit: Audit;

  constructor(audit: Audit) {
    this.#audit = audit;
  }

  /** Notes the start of a call or an operation. Call the result when it returns. */
  ask(kind: string, node: NodeId | undefined, level: 'call' | 'operation'): () => void {
    const key = `${level} ${kind}`;
    const isHealed = this.healedAtMs !== undefined;
    if (isHealed && !this.#askedSince.has(key)) {
      const where = node === undefined ? '' : ` on ${node} or elsewhere`;
      const message = `After the faults had healed, ${kind}() never returned${where}.`;
      this.#askedSince.set(key, {
        name: `no recovery of ${kind}`,
        message,
        node,
        origin: this.#audit.here(),
      });
    }
    return () => {
      this.answers++;
      if (isHealed) this.#answeredSince.add(key);
    };
  }

  /** The kinds that the script has tried in vain since the faults healed. */
  get unanswered(): Problem[] {
    return [...this.#askedSince]
      .filter(([key, { name }]) => !this.#answeredSince.has(key) && !this.#audit.isIntended(name))
      .map(([, problem]) => problem);
  }

  /** Called after the script. It may have given up too early in this run, but not in all of them. */
  finish(): void {
    const { unanswered } = this;
    for (const problem of unanswered) this.#audit.suspect(problem);
    for (const { name } of this.#askedSince.values())
      if (!unanswered.some((problem) => problem.name === name)) this.#audit.cleared.add(name);
  }
}
