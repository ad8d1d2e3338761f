import type { RunResult } from '../suite/run.ts';
import type { Draw } from '../suite/types.ts';
import { familyName, SITE } from '../world/chooser.ts';
import { PURPOSES } from '../world/network.ts';
import type { CrashPoint, Schedule } from './schedule.ts';

/** The maximum number of crashes in one schedule. */
const MAX_CRASHES = 2;

/** A choice in a run that could be made differently. */
interface Alternative {
  readonly site: string;
  readonly domain: number;
}

/** A node that restarts this quickly finds the others still in the middle of their work. */
const SHORT_DOWN_MS = 5;

/**
 * Returns one schedule for each crash point of a run. The node restarts soon, which exposes state that wasn't
 * persisted.
 */
export function crashesOf(schedule: Schedule, result: RunResult): Schedule[] {
  return crashPoints(result).map((point) => {
    return { plan: { crashes: [{ ...point, downMs: SHORT_DOWN_MS }] }, overrides: schedule.overrides };
  });
}

/**
 * Returns schedules in which one node, a pair of nodes, or all nodes get the shortest possible first timeout.
 * Otherwise timeouts would collide in only about one run in a thousand.
 */
export function timeoutCollisionsOf(schedule: Schedule, result: RunResult): Schedule[] {
  const first = new Map<string, string>();
  for (const { site } of choicesOf(result, (name) => name.startsWith('random:'))) {
    const node = site.split(':')[1] ?? '';
    first.getOrInsert(node, site);
  }
  const sites = [...first.values()];
  const groups = [...sites.map((site) => [site]), ...pairsOf(sites), sites];
  return groups.map((group) => group.reduce((from, site) => withOverride(from, site, 0), schedule));
}

function pairsOf<T>(items: readonly T[]): T[][] {
  return items.flatMap((one, i) => items.slice(i + 1).map((other) => [one, other]));
}

/** Returns one schedule for each way to delay or drop a single message of a run. */
export function deviationsOf(schedule: Schedule, result: RunResult): Schedule[] {
  return messages(result).flatMap(({ site, domain }) =>
    Array.from({ length: domain - 1 }, (_, i) => withOverride(schedule, site, i + 1)),
  );
}

/** Adds one random deviation to a schedule. */
export function mutate(schedule: Schedule, result: RunResult, draw: Draw): Schedule {
  const kind = draw.integer(0, 9);
  if (kind < 2) return withCrash(schedule, result, draw);
  if (kind < 5) return withTimeout(schedule, result, draw);
  const sites = messages(result);
  if (sites.length === 0) return schedule;
  const { site, domain } = draw.pick(sites);
  return withOverride(schedule, site, draw.integer(1, domain - 1));
}

function withCrash(schedule: Schedule, result: RunResult, draw: Draw): Schedule {
  const points = crashPoints(result);
  if (points.length === 0) return schedule;
  const picked = draw.pick(points);
  const point = draw.chance(0.7) ? { ...picked, downMs: SHORT_DOWN_MS } : picked;
  const others = schedule.plan.crashes.filter(({ node }) => node !== point.node).slice(1 - MAX_CRASHES);
  return { plan: { crashes: [...others, point] }, overrides: schedule.overrides };
}

/**
 * Changes one of a node's random numbers, which in most protocols sets a timeout. The smallest value makes the node
 * time out early, so that it competes with other nodes.
 */
function withTimeout(schedule: Schedule, result: RunResult, draw: Draw): Schedule {
  const draws = choicesOf(result, (site) => site.startsWith('random:'));
  if (draws.length === 0) return schedule;
  const { site, domain } = draw.pick(draws);
  return withOverride(schedule, site, draw.chance(0.5) ? 0 : draw.integer(0, domain - 1));
}

function withOverride(schedule: Schedule, site: string, value: number): Schedule {
  return { plan: schedule.plan, overrides: { ...schedule.overrides, [site]: value } };
}

function crashPoints(result: RunResult): CrashPoint[] {
  return Object.entries(result.exploration?.effects ?? {}).flatMap(([node, effects]) =>
    Array.from({ length: effects }, (_, i) => ({ node, afterEffects: i + 1 })),
  );
}

const [MESSAGE = '', DEVIATION = ''] = familyName(SITE.message, PURPOSES.deviation).split(':*:*:');

function messages(result: RunResult): Alternative[] {
  return choicesOf(result, (site) => site.startsWith(`${MESSAGE}:`) && site.endsWith(`:${DEVIATION}`));
}

function choicesOf(result: RunResult, isWanted: (site: string) => boolean): Alternative[] {
  return (result.choices ?? []).filter(({ site, domain }) => domain > 1 && isWanted(site));
}
