import type { NodeId } from '@lockstep/api';
import type { BootContext } from '@lockstep/test-harness/suite';
import type { SourcePlace } from '@lockstep/test-harness/trace';
import type { GoBlocked } from '../run/goroutines.ts';

/** One of our pauses before a `Lock`; see `Gap` in guest/bridge/hooks.go. */
export interface Pause {
  readonly node: NodeId;
  readonly atMs: number;
  /** The line of the `Lock` and its callers. */
  readonly stack: readonly SourcePlace[];
  readonly isHandler: boolean;
  /** The fields that other goroutines changed during the pause. */
  readonly changed: Set<string>;
  endMs?: number;
  /** True while the goroutine is blocked in the call that the test or another machine made. */
  isPending?: boolean;
  /** True while the goroutine is in the wait for a lock or a channel that it began right after the pause. */
  isBlocked?: boolean;
}

/** Returns the hooks with which one boot of a recorded run adds its pauses to a list. */
export function recordingPauses(
  { host, show, switched, worldMs }: Pick<BootContext, 'host' | 'show' | 'switched' | 'worldMs'>,
  pauses: Pause[],
): Pick<BootContext, 'show' | 'switched'> {
  if (show === undefined || switched === undefined || worldMs === undefined) return {};
  const latest = new Map<number | undefined, Pause>();
  let open: Pause[] = [];
  let begun: Pause[] = [];
  return {
    switched(woken: readonly GoBlocked[], stopped: readonly GoBlocked[]) {
      for (const { goroutine } of woken) {
        const pause = latest.get(goroutine);
        if (pause === undefined) continue;
        pause.endMs ??= worldMs();
        pause.isPending = pause.isBlocked = false;
      }
      // The changes in a pause's first and last step may be the goroutine's own.
      open = [...open, ...begun].filter(({ endMs }) => endMs === undefined);
      begun = [];
      for (const { goroutine, on, isPause, isCalled = false, isHandler = false, stack } of stopped) {
        const earlier = latest.get(goroutine);
        if (earlier !== undefined) earlier.isPending = isCalled;
        if (earlier?.endMs === worldMs())
          earlier.isBlocked = on === 'lock' || on === 'send' || on === 'receive';
        if (isPause !== true) continue;
        const pause = { node: host.id, atMs: worldMs(), stack, isHandler, changed: new Set<string>() };
        latest.set(goroutine, pause);
        begun.push(pause);
      }
      pauses.push(...begun);
      // The other explainers would blame the solution for a sleep.
      switched(
        woken,
        stopped.filter(({ isPause }) => isPause !== true),
      );
    },
    show(name, ...rest) {
      for (const { changed } of open) {
        const [, field] = /^(?:fields|entries)\/(?:len\()?(?:service\.)?([^[)]+)/.exec(name) ?? [];
        if (field !== undefined) changed.add(field);
      }
      show(name, ...rest);
    },
  };
}
