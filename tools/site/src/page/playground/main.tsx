/* The entry point of the module with the playground. It has its own copy of Preact, so it renders into its own root. */
import { setWords } from '@lockstep/viewer/page/words';
import { render } from 'preact';
import { SiteContext, type Site } from '../context.ts';
import { PlaygroundPage } from './page.tsx';

/** Shows the page at `#/playground/PATH` in `root`. */
export function show(root: Element, site: Site, path: readonly string[]): void {
  // A run adds words of its own, and may outlast a change of the address.
  if (!root.hasChildNodes()) setWords(site.words);
  render(
    <SiteContext.Provider value={site}>
      <PlaygroundPage path={path} />
    </SiteContext.Provider>,
    root,
  );
}

/** Removes the page from `root`. */
export function close(root: Element): void {
  render(null, root);
}
