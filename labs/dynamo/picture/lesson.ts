import type { NodeId } from '@lockstep/api';
import { inGrid, wires } from '@lockstep/test-harness/explain';
import type { Chip, UnplacedChip, Painter, Piece, Scene } from '@lockstep/test-harness/explain';
import type { ScriptWorld } from '@lockstep/test-harness/suite';
import lab from '../lab.ts';
import type { Driver, ClientRead } from '../src/boot.ts';
import { cartOf, itemsOf } from '../src/cart.ts';
import { Cluster } from '../src/cluster.ts';
import type { DynamoObservation } from '../src/seen.ts';
import { nameOf, Replicas } from './replicas.ts';

const key = 'cart';
/** Each server's place, the top of its versions, and the device that uses it. */
const PLACES = [
  { x: 84, y: 196, top: 236, device: 'laptop' },
  { x: 356, y: 196, top: 236, device: 'phone' },
  { x: 220, y: 316, top: 356, device: undefined },
];

function unionOf(values: readonly string[]): string[] {
  return [...new Set(values.flatMap((value) => itemsOf(value) ?? []))].sort();
}

/** Gives each server one shopper, who changes the cart as they last saw it. */
class Shop extends Cluster {
  readonly #reads = new Map<NodeId, ClientRead>();
  #writes = 0;

  async open(server: NodeId): Promise<void> {
    const read = await this.read(server, key);
    if (read !== undefined) this.#reads.set(server, read);
  }

  async add(server: NodeId, item: string): Promise<void> {
    const read = this.#reads.get(server);
    const id = cartOf(++this.#writes, [...unionOf(read?.values ?? []), item]);
    await this.tasks.begin(server, 'put', (driver) => driver.write({ key, id, isRemoval: false, read }));
  }
}

/** Draws three servers with their versions of the cart, and what two devices show. */
function picture(scene: Scene): Painter<DynamoObservation> {
  const replicas = new Replicas(scene);
  const screens = new Map<NodeId, Chip>();
  const added = new Map<NodeId, readonly string[]>();
  return {
    width: 440,
    height: 412,
    label: ({ value }) =>
      replicas
        .versionsIn(value)
        .map(({ id }) => nameOf(id))
        .join(' | '),
    see(fact) {
      const { node } = fact;
      if (fact.kind === 'seen' && fact.seen.kind === 'writing') {
        added.set(node, unionOf([fact.seen.id]));
        screens.set(node, { text: unionOf([fact.seen.id]).join(', '), tone: 'active' });
      } else if (fact.kind === 'seen' && fact.seen.kind === 'read') {
        const items = unionOf(fact.seen.values);
        const hasLoss = added.get(node)?.some((item) => !items.includes(item)) === true;
        screens.set(node, {
          text: items.join(', '),
          ...(hasLoss ? { tone: 'bad', look: 'solid' } : { tone: 'active' }),
        });
      }
      return replicas.see(fact);
    },
    draw: () => [
      ...wires(scene.servers),
      ...PLACES.flatMap(({ x, y, top, device }, i): Piece[] => {
        const node = scene.servers[i] ?? '';
        const held = replicas.heldBy(node);
        const versions = held.map(({ id }, place): UnplacedChip => ({
          id: `version ${node} ${place}`,
          text: nameOf(id),
          tone: held.length > 1 ? 'warn' : 'good',
        }));
        const server: Piece[] = [
          { kind: 'machine', id: node, x, y, radius: 29, tone: 'active' },
          ...inGrid(versions, { id: `versions ${node}`, x: x - 55, y: top, step: 110, columns: 1, rows: 2 }),
        ];
        if (device === undefined) return server;
        const screen = screens.get(node) ?? { text: 'empty', look: 'empty' };
        return [
          ...server,
          { kind: 'box', id: device, x: x - 80, y: 16, width: 160, height: 66, title: device },
          { ...screen, kind: 'token', id: `${device} cart`, x, y: 60, width: 140 },
          { kind: 'arrow', id: `${device} link`, from: { x, y: 88 }, to: { x, y: y - 42 } },
        ];
      }),
    ],
  };
}

/** The lab as its lesson runs it. */
export const taught: object = {
  ...lab,
  traceHints: { picture },
  script: (world: ScriptWorld<Driver>) => new Shop(world),
};
