import { createRef, render } from 'preact';
import type { PackedRun } from '../columns.ts';
import type { Rerunner } from '../what-if.ts';
import { App, type Viewer } from './app.tsx';
import { openRun } from './run.ts';
import type { Editor } from './step-code.ts';

export type { SourcePlace } from '@lockstep/simulator/trace';
export type { Editor, Viewer };

/** Shows a run in `root`, in place of its content. With an editor, the page's own listing starts folded. */
export function mount(root: Element, run: PackedRun, rerunner?: Rerunner, editor?: Editor): Viewer {
  const handle = createRef<Viewer>();
  root.replaceChildren();
  render(<App original={openRun(run)} rerunner={rerunner} editor={editor} handle={handle} />, root);
  return { selectLine: (place) => handle.current?.selectLine(place) ?? 0 };
}
