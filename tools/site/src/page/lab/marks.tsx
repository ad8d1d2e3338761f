/* The small signs and labels that several parts of a lab's page use. */
import { say } from '@lockstep/viewer/page/words';
import type { VNode } from 'preact';
import type { Part } from '../../formats.ts';
import { shownPoints } from '../progress.ts';
import type { Result } from './scores.ts';

/** The state of a test or a step. */
export type State = Result['status'] | 'running' | 'held';

const PATHS = {
  pass: 'M5 10.5l3.3 3.3L15 6.8',
  fail: 'M6.5 6.5l7 7M13.5 6.5l-7 7',
  void: 'M10 5.5v5.5M10 14.2v.1',
  held: 'M7.5 6.5v7M12.5 6.5v7',
  menu: 'M3 5h14M3 10h14M3 15h14',
  back: 'M12.5 4.5L7 10l5.5 5.5',
  next: 'M7.5 4.5L13 10l-5.5 5.5',
};

/** A line drawing. The fonts of some systems lack these signs. */
export function Icon({ name }: { readonly name: keyof typeof PATHS }): VNode {
  return (
    <svg class="icon" viewBox="0 0 20 20" aria-hidden="true">
      <path d={PATHS[name]} />
    </svg>
  );
}

/** A round sign for the state of a test or a step. */
export function Mark({ state = 'unfinished' }: { readonly state: State | undefined }): VNode {
  const labels = {
    pass: say('passed'),
    fail: say('failed'),
    void: say('void'),
    held: say('an earlier step fails'),
    running: say('Running…'),
    unfinished: say('not passed yet'),
  };
  return (
    <span class={`mark is-${state}`} role="img" aria-label={labels[state]}>
      {state !== 'running' && state !== 'unfinished' && <Icon name={state} />}
    </span>
  );
}

/** Formats a number of points. */
export function formatPoints(points: number): string {
  return shownPoints(points) === 1 ? say('1 point') : say('{1} points', shownPoints(points));
}

/** Names a part. Part 0 goes by its title alone. */
export function formatPartTitle({ id, title }: Part): string {
  return id === '0' ? title : say('Part {1}: {2}', id, title);
}

/** The name of a shortcut on this computer. */
export function shortcut(key: string): string {
  return /Mac|iPhone|iPad/.test(navigator.platform) ? `⌘ ${key}` : `Ctrl+${key}`;
}
