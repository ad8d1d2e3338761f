/*
 * MIT's two sharded stores differ from our `shardkv` in their shards, their controllers and their faults. So they have
 * other tests, in MIT's parts. Each is as short as it can be, because a dozen Go programs are expensive to simulate.
 */
import type { PartInfo, TestInfo } from '@lockstep/test-harness/runner';
import type { Year } from '../../../years.ts';
import { configurations } from './configurations.ts';
import { groups } from './groups.ts';
import { competition, moves, recovery } from './reshard.ts';
import type { GoTest } from './test.ts';
import { changeWorlds, handoverWorlds } from './worlds.ts';

/** A part of either store. */
export interface ShardPart {
  readonly id: string;
  readonly title: string;
  /** How many servers store the configurations. */
  readonly servers: number;
  readonly tests: readonly GoTest[];
}

function part(id: string, title: string, servers: number, tests: readonly GoTest[]): ShardPart {
  return { id, title, servers, tests: tests.map((test) => ({ ...test, id: `shardkv/${id}/${test.id}` })) };
}

const UP_TO_2024 = [
  part('A', 'The shard controller', 3, [...configurations, changeWorlds]),
  part('B', 'Moving shards', 3, [...groups, handoverWorlds]),
];
const FROM_2025 = [
  part('A', 'Moving shards', 1, moves),
  part('B', 'A failed controller', 1, recovery),
  part('C', 'Concurrent controllers', 1, competition),
];

/** The parts of both stores. No two tests have the same id. */
export const PARTS: readonly ShardPart[] = [...UP_TO_2024, ...FROM_2025];

/** Describes a year's parts for the parent process. */
export function describeParts({ hasVersions }: Year): PartInfo[] {
  return (hasVersions ? FROM_2025 : UP_TO_2024).map(({ servers, tests, ...rest }) => ({
    ...rest,
    tests: tests.map((test) => infoOf(test, servers)),
  }));
}

/** Returns a test without its script and its settings. */
export function infoOf({ id, title, about, points }: GoTest, servers: number): TestInfo {
  return { id, title, about, points, course: [], servers, situations: {} };
}
