import { shardOf, type NodeId } from '@lockstep/api';
import {
  brief,
  pickNodes,
  inGrid,
  label,
  leftOut,
  nthValue,
  TOKEN_STEP,
  wires,
} from '@lockstep/test-harness/explain';
import type {
  Chip,
  UnplacedChip,
  ActionButton,
  Painter,
  Piece,
  Point,
  Scene,
} from '@lockstep/test-harness/explain';
import { tokenOf } from '@lockstep/test-harness/judges';
import type { Group } from '../src/settings.ts';
import { labelOf } from './keys.ts';
import { Shards, type PictureObservation, type Shard } from './shards.ts';
import { say } from './words.ts';

const WIDTH = 480;
const MIDDLE = WIDTH / 2;
const BOX = { width: 166, height: 142, gap: 10 };
const MAX_GROUPS = 6;
/** The keys of the playground. Their shards are 3 and 10, which most designs give to different groups. */
const KEYS = ['x', 's'];

/** The playground's buttons, which call a lab's own `Cluster`. */
export interface Offers {
  controller?(): ActionButton[];
  group(id: number): ActionButton[];
  client(node: NodeId, value: string, isOff: boolean): ActionButton[];
}

/** This lab's picture. */
export function picture(scene: Scene): Painter<PictureObservation> {
  const shards = new Shards(scene);
  return painterOf(scene, shards, { group: (id) => groupOffers(shards, id), client: clientOffers });
}

/** Draws the groups left and right, each with its shards. The controller, moving shards and clients are in between. */
export function painterOf(scene: Scene, shards: Shards, offers: Offers): Painter<PictureObservation> {
  const buttons = scene.isPlayed ? offers : undefined;
  const { groups, controllers, clients, administrators } = shards.topology;
  const height = Math.max(410, Math.ceil(Math.min(groups.length, MAX_GROUPS) / 2) * (BOX.height + BOX.gap));
  const isSmall =
    groups.length <= 2 &&
    [controllers, ...groups.map(({ servers }) => servers)].every(({ length }) => length === 1);
  const singles = groups.flatMap(({ servers }) => servers);
  const shownClients = pickNodes(scene, clients, 2);
  return {
    width: WIDTH,
    height,
    see: (fact) => shards.see(fact),
    label: (message) => shards.label(message),
    draw() {
      const shown = shownGroups(scene, shards);
      const top = (height - Math.ceil(shown.length / 2) * (BOX.height + BOX.gap) + BOX.gap) / 2;
      const admin = { kind: 'machine', x: MIDDLE + 150, y: 52, radius: 24, isClient: true } as const;
      return [
        ...(isSmall
          ? [
              ...wires(singles),
              ...wires([...controllers, ...shownClients], singles),
              ...wires(administrators.slice(0, 1), controllers),
            ]
          : []),
        ...(isSmall ? administrators.slice(0, 1).map((id): Piece => ({ ...admin, id })) : []),
        ...controllerPieces(scene, shards, buttons),
        ...shown.flatMap((group, i) => {
          const corner = {
            x: i % 2 === 0 ? 2 : WIDTH - BOX.width - 2,
            y: top + (i >> 1) * (BOX.height + BOX.gap),
          };
          return [
            ...groupPieces(scene, shards, group, corner, buttons),
            ...(groups.length <= 2 ? keyPieces(scene, shards, group, corner) : []),
          ];
        }),
        ...leftOut('more groups', groups.length - shown.length, { x: MIDDLE, y: height / 2 + 70 }),
        ...shownClients.flatMap((node, i) =>
          clientPieces(buttons, shards, node, {
            x: MIDDLE + 70 * i - 35 * (shownClients.length - 1),
            y: height - 56,
          }),
        ),
        ...movingPieces(scene, shards, height / 2, isSmall),
      ];
    },
  };
}

/** Keeps the groups that the violation mentions, and then those with shards. */
function shownGroups(scene: Scene, { topology: { groups }, all }: Shards): Group[] {
  const rank = ({ id, servers }: Group): number =>
    2 * Number(servers.includes(scene.violation?.node ?? '')) +
    Number(all.some(({ group, move }) => group === id || move?.to === id));
  const kept = groups.toSorted((a, b) => rank(b) - rank(a)).slice(0, MAX_GROUPS);
  return groups.filter((group) => kept.includes(group));
}

