/** An observation in the form that a history judge needs. Observations arrive in the history's order. */
export type HistoryEvent<Input, Output> =
  | { readonly kind: 'call'; readonly id: string; readonly client: string; readonly input: Input }
  | { readonly kind: 'return'; readonly id: string; readonly output: Output };
