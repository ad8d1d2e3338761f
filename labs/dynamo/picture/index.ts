import type { NodeId } from '@lockstep/api';
import { pickNodes, inGrid, label, lastOf, onOval, TOKEN_STEP, wires } from '@lockstep/test-harness/explain';
import type {
  Chip,
  ActionButton,
  Painter,
  Piece,
  Point,
  Row,
  Scene,
  Text,
} from '@lockstep/test-harness/explain';
import { itemsOf } from '../src/cart.ts';
import type { DynamoObservation } from '../src/seen.ts';
import { nameOf, Replicas, type Version } from './replicas.ts';
import { say } from './words.ts';

const WIDTH = 480;
const MAX_SERVERS = 14;
/** The key and the items of the playground. */
const CART = 'cart';
const ITEMS = ['book', 'lamp'];

/**
 * Draws the servers, each with its versions of one key. Every design hashes in its own way, so their places say nothing
 * about the hash ring.
 */
export function picture(scene: Scene): Painter<DynamoObservation> {
  const replicas = new Replicas(scene);
  const servers = pickNodes(scene, scene.servers, MAX_SERVERS);
  const isSmall = servers.length <= 3;
  const radius = isSmall ? 118 : 150;
  const ring = { x: WIDTH / 2, y: isSmall ? 262 : 205, across: radius, down: radius };
  const { key: blamed, value: culprit } = scene.violation?.phrase?.values ?? {};
  const chipOf = ({ id, isReplaced }: Version, count: number): Chip => ({
    text: nameOf(id),
    title: say(isReplaced ? 'replaced' : 'current', { id }),
    tone: scene.hasFailed && culprit === id ? 'bad' : isReplaced ? 'plain' : count > 1 ? 'warn' : 'good',
    look: isReplaced ? 'dashed' : undefined,
  });
  return {
    width: WIDTH,
    height: isSmall ? 466 : 410,
    see: (fact) => replicas.see(fact),
    label({ value }) {
      const values = replicas.versionsIn(value).map(({ id }) => say('version', { value: nameOf(id) }));
      return values.length > 0 ? say('versions', { values }) : undefined;
    },
    draw() {
      const key = (typeof blamed === 'string' ? blamed : replicas.key) ?? CART;
      return [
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
          const change = replicas.changes.get(node);
          const changes: Chip[] =
            isSmall && change?.key === key ? [{ text: change.text, tone: 'active' }] : [];
          const chips = [...versions.map((one) => chipOf(one, versions.length)), ...changes];
          const turn = i / servers.length - (servers.length === 2 ? 0.25 : 0);
          const tone = versions.length > 1 ? 'warn' : versions.length === 1 ? 'active' : 'plain';
          const answer = replicas.answers.get(node)?.get(key);
          const note = noteOf(versions.length, answer);
          const isWrong = replicas.revived.has(node) || (scene.hasFailed && scene.violation?.node === node);
          const place = onOval(ring, turn);
          const read = answer === undefined ? [] : [answerOf(node, answer, isWrong, place, chips.length)];
          const offers = scene.isPlayed ? offersOf(node, versions) : undefined;
          const row = { title: node, tone, note, chips: lastOf(chips, 6), offers } as const;
          return [
            { kind: 'machine', id: node, ...place, radius: isSmall ? 29 : 19, tone },
            ...(isSmall
              ? [...stacked(node, chips, place, turn === 0), ...read]
              : beside(node, chips, ring, turn)),
            { ...row, kind: 'row', id: `row ${node}`, isInPicture: isSmall },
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
  isInPicture: true,
  offers: [{ label: say('check', {}), says: say('checks', {}), call: ['compareCarts'] }],
};

function noteOf(count: number, values: string | undefined): Text {
  const held = count > 1 ? say('siblings', { count }) : say(count === 1 ? 'one' : 'nothing', {});
  if (values === undefined) return held;
  // Keys that merge automatically have no versions that we could find on a disk.
  return count === 0 ? say('last read', { values }) : say('read', { held, values });
}

/** Stacks up to three versions outside the ring. */
function stacked(node: NodeId, chips: readonly Chip[], { x, y }: Point, isAbove: boolean): Piece[] {
  const top = isAbove ? y - 38 - Math.min(3, chips.length) * TOKEN_STEP : y + 40;
  const left = x - 55 + (isAbove ? 0 : Math.sign(x - WIDTH / 2) * 42);
  const loose = chips.map((chip, i) => ({ ...chip, id: `version ${node} ${i}` }));
  return inGrid(loose, { id: `versions ${node}`, x: left, y: top, step: 110, columns: 1, rows: 3 });
}

/** Shows what a server's latest read returned, beyond its `count` versions. */
function answerOf(node: NodeId, values: string, isWrong: boolean, { x, y }: Point, count: number): Piece {
  const side = Math.sign(x - WIDTH / 2);
  const distance = 27 + TOKEN_STEP * (Math.min(3, count) + 1);
  return {
    kind: 'token',
    id: `answer ${node}`,
    x: WIDTH / 2 + 121 * side,
    y: side === 0 ? y - distance : y + distance,
    width: 234,
    text: say('last read', { values }),
    tone: isWrong ? 'bad' : 'plain',
    look: isWrong ? 'solid' : 'bare',
  };
}

/** A large cluster has room for one chip on each server. */
function beside(node: NodeId, [chip, ...more]: readonly Chip[], { x, y }: Point, turn: number): Piece[] {
  if (chip === undefined) return [];
  const place = onOval({ x, y, across: 208, down: 190 }, turn);
  const sub = more.length === 0 ? undefined : `+${more.length}`;
  return [{ ...chip, sub, kind: 'token', id: `version ${node}`, ...place, width: 56 }];
}

function offersOf(node: NodeId, versions: readonly Version[]): ActionButton[] {
  const present = new Set(versions.flatMap(({ id }) => itemsOf(id) ?? []));
  return [
    ...ITEMS.map((item): ActionButton =>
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
