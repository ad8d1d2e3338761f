import type { NodeId } from '@lockstep/api';
import { label, wires } from '@lockstep/simulator/picture';
import type { Chip, Painter, Piece, Point, Row, Scene } from '@lockstep/simulator/picture';
import { boot, CLIENTS, isWriter, keyOf, script, shardsOf, type AnsweredObservation } from '../system.ts';

/** The figures cover a window that begins this long after the start or the latest fault, once things have settled. */
const SETTLING_MS = 250;
const WINDOW_MS = 500;
/** A client that has waited this long has no answer. */
const SILENCE_MS = 400;

interface Answer extends AnsweredObservation {
  readonly node: NodeId;
  readonly atMs: number;
  readonly isStale: boolean;
}

function figuresOf(answers: readonly Answer[]): Row[] {
  const reads = answers.filter(({ node }) => !isWriter(node));
  const figures = {
    rate: ['requests a second', (1_000 * answers.length) / WINDOW_MS],
    latency: [
      'latency',
      `${Math.round(answers.reduce((sum, one) => sum + one.tookMs, 0) / answers.length)} ms`,
    ],
    served: ['clients served', `${new Set(answers.map(({ node }) => node)).size} / ${CLIENTS.length}`],
    stale: [
      'stale reads',
      `${Math.round((100 * reads.filter(({ isStale }) => isStale).length) / reads.length)}%`,
    ],
  } as const;
  return Object.entries(figures).map(([id, [title, note]]) => ({
    kind: 'row',
    id,
    title,
    note: String(note),
    chips: [],
  }));
}

function chipOf(answer: Answer | undefined, nowMs: number): Chip {
  if (answer === undefined || nowMs - answer.atMs > SILENCE_MS)
    return { text: 'no answer', tone: 'warn', look: 'solid' };
  const text = `${keyOf(answer.node)} = ${answer.value}`;
  return answer.isStale ? { text, tone: 'bad', look: 'solid' } : { text };
}

/** Draws the clients with their latest answers, above the shards. Its rows are the figures. */
function picture(scene: Scene): Painter<AnsweredObservation> {
  const shards = shardsOf(scene.servers);
  const answers: Answer[] = [];
  const asked = new Map<NodeId, NodeId>();
  let [nowMs, fromMs] = [0, SETTLING_MS];
  let figures: Row[] = [];
  let isMeasured = false;
  const serversOf = (shard: readonly NodeId[], i: number): Piece[] => {
    const [middle, width] = [shards.length === 1 ? 240 : 120 + 240 * i, 228];
    const placeOf = (place: number): Point =>
      shard.length === 1
        ? { x: middle, y: 236 }
        : { x: middle + 76 * (place - 1), y: place === 1 ? 272 : 206 };
    return [
      { kind: 'box', id: `shard ${i}`, x: middle - width / 2, y: 168, width, height: 164 },
      label(`shard ${i} keys`, shards.length === 1 ? 'x, y' : i === 0 ? 'x' : 'y', { x: middle, y: 316 }, 60),
      ...wires(shard),
      ...shard.map((id, place): Piece => ({
        kind: 'machine',
        id,
        ...placeOf(place),
        radius: 23,
        tone: 'active',
      })),
    ];
  };
  const clientOf = (id: NodeId, i: number): Piece[] => {
    const x = 44 + 76 * i + (i < 3 ? 0 : 12);
    const chip = chipOf(
      answers.findLast(({ node }) => node === id),
      nowMs,
    );
    return [
      label(`job ${id}`, isWriter(id) ? 'writes' : 'reads', { x, y: 12 }, 72),
      { ...chip, kind: 'token', id: `answer ${id}`, x, y: 36, width: 75 },
      { kind: 'machine', id, x, y: 74, radius: 18, isClient: true },
      { kind: 'wire', id: `wire ${id}`, ends: [id, asked.get(id) ?? id] },
    ];
  };
  return {
    width: 480,
    height: 336,
    label: () => '',
    see(fact) {
      const { kind, node, atMs } = fact;
      nowMs = atMs;
      if (kind === 'crash' || (kind === 'cut' && fact.unreachable.length > 0))
        [fromMs, isMeasured] = [atMs + SETTLING_MS, false];
      if (kind === 'sent' && CLIENTS.includes(node)) asked.set(node, fact.to);
      if (kind !== 'seen' || fact.seen.kind !== 'answered') return kind === 'sent' && CLIENTS.includes(node);
      // A read is stale if it misses a write that was confirmed before the read began.
      const { tookMs, value } = fact.seen;
      const written = answers.findLast(
        (one) => isWriter(one.node) && keyOf(one.node) === keyOf(node) && one.atMs <= atMs - tookMs,
      );
      answers.push({ ...fact.seen, node, atMs, isStale: value < (written?.value ?? 0) });
      if (!isMeasured && atMs >= fromMs + WINDOW_MS) {
        figures = figuresOf(answers.filter((one) => one.atMs >= fromMs && one.atMs < fromMs + WINDOW_MS));
        isMeasured = true;
      }
      return true;
    },
    draw: () => [
      ...shards.flatMap(serversOf),
      ...CLIENTS.flatMap(clientOf),
      ...figures,
      ...(isMeasured ? [{ kind: 'row', id: 'measured', title: '', chips: [] } as const] : []),
    ],
  };
}

/** What the course's lesson runs in place of a lab. */
export const taught: object = {
  id: 'course',
  title: '',
  entry: '',
  contract: '',
  reference: '',
  layers: ['raft'],
  parts: [],
  traceHints: { picture },
  extraNodes: () => CLIENTS.map((id) => ({ id, role: 'client' })),
  boot,
  judges: () => [],
  script,
};
