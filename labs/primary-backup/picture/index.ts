import type { NodeId } from '@lockstep/api';
import { pickNodes, inGrid, leftOut, nthValue, TOKEN_STEP, wires } from '@lockstep/test-harness/explain';
import type {
  Chip,
  UnplacedChip,
  ActionButton,
  Painter,
  Piece,
  Row,
  Scene,
} from '@lockstep/test-harness/explain';
import type { PrimaryBackupObservation } from '../src/seen.ts';
import { Machines, type Request, type Server } from './machines.ts';
import { say } from './words.ts';

const WIDTH = 480;
const MAX_SERVERS = 5;
const SERVERS_Y = 132;
const CLIENTS = { x: 90, y: 2, width: 300, height: 58 };
const LOG = { x: 4, y: 238, width: 472, height: 114 };
const STORAGE = { x: 40, y: 362, width: 400, height: 58 };
const SLOTS = 6;
const STEP = 77;

const TONES = { primary: 'good', backup: 'active', spare: 'plain' } as const;

/** Draws the clients, the servers with their held outputs, one log with each machine's place, and the epochs. */
export function picture(scene: Scene): Painter<PrimaryBackupObservation> {
  const machines = new Machines(scene);
  const rankOf = (node: NodeId): number =>
    node === machines.winners.at(-1) ? 2 : Number(machines.servers.get(node)?.role !== 'spare');
  return {
    width: WIDTH,
    height: 424,
    see: (fact) => machines.see(fact),
    label: (message) => machines.label(message),
    draw() {
      const nodes = pickNodes(scene, scene.servers, MAX_SERVERS, rankOf);
      const xOf = (node: NodeId): number => Math.round((WIDTH * (nodes.indexOf(node) + 0.5)) / nodes.length);
      const { address, winners, requests, log } = machines;
      const shown = [...machines.servers].filter(([node]) => nodes.includes(node));
      const first = Math.max(0, log.length - SLOTS + 1);
      const asked = [...requests]
        .slice(-2)
        .map(([client, one]) => ({ id: `request ${client}`, ...chipOf(one) }));
      const epochs = winners.map((node, i): UnplacedChip => ({
        id: `epoch ${i + 1}`,
        text: say('winner', { epoch: i + 1, node }),
        ...(i === winners.length - 1 && { tone: 'good', look: 'solid' }),
      }));
      const from = { x: Math.min(Math.max(xOf(address), CLIENTS.x + 20), WIDTH - CLIENTS.x - 20), y: 62 };
      const arrow = {
        kind: 'arrow',
        id: 'address',
        from,
        to: { x: xOf(address), y: SERVERS_Y - 42 },
        tone: 'active',
      } as const;
      return [
        ...(nodes.length === 2 ? wires(nodes) : []),
        { kind: 'box', id: 'clients', ...CLIENTS, title: say('clients', {}) },
        ...inGrid(asked, {
          id: 'requests',
          x: CLIENTS.x + 4,
          y: CLIENTS.y + 26,
          step: 146,
          columns: 2,
          rows: 1,
        }),
        ...(nodes.includes(address) ? [arrow] : []),
        ...shown.flatMap(([node, server]) => serverPieces(scene, machines, node, server, xOf(node), first)),
        ...leftOut('more', scene.servers.length - nodes.length, { x: WIDTH - 45, y: 45 }),
        { kind: 'box', id: 'log', ...LOG, title: say('log', {}) },
        ...inGrid(
          Array.from({ length: SLOTS }, (_, i) => ({
            id: `entry ${first + i}`,
            ...slotOf(machines, first + i),
          })),
          { id: 'entries', x: LOG.x + 4, y: LOG.y + 27, step: STEP, columns: SLOTS, rows: 1 },
        ),
        ...markers(scene, shown, first),
        { kind: 'box', id: 'storage', ...STORAGE, title: say('storage', {}) },
        ...inGrid(epochs.slice(-3), {
          id: 'epochs',
          x: STORAGE.x + 5,
          y: STORAGE.y + 26,
          step: 130,
          columns: 3,
          rows: 1,
        }),
        ...(scene.isPlayed ? [1, 2].map((client) => clientRow(machines, client)) : []),
      ];
    },
  };
}

function chipOf({ text, isRead, reply, isWrong }: Request): Chip {
  if (reply === undefined) return { text, tone: 'warn', look: 'dashed' };
  const answered = isRead ? `${text} → "${reply}"` : text;
  return isWrong === true ? { text: answered, tone: 'bad', look: 'solid' } : { text: answered, tone: 'good' };
}

