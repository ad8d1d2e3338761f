import { shardOf } from '@lockstep/api';
import {
  endOf,
  hasString,
  label,
  type Painter,
  type Piece,
  type Scene,
} from '@lockstep/test-harness/explain';
import lab from '../lab.ts';
import { picture as playground } from './index.ts';
import { Shards, type PictureObservation } from './shards.ts';
import { say } from './words.ts';

const SHARD = shardOf('x');
const COPY = { kind: 'token', y: 120, width: 120, tone: 'active' } as const;

/** Draws the playground without the numbers of its configurations, and both copies of x once its shard moves. */
function picture(scene: Scene): Painter<PictureObservation> {
  const painter = playground(scene);
  const shards = new Shards(scene);
  const values = new Map<string, string>();
  const plain = (piece: Piece): Piece =>
    piece.kind === 'box'
      ? { ...piece, tone: 'plain', title: say('group', { id: Number(piece.id.slice(-1)) }) }
      : piece;
  const hasLeft = (): boolean => values.has('g2a');
  const copyOn = (node: string): string => `${SHARD}: x = "${endOf(values.get(node) ?? '')}"`;
  return {
    ...painter,
    see(fact) {
      shards.see(fact);
      const [{ input } = {}] = shards.open.values();
      if (!hasLeft() && shards.all[SHARD]?.move !== undefined) values.set('g2a', values.get('g1a') ?? '');
      if (hasLeft() && fact.kind === 'applied' && hasString(fact.command, 'handed-over'))
        values.delete(fact.node);
      const isWritten = fact.kind === 'replied' && input?.op === 'append' && hasString(fact.value, 'written');
      if (isWritten) values.set(fact.node, (values.get(fact.node) ?? '') + input.value);
      return painter.see(fact) || isWritten;
    },
    draw: () => [
      ...painter.draw().map(plain),
      ...(hasLeft() && values.has('g1a') ? oldCopy(scene, copyOn('g1a')) : []),
      ...(shards.all[SHARD]?.group === 2 ? [{ ...COPY, id: 'new copy', x: 412, text: copyOn('g2a') }] : []),
    ],
  };
}

/** Until a request arrives, a run doesn't reveal whether the copy is served. So the scene sets `servesOldCopy`. */
function oldCopy({ settings }: Scene, text: string): Piece[] {
  const isServed = settings['servesOldCopy'] === true;
  const style = isServed
    ? ({ tone: 'warn', look: 'solid' } as const)
    : ({ tone: 'plain', isLocked: true } as const);
  return [
    { ...COPY, ...style, id: 'old copy', x: 68, text },
    label('old copy state', isServed ? 'still serving' : 'not serving', { x: 68, y: 88 }, COPY.width),
  ];
}

/** The lab as its lesson runs it. */
export const taught: object = { ...lab, traceHints: { ...lab.traceHints, picture } };
