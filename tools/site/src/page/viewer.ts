/*
 * This program runs in the frame that shows a run. The run comes from the code under test, so this frame is sandboxed
 * too.
 */
import '@lockstep/viewer/page/polyfills';
import { pack } from '@lockstep/viewer/columns';
import { mount, type Editor, type SourcePlace, type Viewer } from '@lockstep/viewer/mount';
import type { RunView } from '@lockstep/viewer/run-view';
import { STYLE } from '@lockstep/viewer/style';
import type { Overrides } from '@lockstep/viewer/what-if';
import { remote, serve } from '../channel.ts';

/** The methods of the frame. */
export interface ViewerFrame {
  show(view: RunView, canRerun: boolean, hasEditor: boolean): void;
  selectLine(place: SourcePlace): void;
}

/** What the frame reports to a page with an editor. */
export interface ViewerEvents extends Required<Editor> {
  /** Ctrl+Enter or Ctrl+E was pressed. The page doesn't receive a frame's keys. */
  readonly onShortcut: (key: 'Enter' | 'e') => void;
}

/** The methods that the page offers the frame. */
export interface ViewerHost extends ViewerEvents {
  rerun(overrides: Overrides): Promise<RunView>;
}

addEventListener('connect', (event) => {
  const [calls, questions] = (event as MessageEvent).ports;
  if (calls === undefined || questions === undefined) return;
  const host = remote<ViewerHost>(questions);
  document.head.append(Object.assign(document.createElement('style'), { textContent: STYLE }));
  const editor: Editor = {
    onSelect: (place, ran) => void host.onSelect(place, ran),
    onOpen: (place) => void host.onOpen(place),
  };
  const onKey = (press: KeyboardEvent): void => {
    if (!(press.ctrlKey || press.metaKey) || press.altKey || (press.key !== 'Enter' && press.key !== 'e'))
      return;
    press.preventDefault();
    void host.onShortcut(press.key);
  };
  let viewer: Viewer | undefined;
  serve<ViewerFrame>(calls, {
    selectLine: (place) => void viewer?.selectLine(place),
    show: (view, canRerun, hasEditor) => {
      document.documentElement.lang = view.language?.tag ?? 'en';
      const run = async (overrides: Overrides): Promise<{ run: ReturnType<typeof pack> }> => ({
        run: pack(await host.rerun(overrides)),
      });
      if (hasEditor) addEventListener('keydown', onKey);
      viewer = mount(
        document.body,
        pack({ ...view, links: [] }),
        canRerun ? { run, given: view.overrides } : undefined,
        hasEditor ? editor : undefined,
      );
    },
  });
});
