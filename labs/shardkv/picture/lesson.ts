import type { Painter, Piece, Scene } from '@lockstep/test-harness/explain';
import lab from '../lab.ts';
import { picture as playground } from './index.ts';
import type { Seen } from './shards.ts';
import { say } from './words.ts';

/** Draws the playground without the numbers of its configurations. */
function picture(scene: Scene): Painter<Seen> {
  const painter = playground(scene);
  const plain = (piece: Piece): Piece =>
    piece.kind === 'box'
      ? { ...piece, tone: 'plain', title: say('group', { id: Number(piece.id.slice(-1)) }) }
      : piece;
  return { ...painter, draw: () => painter.draw().map(plain) };
}

/** The lab as its lesson runs it. */
export const taught: object = { ...lab, traceHints: { ...lab.traceHints, picture } };
