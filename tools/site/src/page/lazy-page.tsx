import type { VNode } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { PLAYGROUND_WORDS_ASSET } from '../formats.ts';
import { hasAsset, loadJson, loadModule } from './assets.ts';
import { useLoaded, useSite, type Site } from './context.ts';
import { Waiting } from './run-pane.tsx';

interface Props<Module> {
  /** The module's file name. */
  readonly name: string;
  /** The part of the address that the page depends on. */
  readonly place: string | undefined;
  readonly show: (module: Module, root: Element, site: Site) => void;
  readonly close: (module: Module, root: Element) => void;
}

/** A page whose code is a separate module, so that the first page stays small. */
export function LazyPage<Module>({ name, place, show, close }: Props<Module>): VNode {
  const root = useRef<HTMLDivElement>(null);
  const site = useSite();
  const { value, error } = useLoaded(() => Promise.all([loadModule<Module>(name), withAllWords(site)]), []);
  const [module, whole = site] = value ?? [];
  useLayoutEffect(() => {
    if (root.current !== null && module !== undefined) show(module, root.current, whole);
  }, [module, place]);
  useLayoutEffect(() => {
    const element = root.current;
    return () => void (element !== null && module !== undefined && close(module, element));
  }, [module]);
  return module === undefined ? <Waiting error={error} /> : <div style="display: contents" ref={root} />;
}

/** Adds the playgrounds' translations, which labs and lessons show too. */
async function withAllWords(site: Site): Promise<Site> {
  const name = `${site.language}/${PLAYGROUND_WORDS_ASSET}`;
  return hasAsset(name)
    ? { ...site, words: { ...(await loadJson<Site['words']>(name)), ...site.words } }
    : site;
}
