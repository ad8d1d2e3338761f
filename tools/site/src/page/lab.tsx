import type { VNode } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { LabSummary } from '../formats.ts';
import { loadModule, loadText } from './assets.ts';
import { useLoaded, useSite } from './context.ts';
import { Waiting } from './run-pane.tsx';

type LabModule = typeof import('./lab/main.tsx');

/** The page of one lab. Its code is a separate module, so that the first page stays small. */
export function LabPage({
  lab,
  anchor,
}: {
  readonly lab: LabSummary;
  readonly anchor: string | undefined;
}): VNode {
  const site = useSite();
  const root = useRef<HTMLDivElement>(null);
  // A failed import doesn't say why, and browsers don't repeat it. So fetch the script first.
  const { value: module, error } = useLoaded(
    () => loadText('lab-page.js').then(() => loadModule<LabModule>('lab-page.js')),
    [],
  );
  useLayoutEffect(() => {
    if (root.current !== null) module?.showLab(root.current, site, lab, anchor);
  }, [module, anchor]);
  useLayoutEffect(() => {
    const element = root.current;
    return () => void (element !== null && module?.closeLab(element));
  }, [module]);
  return module === undefined ? <Waiting error={error} /> : <div style="display: contents" ref={root} />;
}
