import { demandsMissedBy, isVoid, weightOf } from '@lockstep/runs';
import type { Row, TestInfo } from '@lockstep/test-harness/runner';
import type { BoundResult } from '@lockstep/test-harness/suite';
import type { Design } from './designs.ts';

/** The run that came closest to a limit. */
export interface Approach {
  readonly name: string;
  readonly value: number;
  readonly limit: number;
  /** The part of the limit that was left, from 0 to 1. */
  readonly headroom: number;
  readonly seed: string;
}

/** How the passing runs have fared with one limit. */
interface Limit {
  readonly closest: Approach;
  readonly runs: number;
  /** Their headrooms, added up. */
  readonly sum: number;
  /** How many were exactly at the limit. */
  readonly atLimit: number;
}

/** A run that correct code has failed. */
export interface Finding {
  readonly design: string;
  readonly test: string;
  readonly seed: string;
  readonly message: string;
}

/** More failures of one test would only take time from the others. */
export const ENOUGH_FAILURES = 3;
/** A test gets up to this many times as much time for coming close to a limit. */
const CLOSE_WEIGHT = 10;

/** What the runs of one test on one design have shown. */
export class Tally {
  readonly design: Design;
  readonly test: TestInfo;
  readonly findings: Finding[] = [];
  runs = 0;
  voids = 0;
  spentMs = 0;
  readonly #limits = new Map<string, Limit>();

  constructor(design: Design, test: TestInfo) {
    this.design = design;
    this.test = test;
  }

  /** The closest approach to each limit. */
  get approaches(): Approach[] {
    return [...this.#limits.values()].map(({ closest }) => closest);
  }

  /** The same, for the limits that an unlucky seed might miss. */
  get risks(): Approach[] {
    return [...this.#limits.values()].filter(dependsOnLuck).map(({ closest }) => closest);
  }

  /** Grows as the worst run uses up the headroom of an average run. A tight limit on a steady figure is no risk. */
  get weight(): number {
    const left = [...this.#limits.values()]
      .filter(dependsOnLuck)
      .map(({ closest, sum, runs }) => closest.headroom / (sum / runs));
    const closeness = 1 - Math.min(1, ...left);
    return weightOf(this.test) * (1 + (CLOSE_WEIGHT - 1) * closeness);
  }

  add(row: Row): void {
    const { verdict, seed } = row;
    if (verdict.status === 'fail' && this.design.breaks?.includes(verdict.property) !== true)
      return this.fail(seed, `${verdict.property}: ${verdict.message}`);
    this.runs++;
    if (isVoid(this.test, row)) this.voids++;
    if (verdict.status === 'fail') return;
    // Some limits are only advice in Go.
    const excused = [...(this.design.breaks ?? []), ...demandsMissedBy(row)];
    const all = row.bounds.flatMap((bound) =>
      excused.includes(bound.name) ? [] : approachesTo(bound, seed),
    );
    const closestLast = all.sort((a, b) => b.headroom - a.headroom);
    for (const [name, one] of new Map(closestLast.map((approach) => [approach.name, approach]))) {
      const { closest = one, sum = 0, runs = 0, atLimit = 0 } = this.#limits.get(name) ?? {};
      this.#limits.set(name, {
        closest: one.headroom < closest.headroom ? one : closest,
        sum: sum + one.headroom,
        runs: runs + 1,
        atLimit: atLimit + Number(one.value === one.limit),
      });
    }
  }

  fail(seed: string, message: string): void {
    this.runs++;
    this.findings.push({ design: this.design.id, test: this.test.id, seed, message });
  }
}

/** False if every seed gives the same figure, or if the code keeps stopping at the limit, as with a full buffer. */
function dependsOnLuck({ closest, sum, runs, atLimit }: Limit): boolean {
  return sum / runs - closest.headroom > 1e-9 && atLimit <= Math.max(1, runs / 50);
}

/** An exact count, or a limit of 0, is a rule and has no headroom. */
function approachesTo({ name, value, atLeast = 0, atMost = 0 }: BoundResult, seed: string): Approach[] {
  if (atLeast === atMost) return [];
  const to = (limit: number, used: number): Approach[] =>
    limit > 0 ? [{ name, value, limit, headroom: Math.max(0, 1 - used), seed }] : [];
  return [...to(atMost, value / atMost), ...to(atLeast, atLeast / value)];
}
