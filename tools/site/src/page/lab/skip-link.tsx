import { say } from '@lockstep/viewer/page/words';
import { render } from 'preact';
import { useLayoutEffect } from 'preact/hooks';

/** Puts "Skip to the editor" at the start of the site's navigation, where the first Tab reaches it. */
export function useSkipLink(toEditor: () => void): void {
  const slot = (): Element => document.querySelector('.skip-slot') ?? document.createElement('span');
  useLayoutEffect(() =>
    render(
      <button type="button" class="skip" onClick={toEditor}>
        {say('Skip to the editor')}
      </button>,
      slot(),
    ),
  );
  useLayoutEffect(() => () => render(null, slot()), []);
}