function controllerPieces(scene: Scene, { topology, leaders, latest }: Shards, buttons?: Offers): Piece[] {
  const shown = pickNodes(scene, topology.controllers, 3, (node) => Number(leaders.has(node)));
  const note = say('configuration', { number: latest });
  return [
    label('controller', say('controller', {}), { x: MIDDLE, y: 10 }, 130),
    ...shown.map((id, i): Piece => {
      const place = {
        x: MIDDLE + 44 * i - 22 * (shown.length - 1),
        y: 52,
        radius: shown.length > 1 ? 17 : 25,
      };
      return { kind: 'machine', id, ...place, ...roleOf(leaders.has(id)) };
    }),
    {
      kind: 'token',
      id: 'latest',
      x: shown.length > 1 ? MIDDLE : MIDDLE - 84,
      y: shown.length > 1 ? 90 : 52,
      width: 84,
      text: note,
    },
    {
      kind: 'row',
      id: shown.length > 1 ? 'controllers' : `row ${shown.join()}`,
      title: say('controller', {}),
      note,
      chips: [],
      isInPicture: true,
      ...(buttons?.controller && { offers: buttons.controller() }),
    },
  ];
}

function roleOf(isLeader: boolean): { readonly tone: 'good' | 'active'; readonly isSolid: boolean } {
  return { tone: isLeader ? 'good' : 'active', isSolid: isLeader };
}

/** A violation names all keys that transactions have tied together. */
function blamedKeys({ violation }: Scene): string[] {
  const { key } = violation?.phrase?.values ?? {};
  return typeof key === 'string' ? key.split(', ') : [];
}

function chipOf(scene: Scene, shards: Shards, { shard, group: from, move }: Shard): UnplacedChip {
  const isBlamed = scene.hasFailed && blamedKeys(scene).some((key) => shardOf(key) === shard);
  const isLocked = shards.isLocked(shard);
  return {
    id: `shard ${shard}`,
    text: String(shard),
    title: move ? say('moving', { shard, from, to: move.to }) : say(isLocked ? 'locked' : 'held', { shard }),
    tone: isBlamed ? 'bad' : move || isLocked ? 'warn' : 'active',
    look: isBlamed ? 'solid' : move && 'dashed',
    isLocked,
  };
}

/** Lists a group's keys below it: those of the playground, or those of the violation. */
function keyPieces(scene: Scene, shards: Shards, { id }: Group, { x, y }: Point): Piece[] {
  const keys = scene.isPlayed ? KEYS : blamedKeys(scene);
  const chips = keys
    .filter((key) => shards.all[shardOf(key)]?.group === id)
    .map((key): UnplacedChip => {
      const [shard, value] = [shardOf(key), shards.keys.valueOf(key)];
      const place = say('key', { key: brief(key, 6), shard });
      const isLocked = shards.isLocked(shard);
      return {
        id: `key ${key}`,
        text: value === undefined ? place : say('should be', { key: brief(key, 6), value }),
        title: place,
        tone: isLocked ? 'warn' : 'plain',
        look: shards.all[shard]?.move && 'dashed',
        isLocked,
      };
    });
  return inGrid(chips, {
    id: `keys ${id}`,
    x,
    y: y + BOX.height + 3,
    step: BOX.width - 2,
    columns: 1,
    rows: 2,
  });
}

function inRow({ text, title, tone, look }: UnplacedChip): Chip {
  return { text, title, tone, look };
}

function groupPieces(scene: Scene, shards: Shards, group: Group, { x, y }: Point, buttons?: Offers): Piece[] {
  const { id, servers } = group;
  const number = shards.numbers.get(id) ?? 0;
  const isLeft = x < MIDDLE;
  const chips = shards.all
    .filter((one) => one.group === id && !one.move)
    .map((one) => chipOf(scene, shards, one));
  const shown = pickNodes(scene, servers, 3, (node) => Number(shards.leaders.has(node)));
  const tone = number < shards.latest ? 'warn' : 'plain';
  return [
    {
      kind: 'box',
      id: `group ${id}`,
      x,
      y,
      width: BOX.width,
      height: BOX.height,
      tone,
      title: say('group at', { id, number }),
    },
    ...shown.map((node, i): Piece => {
      const place = { x: x + (isLeft ? BOX.width - 23 : 23), y: y + 81 + 37 * i - 18.5 * (shown.length - 1) };
      return { kind: 'machine', id: node, ...place, radius: 17, ...roleOf(shards.leaders.has(node)) };
    }),
    ...inGrid(chips, {
      id: `shards ${id}`,
      x: x + (isLeft ? 4 : 45),
      y: y + 29,
      step: 39,
      columns: 3,
      rows: 4,
    }),
    {
      kind: 'row',
      id: servers.length === 1 ? `row ${servers.join()}` : `shards of ${id}`,
      title: say('group', { id }),
      note: say('configuration', { number }),
      tone,
      columns: 12,
      chips: chips.map(inRow),
      isInPicture: true,
      offers: buttons?.group(id),
    },
  ];
}

