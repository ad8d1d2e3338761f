/* State of a lab's page that outlasts Back, a reload and a change of language. */
import { useLayoutEffect, useState } from 'preact/hooks';
import { VERSIONS } from '../work.ts';

/** Scrolling and dragging change a value many times a second, so writes wait this long. */
const WRITE_AFTER_MS = 300;

/** An object that is saved in the browser. */
export interface Memory<T> {
  /** Returns the current value, including changes that haven't been rendered yet. */
  get(): T;
  /** Changes some fields, and renders the page again. */
  set(change: Partial<T>): void;
  /** Changes some fields that the page doesn't render. */
  note(change: Partial<T>): void;
}

/**
 * Returns the object that was saved under a name. Fields that it lacks come from `initial`.
 *
 * @param migrate brings a saved object into today's format.
 */
export function useMemory<T extends object>(
  name: string,
  initial: T,
  migrate = (saved: T): T => saved,
): Memory<T> {
  const [, render] = useState({});
  const [memory] = useState((): Memory<T> & { readonly flush: () => void } => {
    let value: T = migrate({ ...initial, ...(VERSIONS.note(name) as Partial<T> | undefined) });
    let timer: ReturnType<typeof setTimeout> | undefined;
    const flush = (): void => {
      if (timer !== undefined) VERSIONS.setNote(name, value);
      clearTimeout(timer);
      timer = undefined;
    };
    const note = (change: Partial<T>): void => {
      value = { ...value, ...change };
      timer ??= setTimeout(flush, WRITE_AFTER_MS);
    };
    return { get: () => value, set: (change) => (note(change), render({})), note, flush };
  });
  useLayoutEffect(() => {
    addEventListener('pagehide', memory.flush);
    return () => (removeEventListener('pagehide', memory.flush), memory.flush());
  }, []);
  return memory;
}
