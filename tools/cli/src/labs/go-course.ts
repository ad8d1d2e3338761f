/* Which labs of a course its students write in Go, and where. */
import type { CourseTerms } from '@lockstep/test-harness/runner';

/** A lab's terms. Only their record has `goEdition: any`. */
type LabTerms = CourseTerms & { readonly record?: { readonly goEdition?: string | null | undefined } };

/** The packages that students edit in MIT's skeleton. A lab's first row that isn't newer than the year applies. */
const PACKAGES: readonly (readonly [lab: string, fromYear: number, packages: readonly string[]])[] = [
  ['mapreduce', 2020, ['mr']],
  ['raft', 2025, ['raft1']],
  ['raft', 2016, ['raft']],
  ['kv', 2025, ['kvsrv1', 'kvraft1']],
  ['kv', 2024, ['kvsrv', 'kvraft']],
  ['kv', 2016, ['kvraft']],
  ['shardkv', 2025, ['shardkv1']],
  ['shardkv', 2021, ['shardctrler', 'shardkv']],
  ['shardkv', 2016, ['shardmaster', 'shardkv']],
];

/** Returns a course's `goEdition`, given the terms of its labs. */
export function goYearOf(terms: Iterable<LabTerms>): string | undefined {
  return [...terms]
    .flatMap((lab): readonly LabTerms[] => lab.assignments ?? [lab])
    .map(({ record }) => record?.goEdition ?? undefined)
    .find((year) => year !== undefined);
}

/** Lists the folders with a student's Go code for a lab. There are none if that year lacks the lab. */
export function goFolders(lab: string, goYear: string): string[] {
  const year = Number.parseInt(goYear, 10);
  // With `any`, the packages' names depend on the year of the student's own skeleton.
  if (Number.isNaN(year)) return PACKAGES.some(([id]) => id === lab) ? ['src'] : [];
  const [, , packages = []] = PACKAGES.find(([id, fromYear]) => id === lab && fromYear <= year) ?? [];
  return packages.map((name) => `src/${name}`);
}

/** Reports whether the students of a course with these terms write a lab in Go. */
export function isLabInGo(lab: string, terms: Iterable<CourseTerms>): boolean {
  const year = goYearOf(terms);
  return year !== undefined && goFolders(lab, year).length > 0;
}
