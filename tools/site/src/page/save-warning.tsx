import { say } from '@lockstep/viewer/page/words';
import type { VNode } from 'preact';
import { useStored, WORKSPACES } from './work.ts';

/** Warns on every page for as long as saving fails. The store keeps trying, and the warning ends with its success. */
export function SaveWarning(): VNode | null {
  const [isSaved] = useStored(() => [WORKSPACES.isSaved()]);
  return isSaved ? null : (
    <p class="notice unsaved" role="alert">
      {say("This browser's storage is full or blocked. Download your work before you close this tab.")}
    </p>
  );
}
