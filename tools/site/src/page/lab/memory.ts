/* State of a lab's page that outlasts Back, a reload and a change of language. */
import { useLayoutEffect, useState } from 'preact/hooks';
import { useStored, WORKSPACES } from '../work.ts';

/** Scrolling and dragging change a value many times a second, so writes wait this long. */
const WRITE_AFTER_MS = 300;

/** An object that is saved in the browser. Only changed fields are written, so tabs don't undo each other's. */
export interface SavedState<T> {
  /** Returns the current value, including changes that haven't been rendered yet. */
  get(): T;
  /** Changes some fields, and renders the page again. */
  set(change: Partial<T>): void;
  /** Changes some fields that the page doesn't render. */
  note(change: Partial<T>): void;
}

/**
 * Returns the object that was saved under a name. Fields that it lacks come from `initial`. It doesn't follow other
 * tabs, because each tab has its own open file and its own scroll position.
 */
export function useMemory<T extends object>(name: string, initial: T): SavedState<T> {
  const [, render] = useState({});
  const [saved] = useState((): SavedState<T> & { readonly flush: () => void } => {
    let value: T = { ...initial, ...WORKSPACES.fields(name) };
    let unwritten: Partial<T> = {};
    let timer: ReturnType<typeof setTimeout> | undefined;
    const flush = (): void => {
      clearTimeout(timer);
      timer = undefined;
      WORKSPACES.setFields(name, unwritten);
      unwritten = {};
    };
    const note = (change: Partial<T>): void => {
      value = { ...value, ...change };
      unwritten = { ...unwritten, ...change };
      timer ??= setTimeout(flush, WRITE_AFTER_MS);
    };
    return { get: () => value, set: (change) => (note(change), render({})), note, flush };
  });
  useLayoutEffect(() => {
    addEventListener('pagehide', saved.flush);
    return () => (removeEventListener('pagehide', saved.flush), saved.flush());
  }, []);
  return saved;
}

/** Like {@link useMemory}, for what all tabs must agree on. It's written at once, and it follows the other tabs. */
export function useSharedMemory<T extends object>(name: string, initial: T): SavedState<T> {
  useStored(() => [JSON.stringify(WORKSPACES.fields(name))]);
  const set = (change: Partial<T>): void => WORKSPACES.setFields(name, change);
  return { get: () => ({ ...initial, ...WORKSPACES.fields(name) }), set, note: set };
}
