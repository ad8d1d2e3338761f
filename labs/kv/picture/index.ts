import type { NodeId } from '@lockstep/api';
import {
  brief,
  endOf,
  pickNodes,
  label,
  leftOut,
  nthValue,
  onOval,
  wires,
} from '@lockstep/test-harness/explain';
import type { Chip, ActionButton, Painter, Piece, Point, Scene, Text } from '@lockstep/test-harness/explain';
import { tokenOf } from '@lockstep/test-harness/judges';
import { labelOf, nameOf, Store, type Operation, type PictureObservation, type Server } from './store.ts';
import { say } from './words.ts';

const WIDTH = 480;
const SLOTS = 6;
const MAX_SERVERS = 9;
const MAX_CLIENTS = 3;
/** The arc on which the servers stand. */
const ARC = { x: WIDTH / 2, y: 238, across: 188, down: 118 };
const CLIENTS_Y = 322;

/** Draws the servers above their clients. The table has each server's log and each client's operations. */
export function picture(scene: Scene): Painter<PictureObservation> {
  const store = new Store(scene);
  const servers = pickNodes(scene, scene.servers, MAX_SERVERS);
  const machines = scene.nodes.filter((node) => !scene.servers.includes(node));
  const clients = pickNodes(scene, machines, MAX_CLIENTS);
  const isSmall = servers.length <= 3;
  const blamed = scene.violation?.phrase?.values['key'];
  return {
    width: WIDTH,
    height: 410,
    see: (fact) => store.see(fact),
    label: (message) => store.label(message),
    draw() {
      const { operations } = store;
      const isBlamed = operations.some(({ input }) => input.key === blamed);
      const key = (isBlamed ? (blamed as string) : operations.at(-1)?.input.key) ?? 'x';
      const wrongResult = operations.find((one) => one.wrongResult && one.input.key === key)?.wrongResult;
      const valueAt = (index: number): string =>
        wrongResult ? wrongResult.shorten(store.entryAt(key, index).value) : endOf(store.endAt(key, index));
      const states = [...store.servers].filter(([node]) => servers.includes(node));
      const last = Math.max(SLOTS, ...states.flatMap(([, one]) => [one.stored, ...one.proposed.keys()]));
      // A store in Go keeps its log to itself. Empty logs and values would mislead.
      const hasLog = scene.isPlayed || states.some(([, one]) => one.proposed.size > 0) || store.log.size > 0;
      return [
        ...(isSmall ? [...wires(servers), ...wires(clients, servers)] : []),
        ...states.flatMap(([node, server], i) => {
          const turn = ((i + 0.5) / servers.length - 0.5) / 2;
          const value = say('should be', { key: brief(key, 6), value: valueAt(server.applied) });
          const wrong = operations.find((one) => one.isWrong === true && one.server === node);
          const answer = wrong && answerOf(wrong);
          const slots = Array.from({ length: SLOTS }, (_, slot) =>
            slotOf(store, server, last - SLOTS + 1 + slot),
          );
          const placed = { ...onOval(ARC, turn), value, answer, slots, count: servers.length };
          return serverPieces(node, server, placed).filter(({ kind }) => hasLog || kind === 'machine');
        }),
        ...clients.flatMap((node, i) =>
          clientPieces(scene, store, node, { x: (WIDTH * (i + 0.5)) / clients.length, y: CLIENTS_Y }),
        ),
        ...leftOut('more clients', machines.length - clients.length, { x: WIDTH / 2, y: 262 }),
      ];
    },
  };
}

function answerOf({ input, output, wrongResult }: Operation): Text {
  if (typeof output !== 'object' || wrongResult === undefined)
    return say('confirmed', { operation: labelOf(input) });
  const { implied, isStale, shorten } = wrongResult;
  const value = shorten(output.value);
  if (isStale) return say('stale', { value });
  const isOnlyVersion = output.value === implied.value && output.version !== implied.version;
  return isOnlyVersion
    ? say('other version', { version: output.version, implied: implied.version })
    : say('answered', { value });
}

interface Placed extends Point {
  /** We can't see into a store, so this is the value that its log implies. */
  readonly value: Text;
  /** Set once it has given a wrong answer. */
  readonly answer: Text | undefined;
  readonly slots: readonly Chip[];
  /** The number of servers in the picture. */
  readonly count: number;
}

