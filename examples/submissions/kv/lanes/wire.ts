/** A change to one key. */
export type Change =
  | { readonly op: 'put' | 'append'; readonly key: string; readonly value: string }
  | { readonly op: 'putIf'; readonly key: string; readonly value: string; readonly version: number };

/** A clerk's request. Everything except `get` goes through the log. */
export type Request =
  | { readonly kind: 'get'; readonly key: string }
  | { readonly kind: 'hello'; readonly nonce: string }
  | Write;

/**
 * Lanes are numbered, and so are the writes within each lane. A lane's next write starts after the last one returns.
 */
export interface Write {
  readonly kind: 'write';
  readonly clerk: number;
  readonly lane: number;
  readonly turn: number;
  readonly change: Change;
}

/** A log entry: either a clerk's request or a no-op. */
export type Logged = Exclude<Request, { kind: 'get' }> | { readonly kind: 'nothing' };

export type Reply =
  | { readonly is: 'entry'; readonly value: string; readonly version: number }
  | { readonly is: 'welcome'; readonly clerk: number }
  | { readonly is: 'done'; readonly version: number | null }
  | { readonly is: 'stranger' }
  /** Try another server. */
  | { readonly is: 'busy'; readonly leader?: string };

export interface Service {
  ask(request: Request): Promise<Reply>;
}
