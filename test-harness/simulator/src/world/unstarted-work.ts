import type { Judge, Lab, ScriptWorld } from '../suite/types.ts';
import type { EndedRun } from '../suite/unstarted-work.ts';
import { boundedViolation, type Explanation } from '../suite/verdict.ts';
import { NodeCounters } from './node-counters.ts';
import type { World } from './world.ts';

/** Passes a run's observations to the lab's `UnstartedWorkFinder`. */
export interface UnstartedWorkWatch extends Judge {
  /** Returns the explanation of a run that has failed because its work isn't begun. */
  explain(): Explanation | undefined;
}

/** Starts to watch a run. */
export function watchUnstartedWork(
  lab: Lab,
  test: string,
  world: World,
  script: ScriptWorld,
): UnstartedWorkWatch {
  const finder = lab.traceHints?.unbegun?.(script as ScriptWorld<never>);
  const crosses: EndedRun['crosses'] = (groups) => {
    const nodes = groups.flatMap((ids, group) => ids.map((id) => ({ group, index: world.node(id).index })));
    return nodes.some((a) =>
      nodes.some((b) => a.group !== b.group && world.network.hasSent(a.index, b.index)),
    );
  };
  // Code that has a bug on its way to the work looks the same as code that lacks the work.
  const property = 'missing behavior';
  return {
    property,
    observe: (seen) => void finder?.observe?.(seen as never),
    explain() {
      const violation = world.ending?.violation;
      // Code that throws or hangs may never have got as far as the work.
      if (violation === undefined || violation.kind === 'crash' || violation.kind === 'hang')
        return undefined;
      const counters = NodeCounters.sum(world.nodes.map(({ counters: nodeCounters }) => nodeCounters));
      const found = finder?.find({ test: test.slice(test.indexOf('/') + 1), violation, counters, crosses });
      if (!found) return undefined;
      const { sentence } = found;
      const phrase = {
        id: sentence.id,
        values: { ...sentence.values, firstTest: `${lab.id}/${found.test}` },
      };
      const message = String(sentence);
      return {
        ...boundedViolation({ kind: violation.kind, property, message, phrase }),
        atMs: world.nowUs / 1000,
      };
    },
  };
}
