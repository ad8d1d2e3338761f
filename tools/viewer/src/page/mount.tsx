import { render } from 'preact';
import type { PackedRun } from '../columns.ts';
import type { Rerunner } from '../what-if.ts';
import { App } from './app.tsx';
import { openRun } from './run.ts';

/** Shows a run in `root`, in place of its content. */
export function mount(root: Element, run: PackedRun, rerunner?: Rerunner): void {
  root.replaceChildren();
  render(<App original={openRun(run)} rerunner={rerunner} />, root);
}
