/* The run child's side. A program that was built for the race check fails its run at the first data race. */
import type { NodeId } from '@lockstep/api';
import type { Lab, Observation, Violation } from '@lockstep/test-harness/suite';
import { findYear } from '../years.ts';
import type { GoFailed } from '../run/judging.ts';
import { RunOrder } from './messages.ts';
import { RaceWatcher } from './watcher.ts';

interface CheckedRun {
  readonly order: RunOrder;
  /** How the latest boot of each machine calls the judges. */
  readonly observers: Map<NodeId, (seen: GoFailed) => void>;
  /** How to call `Kill` on the latest boot of each machine. */
  readonly kills: Map<NodeId, () => void>;
  hasKill?: boolean;
  race?: Violation;
}

const freshRun = (): CheckedRun => ({ order: new RunOrder(), observers: new Map(), kills: new Map() });

/** A child executes one run at a time. */
let run = freshRun();

/** Adds the judge of data races to an adapted lab. */
export function withRaceJudge<Driver, Script, Seen extends Observation>(
  lab: Lab<Driver, Script, Seen>,
): Lab<Driver, Script, Seen> {
  return {
    ...lab,
    judges(world) {
      const own = (run = freshRun());
      // The course's tester ends each test with `Kill`, while the servers are still running.
      const finish = (): Violation | undefined => {
        own.observers.clear();
        if (own.hasKill === true) for (const kill of own.kills.values()) kill();
        return own.race;
      };
      return [
        { property: 'data race', observe: () => own.race },
        ...lab.judges(world),
        { property: 'data race', observe: () => undefined, finish },
      ];
    },
    boot(context) {
      run.observers.set(context.host.id, (seen) => context.observe(seen as Seen));
      run.hasKill ??= findYear(String(context.exports['year']))?.hasProcesses === false;
      return lab.boot(context);
    },
  };
}

/** Returns the watcher for a program that starts on a machine of the current run. */
export function watchRaces(program: string, node: NodeId, kill: () => void): RaceWatcher {
  const own = run;
  const watcher = new RaceWatcher(program, node, own.order, (race) => {
    if (own.race !== undefined) return;
    own.race = race;
    own.observers.get(node)?.({ kind: 'go failed' });
  });
  own.kills.set(node, () => watcher.isActive && kill());
  return watcher;
}
