import type { Draw } from '../suite/types.ts';

/** The possible values of each field. A value that is listed twice is drawn twice as often. */
export type Table = Readonly<Record<string, readonly unknown[]>>;

/** One value for each field of a table. */
export type Drawn<T extends Table> = { readonly [Name in keyof T]: T[Name][number] };

/** Draws a value for each field of a table. */
export function drawEach<T extends Table>(draw: Draw, table: T): Drawn<T> {
  return Object.fromEntries(
    Object.entries(table).map(([name, values]) => [name, draw.pick(values)]),
  ) as Drawn<T>;
}
