/*
 * This program runs in the frame that shows a run. The run comes from the code under test, so this frame is sandboxed
 * too.
 */
import { pack } from '@lockstep/viewer/columns';
import { mount } from '@lockstep/viewer/mount';
import type { RunView } from '@lockstep/viewer/run-view';
import { STYLE } from '@lockstep/viewer/style';
import type { Overrides } from '@lockstep/viewer/what-if';
import { remote, serve } from '../channel.ts';

/** The methods of the frame. */
export interface ViewerFrame {
  show(view: RunView, canRerun: boolean): void;
}

/** The methods that the page offers the frame. */
export interface ViewerHost {
  rerun(overrides: Overrides): Promise<RunView>;
}

addEventListener('connect', (event) => {
  const [calls, questions] = (event as MessageEvent).ports;
  if (calls === undefined || questions === undefined) return;
  const host = remote<ViewerHost>(questions);
  document.head.append(Object.assign(document.createElement('style'), { textContent: STYLE }));
  serve<ViewerFrame>(calls, {
    show: (view, canRerun) => {
      document.documentElement.lang = view.language?.tag ?? 'en';
      const run = async (overrides: Overrides): Promise<{ run: ReturnType<typeof pack> }> => ({
        run: pack(await host.rerun(overrides)),
      });
      mount(document.body, pack({ ...view, links: [] }), canRerun ? { run } : undefined);
    },
  });
});