function groupOffers({ members, changes, all }: Shards, id: number): ActionButton[] {
  const shard = shardOf('x');
  const isOff = changes.size > 0;
  const take = {
    label: say('take', {}),
    says: say('takes', { shard, id }),
    call: ['move', shard, id],
  } as const;
  return [
    members.has(id)
      ? { label: say('leave', {}), says: say('leaves', { id }), call: ['leave', id], isOff }
      : { label: say('join', {}), says: say('joins', { id }), call: ['join', id], isOff },
    { ...take, isOff: isOff || !members.has(id) || (all[shard]?.move?.to ?? all[shard]?.group) === id },
  ];
}

function movingPieces(scene: Scene, shards: Shards, middleY: number, hasWire: boolean): Piece[] {
  const moving = shards.all.filter(({ move }) => move !== undefined);
  const chips = moving.map((one) => chipOf(scene, shards, one));
  const gridOf = (some: readonly UnplacedChip[], y: number, rows: number): Piece[] =>
    inGrid(some, {
      id: 'moving',
      x: MIDDLE - 19.5 * Math.min(3, some.length),
      y,
      step: 39,
      columns: 3,
      rows,
    });
  const tokens = hasWire
    ? [...gridOf(chips.slice(0, 3), middleY - 10 - TOKEN_STEP, 1), ...gridOf(chips.slice(3), middleY + 22, 1)]
    : gridOf(chips, middleY - 2 * TOKEN_STEP, 4);
  const named = moving.map((one) => ({
    ...inRow(chipOf(scene, shards, one)),
    text: `${one.shard}: g${one.group}→g${one.move?.to}`,
  }));
  return [
    ...tokens,
    {
      kind: 'row',
      id: 'on their way',
      title: say('on their way', {}),
      chips: named,
      isInPicture: hasWire || named.length === 0,
    },
  ];
}

function clientPieces(buttons: Offers | undefined, shards: Shards, node: NodeId, place: Point): Piece[] {
  const open = [...shards.open.values()].filter(({ client }) => client === node);
  const isWronged = shards.wronged === node;
  const tone = isWronged ? 'bad' : open.length > 0 ? 'warn' : 'plain';
  const note = open.length > 0 ? say('waits', { count: open.length }) : say('idle', {});
  const asked = open.map(({ input }): Chip => ({ text: labelOf(input), tone: 'warn', look: 'dashed' }));
  const chips = [...(shards.results.get(node) ?? []), ...(isWronged ? [] : asked)].slice(-2);
  // More groups take the room beside the clients.
  const isInPicture = shards.topology.groups.length <= 2;
  const loose = chips.map((chip, i) => ({
    ...chip,
    id: `${i === chips.length - 1 ? 'request' : 'earlier request'} ${node}`,
  }));
  const x = place.x + (place.x > MIDDLE ? 36 : -196);
  const offers = buttons?.client(node, nthValue(shards.writes), open.length > 0);
  return [
    { kind: 'machine', id: node, ...place, radius: 20, tone, isClient: true },
    label(`note ${node}`, note, { x: place.x, y: place.y + 38 }, 68),
    ...inGrid(isInPicture ? loose : [], {
      id: `requests ${node}`,
      x,
      y: place.y - 13,
      step: 160,
      columns: 1,
      rows: 2,
    }),
    { kind: 'row', id: `row ${node}`, title: node, tone, chips, offers, isInPicture },
  ];
}

function clientOffers(node: NodeId, value: string, isOff: boolean): ActionButton[] {
  const common = { via: ['clerk', node, { withinMs: 60_000 }], isOff } as const;
  const writes = KEYS.map((key) => ({ key, value: tokenOf(value) }));
  return [
    {
      ...common,
      label: say('append', { value }),
      says: say('appends', { node, value }),
      call: ['append', 'x', tokenOf(value)],
    },
    { ...common, label: say('read', {}), says: say('reads', { node }), call: ['get', 'x'] },
    {
      ...common,
      label: say('transact', {}),
      says: say('transacts', { node, value }),
      call: ['transact', [], writes],
    },
  ];
}
