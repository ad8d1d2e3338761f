import type { VNode } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { loadModule } from './assets.ts';
import { useLoaded } from './context.ts';
import { Waiting } from './run-pane.tsx';

interface Props<Module> {
  /** The module's file name. */
  readonly name: string;
  /** The part of the address that the page depends on. */
  readonly place: string | undefined;
  readonly show: (module: Module, root: Element) => void;
  readonly close: (module: Module, root: Element) => void;
}

/** A page whose code is a separate module, so that the first page stays small. */
export function LazyPage<Module>({ name, place, show, close }: Props<Module>): VNode {
  const root = useRef<HTMLDivElement>(null);
  const { value: module, error } = useLoaded(() => loadModule<Module>(name), []);
  useLayoutEffect(() => {
    if (root.current !== null && module !== undefined) show(module, root.current);
  }, [module, place]);
  useLayoutEffect(() => {
    const element = root.current;
    return () => void (element !== null && module !== undefined && close(module, element));
  }, [module]);
  return module === undefined ? <Waiting error={error} /> : <div style="display: contents" ref={root} />;
}
