import { createContext, type Context } from 'preact';
import { useContext, useEffect, useState } from 'preact/hooks';
import { messageOf } from '../channel.ts';
import type { Catalogue, RunTranslator, ShownRun } from '../formats.ts';
import { hasAsset, loadModule } from './assets.ts';

/** The state that all parts of the page share. */
export interface Site extends Catalogue {
  readonly language: string;
  /** Opens a dialog that shows a run of one of our systems. */
  show(run: ShownRun): void;
}

/** Provides the {@link Site}. */
export const SiteContext: Context<Site> = createContext<Site>({
  language: 'en',
  labs: [],
  demos: [],
  words: {},
  show: () => undefined,
});

/** The {@link Site} of the page. */
export function useSite(): Site {
  return useContext(SiteContext);
}

/** A value that is being loaded. Neither field is set until loading ends. */
export interface Loading<T> {
  readonly value?: T;
  readonly error?: string;
}

/** Loads a value, and reloads it whenever one of `inputs` changes. */
export function useLoaded<T>(load: () => Promise<T>, inputs: readonly unknown[]): Loading<T> {
  const [state, setState] = useState<Loading<T>>({});
  useEffect(() => {
    let isWanted = true;
    setState({});
    load().then(
      (value) => isWanted && setState({ value }),
      (error: unknown) => isWanted && setState({ error: messageOf(error) }),
    );
    return () => void (isWanted = false);
  }, inputs);
  return state;
}

const ENGLISH: RunTranslator = {
  view: (view) => view,
  report: ({ report }) => report,
  text: (text) => text,
  words: () => ({}),
};

/** Loads the tables that translate runs. They are large, so the home page doesn't wait for them. */
export async function loadTranslator(language: string): Promise<RunTranslator> {
  if (language === 'en' || !hasAsset('translate.js')) return ENGLISH;
  const { translatorFor } = await loadModule<{ translatorFor(tag: string): RunTranslator }>('translate.js');
  return translatorFor(language);
}
