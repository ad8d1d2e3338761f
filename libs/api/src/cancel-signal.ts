/** The subset of `AbortSignal` that a call needs. You can pass an `AbortController`'s signal. */
export interface CancelSignal {
  readonly aborted: boolean;
  addEventListener(type: 'abort', listener: () => void): void;
  removeEventListener(type: 'abort', listener: () => void): void;
}
