import type { NodeId } from '@lockstep/api';
import type { Painter, Piece, Scene } from '@lockstep/test-harness/explain';
import lab from '../lab.ts';
import type { PrimaryBackupObservation } from '../src/seen.ts';
import { picture as playground } from './index.ts';
import { Machines } from './machines.ts';

/** Draws the top of the playground, and below each server the value of x that its inputs give. */
function picture(scene: Scene): Painter<PrimaryBackupObservation> {
  const painter = playground(scene);
  const machines = new Machines(scene);
  const appended = new Map<NodeId, Set<string>>(scene.servers.map((node) => [node, new Set()]));
  return {
    ...painter,
    height: 280,
    see(fact) {
      machines.see(fact);
      if (fact.kind === 'seen' && fact.seen.kind === 'input') {
        const { content } = machines.log[(machines.servers.get(fact.node)?.position ?? 0) - 1] ?? {};
        const [operation, value = ''] = String(content).split(' ');
        // The guest ignores a repeated request.
        if (operation === 'append') appended.get(fact.node)?.add(value);
      }
      return painter.see(fact);
    },
    draw: () =>
      painter.draw().flatMap((piece): Piece[] => {
        if (piece.kind === 'token' && piece.id.startsWith('held')) return [{ ...piece, y: 250 }];
        if (piece.kind !== 'machine') return [piece];
        const text = `x = "${[...(appended.get(piece.id) ?? [])].join('')}"`;
        const look = scene.isDown(piece.id) ? 'empty' : undefined;
        return [piece, { kind: 'token', id: `value ${piece.id}`, x: piece.x, y: 218, width: 84, text, look }];
      }),
  };
}

/** The lab as its lesson runs it. */
export const taught: object = { ...lab, traceHints: { ...lab.traceHints, picture } };
