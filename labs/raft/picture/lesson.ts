import { inGrid, label, wires } from '@lockstep/test-harness/explain';
import type { UnplacedChip, Painter, Piece, Scene } from '@lockstep/test-harness/explain';
import lab from '../lab.ts';
import type { RaftObservation } from '../src/seen.ts';
import { picture as playground } from './index.ts';
import { operationOf, Servers, type Server } from './servers.ts';
import { say } from './words.ts';

/** Each server's place, and the corner of its log. */
const PLACES = [
  { x: 250, y: 76, log: { x: 304, y: 48 } },
  { x: 366, y: 256, log: { x: 306, y: 332 } },
  { x: 134, y: 256, log: { x: 74, y: 332 } },
];

/** Draws three servers, each next to its log, and what the client has heard about its writes. */
function picture(scene: Scene): Painter<RaftObservation> {
  const servers = new Servers(scene);
  const roles = playground(scene);
  const writes: { readonly node: string; readonly index: number; readonly command: string }[] = [];
  const answerTo = ({ node, index, command }: (typeof writes)[number]): UnplacedChip => {
    const id = `answer ${operationOf(command)}`;
    const committed = servers.all
      .filter(({ applied }) => applied >= index)
      .map((one) => ({ isOwn: one.node === node, isSame: one.log[index]?.command === command }));
    const own = committed.find(({ isOwn }) => isOwn);
    if (own === undefined) return { id, text: 'waiting', tone: 'warn', look: 'dashed' };
    if (!own.isSame) return { id, text: 'failed' };
    const isOutvoted = 2 * committed.filter(({ isSame }) => !isSame).length > servers.all.length;
    return { id, text: 'saved', look: 'solid', tone: isOutvoted ? 'bad' : 'good' };
  };
  return {
    width: 450,
    height: 392,
    label: (message) => roles.label?.(message),
    see(fact) {
      if (fact.kind === 'seen' && fact.seen.kind === 'proposed')
        writes.push({ ...fact.seen, node: fact.node });
      roles.see(fact);
      return servers.see(fact);
    },
    draw: () => [
      ...wires(scene.servers),
      ...roles.draw().flatMap((piece): Piece[] => {
        if (piece.kind !== 'machine') return piece.kind === 'row' ? [piece] : [];
        const i = scene.servers.indexOf(piece.id);
        const { x = 0, y = 0 } = PLACES[i] ?? {};
        return [{ ...piece, x, y, caption: say(servers.all[i]?.role ?? 'follower', {}) }];
      }),
      ...servers.all.flatMap((server, i) => logOf(server, PLACES[i]?.log ?? { x: 0, y: 0 })),
      { kind: 'box', id: 'client', x: 4, y: 20, width: 126, height: 110, title: 'client' },
      ...writes.flatMap((write, i): Piece[] => [
        label(`client ${i}`, operationOf(write.command), { x: 22, y: 60 + 26 * i }, 24),
        { ...answerTo(write), kind: 'token', x: 79, y: 60 + 26 * i, width: 84 },
      ]),
    ],
  };
}

function logOf({ node, log, applied }: Server, { x, y }: { x: number; y: number }): Piece[] {
  const entries = log.flatMap((entry): UnplacedChip[] => {
    if (entry === undefined) return [];
    const look =
      entry.index > applied ? ({ look: 'dashed' } as const) : ({ look: 'solid', tone: 'good' } as const);
    return [{ id: `entry ${node} ${entry.index}`, text: operationOf(entry.command), ...look }];
  });
  return [
    { kind: 'box', id: `log ${node}`, x, y, width: 120, height: 56, title: 'log' },
    ...inGrid(entries, { id: `entries ${node}`, x: x + 6, y: y + 25, step: 36, columns: 3, rows: 1 }),
  ];
}

/** The lab as its lesson runs it. Its judges would end the naive run before the client is harmed. */
export const taught: object = { ...lab, judges: () => [], traceHints: { ...lab.traceHints, picture } };
