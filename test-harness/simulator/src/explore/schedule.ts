import type { NodeId } from '@lockstep/api';
import { familyName, SITE } from '../world/chooser.ts';
import { PURPOSES } from '../world/network.ts';

/**
 * Specifies which nodes crash and when, and which messages are late or lost. Together with the seed, it determines
 * the run.
 */
export interface Schedule {
  readonly plan: ScenarioPlan;
  /** The choices that differ from the default, keyed by site. */
  readonly overrides: Readonly<Record<string, number>>;
}

/** The plan of a scenario, which is a test made for exploration. */
export interface ScenarioPlan {
  /** Each crash happens right after a given number of messages and writes, counted from the node's boot. */
  readonly crashes: readonly CrashPoint[];
}

/**
 * A point at which a node crashes, identified by the number of messages and writes that it has made since boot. The
 * exact moment doesn't matter, because all crashes between the same two messages or writes have the same result.
 */
export interface CrashPoint {
  readonly node: NodeId;
  readonly afterEffects: number;
  /** The downtime in ms. By default, the node stays down until the scenario heals everything. */
  readonly downMs?: number;
}

/** Nothing crashes, and no message is delayed. */
export const FAULT_FREE_SCHEDULE: Schedule = { plan: { crashes: [] }, overrides: {} };

/** Returns the overrides for a schedule. Any message that the schedule doesn't mention arrives on time. */
export function overridesOf({ overrides }: Schedule): Readonly<Record<string, number>> {
  return { [familyName(SITE.message, PURPOSES.deviation)]: 0, ...overrides };
}

/** Counts a schedule's late and lost messages, changed timeouts and crashes. */
export function deviationsIn({ plan, overrides }: Schedule): number {
  return plan.crashes.length + Object.keys(overrides).length;
}

function describeCrash({ node, afterEffects, downMs }: CrashPoint): string {
  const back = downMs === undefined ? '' : ` and boots ${downMs} ms later`;
  return `${node} crashes after ${afterEffects} effects${back}`;
}

/** Describes a schedule in one line. */
export function describeSchedule({ plan, overrides }: Schedule): string {
  const crashes = plan.crashes.map(describeCrash);
  const sites = Object.entries(overrides).map(([site, value]) => `${site} = ${value}`);
  return [...crashes, ...sites].join(', ') || 'no deviation';
}
