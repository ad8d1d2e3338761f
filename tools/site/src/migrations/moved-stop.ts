import { withOwnTests } from '@lockstep/handouts/files';
import { stopId, type LabContent } from '../formats.ts';
import { lastPlaceIn } from '../page/progress.ts';
import { WORKSPACES } from '../page/work.ts';

/** If the saved work is from the time when a stop had another step, moves it to the history. The tick stays. */
export function restartIfMoved({ stop, isQuestion, starter, pages }: LabContent): void {
  if (stop === undefined || isQuestion) return;
  const id = stopId(stop.lab);
  if (lastPlaceIn(id)?.step === stop.step) return;
  const saved = WORKSPACES.head(id);
  const path = pages[0]?.step?.opensAt?.[0]?.path ?? '';
  if (saved === undefined || Object.hasOwn(saved.files, path)) return;
  WORKSPACES.save(id, withOwnTests(starter, saved.files), 'ours');
}
