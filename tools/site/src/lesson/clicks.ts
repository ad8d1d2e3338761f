import { FilmIndex } from '@lockstep/viewer/page/system';
import type { Move } from '../playground/guide.ts';
import type { PlaygroundRun } from '../playground/take.ts';

const METHODS: Readonly<Record<string, string>> = {
  Crash: 'crash',
  Restart: 'restart',
  Cut: 'cutLink',
  Reconnect: 'mendLink',
};

/** Returns the action of a click in the picture, by the control's name: `Crash n1` or `Cut n1–n2`. */
export function commonAction(name: string): Omit<Move, 'atMs'> | undefined {
  const [verb = '', nodes = ''] = name.split(' ');
  const method = METHODS[verb];
  return method === undefined ? undefined : { call: [method, ...nodes.split('–')] };
}

/** Returns the action of a button, by its row and the start of its label: `n1: Write`. */
export function offeredAction(run: PlaygroundRun, atMs: number, name: string): Omit<Move, 'atMs'> {
  const [title, label = ''] = name.split(': ');
  const rows = new FilmIndex(run.film).at(atMs * 1000).pieces.filter((piece) => piece.kind === 'row');
  const button = rows.find((row) => row.title === title)?.offers?.find((one) => one.label.startsWith(label));
  if (button === undefined || button.isOff === true) throw new Error(`"${name}" isn't offered at ${atMs} ms`);
  const { label: _, isOff: __, ...action } = button;
  return action;
}
