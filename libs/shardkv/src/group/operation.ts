/** Identifies a clerk's operation. A clerk numbers its operations separately for each shard. */
export interface OperationId {
  readonly clerk: string;
  readonly shard: number;
  /** A retry uses the same number. */
  readonly sequence: number;
}

/** The request is a late duplicate, and its clerk already has the result. */
export interface LateDuplicate {
  readonly kind: 'settled';
}

/** The reason a group rejected a request. The request had no effect, and the clerk should retry. */
export type Refusal =
  /** The shard belongs to another group in this configuration. */
  | { readonly kind: 'wrong-group'; readonly configuration: number }
  /** The shard is assigned to this group, but hasn't arrived yet. */
  | { readonly kind: 'awaited' }
  /** A transaction has locked the key. */
  | { readonly kind: 'locked' };
