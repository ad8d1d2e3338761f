import type { RecordedAdministrator } from './recorded-administrator.ts';

/** Returns server names for a group that doesn't really run. */
function namesOf(group: number): string[] {
  return ['x', 'y', 'z'].map((letter) => `${letter}${group}`);
}

/** Returns the argument of a join for groups that exist only as names. */
export function placeholderGroups(...groups: readonly number[]): Record<string, string[]> {
  return Object.fromEntries(groups.map((group) => [group, namesOf(group)]));
}

/** Queries every configuration, so that the judges can compare each with its predecessor. */
export async function history(administrator: RecordedAdministrator): Promise<void> {
  const { number } = await administrator.query();
  for (let i = 0; i <= number + 1; i++) await administrator.query(i);
}