function slotOf({ log, sent }: Machines, i: number, end = log.length): Chip {
  const entry = log[i];
  if (entry === undefined || i >= end) return { text: String(i + 1), look: 'empty' };
  const { kind, count, number, packet, content } = entry;
  const chip = { text: content ?? say(kind, {}), title: say('entry', { index: i + 1, count }) };
  const sub = content === undefined ? String(number) : undefined;
  if (number === undefined) return { ...chip, tone: kind === 'packet' ? 'active' : 'plain' };
  if (!sent.has(number)) return { ...chip, sub, tone: 'warn', look: 'dashed' };
  return { ...chip, sub, tone: sent.get(number) === packet ? 'good' : 'bad', look: 'solid' };
}

function serverPieces(
  scene: Scene,
  machines: Machines,
  node: NodeId,
  server: Server,
  x: number,
  first: number,
): Piece[] {
  const { role, epoch, position, hasDiverged, held } = server;
  const isLive = role === 'primary' && !scene.isDown(node);
  const hasRival = [...machines.servers].some(
    ([id, other]) => id !== node && other.role === role && other.epoch === epoch && !scene.isDown(id),
  );
  const tone = isLive && hasRival ? 'bad' : TONES[role];
  const outputs = (isLive ? [...held.keys()] : []).map((number): UnplacedChip => {
    const content = machines.log.findLast((one) => one.number === number)?.content;
    return {
      id: `held ${node} ${number}`,
      text: content ?? say('output', {}),
      sub: content === undefined ? String(number) : undefined,
      title: say('held', { number }),
      tone: 'warn',
      isLocked: true,
    };
  });
  const columns = machines.servers.size > 3 ? 1 : 2;
  const caption = say(role, {});
  const chips = Array.from({ length: SLOTS }, (_, i) => slotOf(machines, first + i, position));
  const note = say(hasDiverged ? 'diverged' : 'position', { role: caption, position });
  return [
    {
      kind: 'machine',
      id: node,
      x,
      y: SERVERS_Y,
      radius: 33,
      tone,
      isSolid: isLive,
      caption,
      detail: say('epoch', { epoch }),
    },
    ...inGrid(outputs, {
      id: `outputs ${node}`,
      x: x - (STEP / 2) * Math.min(columns, outputs.length),
      y: 206,
      step: STEP,
      columns,
      rows: 1,
    }),
    {
      kind: 'row',
      id: `row ${node}`,
      title: node,
      note,
      tone,
      chips,
      columns: SLOTS,
      isInPicture: machines.servers.size <= 2,
    },
  ];
}

/** Each marker points at the last entry that its machine has run. There is room for two: the primary and its backup. */
function markers(scene: Scene, servers: readonly (readonly [NodeId, Server])[], first: number): Piece[] {
  const rank = ([node, { role, epoch }]: readonly [NodeId, Server]): number =>
    (scene.isDown(node) ? 0 : 2 * epoch + 1) + Number(role === 'primary');
  const running = servers.filter(([, { role, position }]) => role !== 'spare' || position > 0);
  const kept = running.toSorted((a, b) => rank(b) - rank(a)).slice(0, 2);
  return running
    .filter((one) => kept.includes(one))
    .map(([node, { role, position, hasDiverged }], row) => ({
      kind: 'token',
      id: `position ${node}`,
      text: `${position <= first ? '◂' : hasDiverged ? '✗' : '▴'} ${node}`,
      x: LOG.x + 4 + STEP * (Math.max(0, position - first - 1) + 0.5),
      y: LOG.y + 42 + TOKEN_STEP * (row + 1),
      width: STEP - 4,
      tone: hasDiverged ? 'bad' : scene.isDown(node) ? 'plain' : TONES[role],
      look: 'bare',
    }));
}

function clientRow({ requests, writes }: Machines, client: number): Row {
  const request = requests.get(client);
  const value = nthValue(writes);
  const isOff = request !== undefined && request.reply === undefined;
  const offers: ActionButton[] = [
    {
      label: say('append', { value }),
      says: say('appends', { client, value }),
      call: ['kv.append', client, 'x', value],
      isOff,
    },
    { label: say('read', {}), says: say('reads', { client }), call: ['kv.get', client, 'x'], isOff },
  ];
  const chips = request === undefined ? [] : [chipOf(request)];
  return {
    kind: 'row',
    id: `client ${client}`,
    title: say('client', { client }),
    chips,
    offers,
    isInPicture: true,
  };
}
