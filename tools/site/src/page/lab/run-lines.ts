import { LineIndex, type SourceLines, type SourcePlace } from '@lockstep/simulator/trace';
import { useRef, useState } from 'preact/hooks';
import type { RunMarks } from '../editor-run.ts';
import type { EditorLink } from '../run-pane.tsx';
import { useLabPage } from './bench.ts';
import { lineAfterEdits, movedLines } from './moved-lines.ts';
import type { Panes } from './panes.ts';

/** Links the timeline's events and the editor's lines, even if the student has edited the code since the run. */
export interface RunLines extends Omit<EditorLink, 'onShortcut'> {
  /** True while the timeline is in view. */
  readonly isOpen: boolean;
  /** Returns nothing unless a timeline with this file's lines is open. */
  marksIn(path: string): RunMarks | undefined;
  /** Moves the timeline to the next event that ran a line. */
  goToEvent(path: string, line: number): void;
}

/** The run in the timeline. */
interface Shown {
  readonly wanted: Panes['wanted'];
  readonly files: SourceLines['files'];
  readonly linked: readonly SourcePlace[];
  readonly selectLine: (place: SourcePlace) => void;
}

/** Keeps the editor and the timeline on the same line. */
export function useRunLines(panes: Panes): RunLines {
  const { work, open } = useLabPage();
  const shown = useRef<Shown>(undefined);
  const lastSelectedIn = useRef<Panes['wanted']>(undefined);
  const [selected, setSelected] = useState<Record<'main' | 'ran', readonly SourcePlace[]>>();
  const now = (): Shown | undefined => (shown.current?.wanted === panes.wanted ? shown.current : undefined);
  const movedIn = (path: string): Map<number, number> | undefined => {
    const old = now()?.files.find((file) => file.path === path);
    if (old === undefined || panes.side !== 'run' || !Object.hasOwn(work.files(), path)) return undefined;
    return movedLines(old.text, work.files()[path] ?? '');
  };
  const show = ({ file: path, line }: SourcePlace, isQuiet: boolean): void => {
    const moved = movedIn(path);
    if (moved === undefined) return;
    open({ path, line: lineAfterEdits(moved, line), isQuiet, isPreview: isQuiet });
  };
  return {
    isOpen: panes.side === 'run',
    onLines: (lines, selectLine) => {
      // Undoing a "what if" change brings back the first run, so its lines stay linked.
      const linked = [...(now()?.linked ?? []), ...placesIn(lines)];
      shown.current = { wanted: panes.wanted, files: lines.files, linked, selectLine };
    },
    onSelect: (place, ran) => {
      setSelected({ main: place === undefined ? [] : [place], ran });
      const isOpening = lastSelectedIn.current !== panes.wanted;
      lastSelectedIn.current = panes.wanted;
      // Follow only the events that the student selects, and never scroll under someone who may be typing.
      if (place !== undefined && !isOpening && !document.activeElement?.closest('.editor')) show(place, true);
    },
    onOpen: (place) => show(place, false),
    marksIn: (path) => {
      const moved = movedIn(path);
      const here = (places: readonly SourcePlace[] = []): number[] =>
        places.flatMap(({ file, line }) => (file === path ? (moved?.get(line) ?? []) : []));
      return moved && { linked: here(now()?.linked), ran: here(selected?.ran), main: here(selected?.main) };
    },
    goToEvent: (path, picked) => {
      const moved = movedIn(path);
      const place = now()?.linked.find(({ file, line }) => file === path && moved?.get(line) === picked);
      if (place === undefined) return;
      now()?.selectLine(place);
      panes.turnTo('run');
    },
  };
}

function placesIn(lines: SourceLines): SourcePlace[] {
  const index = new LineIndex(lines);
  const ids = lines.steps.flatMap(({ ran, actions }) => [...ran, ...actions.flatMap(({ stack }) => stack)]);
  return [...new Set(ids)].map((id) => index.placeOf(id));
}
