/** A line in the journal: one numbered request from a clerk. Results below `heard` can be discarded. */
export interface Line {
  readonly ticket: number;
  readonly number: number;
  readonly heard: number;
  readonly verb: 'put' | 'append' | 'put-if';
  readonly key: string;
  readonly value: string;
  readonly version?: number;
}

/** A clerk asks for a ticket. */
export interface Entrance {
  readonly entrance: string;
}

export type Item = Line | Entrance;

/** An item's result: a ticket, a version (`false` if the condition failed), or an unknown outcome. */
export type Verdict =
  | { readonly ticket: number }
  | { readonly version: number | false }
  | { readonly unknown: true };

export interface Elsewhere {
  readonly goTo: string | null;
}

export interface Seen {
  readonly value: string;
  readonly version: number;
}

export interface Desk {
  note(item: Item): Promise<Verdict | Elsewhere>;
  see(args: { key: string }): Promise<Seen | Elsewhere>;
}