function serverPieces(
  node: NodeId,
  { term, isLeader }: Server,
  { x, y, value, answer, slots, count }: Placed,
): Piece[] {
  const tone = isLeader ? 'good' : 'active';
  const radius = count <= 3 ? 33 : count <= 7 ? 25 : 19;
  const role =
    term === 0 ? {} : { detail: say('term', { term }), caption: say(isLeader ? 'leader' : 'follower', {}) };
  const width = count === 1 ? 220 : 150;
  const token = { kind: 'token', id: `value ${node}`, x, y: y - 80, width, text: value } as const;
  const wrong = { ...token, id: `answer ${node}`, y: y - 106, tone: 'bad', look: 'solid' } as const;
  return [
    { kind: 'machine', id: node, x, y, radius, tone, isSolid: isLeader, isCaptionAbove: true, ...role },
    ...(count <= 3 ? [token, ...(answer ? [{ ...wrong, text: answer }] : [])] : []),
    { kind: 'row', id: `row ${node}`, title: node, note: value, tone, columns: SLOTS, chips: slots },
  ];
}

function chipOf([write, ...more]: readonly (Operation | undefined)[]): string {
  if (write === undefined || write.input.op === 'get') return '·';
  if (more.length > 0) return `${more.length + 1}×`;
  // On a phone, a slot has no room for the word "append" and a value.
  return write.input.op === 'append' ? `+ ${brief(write.input.value)}` : labelOf(write.input);
}

function slotOf(store: Store, { applied, stored, proposed }: Server, index: number): Chip {
  if (index > stored)
    return proposed.has(index)
      ? { text: chipOf([proposed.get(index)]), look: 'dashed', title: say('pending', { index }) }
      : { text: String(index), look: 'empty' };
  const chip = appliedSlotOf(store, index);
  return index > applied
    ? { text: chip.text, look: 'dashed', title: say('before the crash', { index }) }
    : chip;
}

function appliedSlotOf({ log }: Store, index: number): Chip {
  const { writes = [], isRepeated = false, kind = '·' } = log.get(index) ?? {};
  if (writes[0] === undefined) return { text: kind, tone: 'good', title: say('other', { index }) };
  const title = say(isRepeated ? 'repeated' : 'applied', { index, operation: nameOf(writes[0].input) });
  return { text: chipOf(writes), look: 'solid', tone: isRepeated ? 'warn' : 'good', title };
}

function clientPieces(scene: Scene, store: Store, node: NodeId, { x, y }: Point): Piece[] {
  const open = [...store.open.values()].filter(({ client }) => client === node);
  const own = store.operations.filter(({ client }) => client === node);
  const wrong = own.find(({ isWrong }) => isWrong);
  const latest = wrong ?? open[0] ?? own.at(-1);
  const resultOf = (operation: Operation): Chip => {
    const { input, output, wrongResult } = operation;
    const shorten = wrongResult?.shorten ?? endOf;
    const text =
      typeof output === 'object' ? `${brief(input.key, 6)} → "${shorten(output.value)}"` : nameOf(input);
    if (output === undefined) return { text, tone: 'warn', look: 'dashed' };
    return operation === wrong ? { text, tone: 'bad', look: 'solid' } : { text, tone: 'good' };
  };
  const note =
    open.length > 1
      ? say('waits for several', { count: open.length })
      : open[0] === undefined
        ? say('idle', {})
        : say('waits', { tries: Math.max(1, open[0].tries) });
  const tone = wrong ? 'bad' : open.length > 0 ? 'warn' : 'plain';
  const writes = store.operations.filter(({ input }) => input.op !== 'get').length;
  const offers = scene.isPlayed ? offersOf(node, nthValue(writes), open.length > 0) : undefined;
  return [
    { kind: 'machine', id: node, x, y, radius: 22, tone, isClient: true },
    ...(latest
      ? [{ kind: 'token', id: `request ${node}`, x, y: y + 44, width: 158, ...resultOf(latest) } as const]
      : []),
    label(`note ${node}`, note, { x, y: y + 70 }, 152),
    {
      kind: 'row',
      id: `row ${node}`,
      title: node,
      tone,
      chips: own.slice(-3).map(resultOf),
      offers,
      isInPicture: scene.isPlayed,
    },
  ];
}

function offersOf(node: NodeId, value: string, isOff: boolean): ActionButton[] {
  const via = ['clerk', node, { withinMs: 60_000 }] as const;
  return [
    {
      label: say('append', { value }),
      says: say('appends', { node, value }),
      via,
      call: ['append', 'x', tokenOf(value)],
      isOff,
    },
    { label: say('read', {}), says: say('reads', { node }), via, call: ['get', 'x'], isOff },
  ];
}
