import type { NodeId } from '@lockstep/api';
import { few, inGrid, label, lastOf, onOval, TOKEN_STEP, wires } from '@lockstep/test-harness/explain';
import type { Chip, Offer, Painter, Piece, Point, Row, Scene, Text } from '@lockstep/test-harness/explain';
import { itemsOf } from '../src/cart.ts';
import type { DynamoSeen } from '../src/seen.ts';
import { nameOf, Replicas, type Version } from './replicas.ts';
import { say } from './words.ts';

const WIDTH = 480;
const MOST_SERVERS = 14;
/** The key and the items of the playground. */
const CART = 'cart';
const ITEMS = ['book', 'lamp'];

/**
 * Draws the servers on a ring, each with its versions of one key. Every design hashes in its own way, so the servers
 * are evenly spaced.
 */
export function picture(scene: Scene): Painter<DynamoSeen> {
  const replicas = new Replicas(scene);
  const servers = few(scene, scene.servers, MOST_SERVERS);
  const isSmall = servers.length <= 3;
  const radius = isSmall ? 132 : 150;
  const ring = { x: WIDTH / 2, y: isSmall ? 250 : 205, across: radius, down: radius };
  const { key: blamed, value: culprit } = scene.violation?.phrase?.values ?? {};
  const chipOf = ({ id, isReplaced }: Version, count: number): Chip => ({
    text: nameOf(id),
    title: say(isReplaced ? 'replaced' : 'current', { id }),
    tone: scene.hasFailed && culprit === id ? 'bad' : isReplaced ? 'plain' : count > 1 ? 'warn' : 'good',
    look: isReplaced ? 'dashed' : undefined,
  });
  return {
    width: WIDTH,
    height: isSmall ? 438 : 410,
    see: (fact) => replicas.see(fact),
    draw() {
      const key = (typeof blamed === 'string' ? blamed : replicas.key) ?? CART;
      const box = { x: ring.x - radius, y: ring.y - radius, width: 2 * radius, height: 2 * radius };
      return [
        { kind: 'box', id: 'ring', ...box, isRound: true },
        label(
          'key',
          say('key', { key: key.length > 9 ? `…${key.slice(-8)}` : key }),
          { x: ring.x, y: ring.y + 28 },
          120,
        ),
        ...(isSmall ? wires(servers) : []),
        ...servers.flatMap((node, i): Piece[] => {
          const held = replicas.heldBy(node);
          const versions = held.filter((one) => one.key === key);
          const chips = versions.map((one) => chipOf(one, versions.length));
          const turn = i / servers.length - (servers.length === 2 ? 0.25 : 0);
          const tone = versions.length > 1 ? 'warn' : versions.length === 1 ? 'active' : 'plain';
          const answer = replicas.answers.get(node)?.get(key);
          const count = countOf(versions.length);
          // Keys that merge automatically have no versions that we could find on a disk.
          const note =
            answer === undefined || scene.isPlayed ? count : say('read', { held: count, values: answer });
          const offers = scene.isPlayed ? offersOf(node, versions) : undefined;
          return [
            { kind: 'machine', id: node, ...onOval(ring, turn), radius: isSmall ? 29 : 19, tone },
            ...(isSmall
              ? stacked(node, chips, onOval(ring, turn), turn === 0)
              : beside(node, chips, ring, turn)),
            { kind: 'row', id: `row ${node}`, title: node, tone, note, chips: lastOf(chips, 6), offers },
          ];
        }),
        ...(scene.isPlayed ? [CHECK] : []),
      ];
    },
  };
}

const CHECK: Row = {
  kind: 'row',
  id: 'replicas',
  title: say('replicas', {}),
  chips: [],
  offers: [{ label: say('check', {}), says: say('checks', {}), call: ['compareCarts'] }],
};

function countOf(count: number): Text {
  return count > 1 ? say('siblings', { count }) : say(count === 1 ? 'one' : 'nothing', {});
}

/** Stacks up to three versions outside the ring. */
function stacked(node: NodeId, chips: readonly Chip[], { x, y }: Point, isAbove: boolean): Piece[] {
  const top = isAbove ? y - 38 - Math.min(3, chips.length) * TOKEN_STEP : y + 40;
  const left = x - 55 + (isAbove ? 0 : Math.sign(x - WIDTH / 2) * 42);
  const loose = chips.map((chip, i) => ({ ...chip, id: `version ${node} ${i}` }));
  return inGrid(loose, { id: `versions ${node}`, x: left, y: top, step: 110, columns: 1, rows: 3 });
}

/** A large cluster has room for one chip on each server. */
function beside(node: NodeId, [chip, ...more]: readonly Chip[], { x, y }: Point, turn: number): Piece[] {
  if (chip === undefined) return [];
  const place = onOval({ x, y, across: 208, down: 190 }, turn);
  const sub = more.length === 0 ? undefined : `+${more.length}`;
  return [{ ...chip, sub, kind: 'token', id: `version ${node}`, ...place, width: 56 }];
}

function offersOf(node: NodeId, versions: readonly Version[]): Offer[] {
  const present = new Set(versions.flatMap(({ id }) => itemsOf(id) ?? []));
  return [
    ...ITEMS.map((item): Offer =>
      present.has(item)
        ? {
            label: say('take out', { item }),
            says: say('removes', { node, item }),
            call: ['removeFromCart', node, item],
          }
        : {
            label: say('put in', { item }),
            says: say('adds', { node, item }),
            call: ['addToCart', node, item],
          },
    ),
    { label: say('read it', {}), says: say('reads', { node }), call: ['read', node, CART] },
  ];
}
