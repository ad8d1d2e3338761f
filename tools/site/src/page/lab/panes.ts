import { useEffect, useRef, useState } from 'preact/hooks';
import type { RequestedRun } from '../../formats.ts';
import type { RunCandidates } from '../run-pane.tsx';
import { useMemory } from './memory.ts';

/** What is next to the code. */
export type Side = 'page' | 'contents' | 'run';

/** Which panes are visible. A wide window shows the side and the code, and a narrow one only one of them. */
export interface Panes {
  readonly side: Side;
  readonly isOnCode: boolean;
  /** The run in the timeline. */
  readonly wanted: RunCandidates | undefined;
  turnTo(side: Side | 'code'): void;
  /** Puts a run into the timeline. Without a run, it closes the timeline. */
  setRun(asked: RequestedRun | undefined): void;
  /** The side at this moment, for code that has waited. */
  sideNow(): Side;
}

interface Saved {
  readonly side: Side;
  readonly asked: RequestedRun | undefined;
  /** The page that was open. Another page starts without a timeline. */
  readonly page: string;
}

/** Keeps track of a lab's panes. Going to another page brings that page to the front. */
export function usePanes(
  lab: string,
  page: string,
  wantedOf: (asked: RequestedRun) => Promise<RunCandidates>,
): Panes {
  const saved = useMemory<Saved>(`panes/${lab}`, { side: 'page', asked: undefined, page });
  const [isOnCode, setOnCode] = useState(false);
  const [wanted, setWanted] = useState<RunCandidates>();
  const loading = useRef<Promise<RunCandidates>>(undefined);
  // The run's code may have to come from History.
  const load = (asked: RequestedRun | undefined): void => {
    const own = (loading.current = asked && wantedOf(asked));
    setWanted(undefined);
    void own?.then((loaded) => loading.current === own && setWanted(loaded));
  };
  useState(() => {
    const { side, asked, page: last } = saved.get();
    if (side === 'run' && asked !== undefined && last === page) load(asked);
    else saved.note({ side: 'page' });
  });
  const turnTo = (to: Side | 'code'): void => {
    setOnCode(to === 'code');
    if (to !== 'code') saved.set({ side: to });
  };
  useEffect(() => {
    if (saved.get().page !== page) turnTo('page');
    saved.note({ page });
  }, [page]);
  const setRun = (asked: RequestedRun | undefined): void => {
    load(asked);
    saved.set({ asked, side: asked === undefined ? 'page' : 'run' });
  };
  return { side: saved.get().side, isOnCode, wanted, turnTo, setRun, sideNow: () => saved.get().side };
}
