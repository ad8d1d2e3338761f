import { compose, farApart } from '../faults/network.ts';
import { labrpc } from '../faults/labrpc.ts';
import type { Draw, ScriptWorld } from '../suite/types.ts';
import type { ClientMachine } from '../clients/client-machine.ts';
import type { ClientTasks } from '../clients/client-tasks.ts';
import { cut } from '../nemesis/cuts.ts';

/** The sites. Each has one server and one client. */
const PLACES = [1, 2, 3];
/** The latency between two sites. */
const AWAY_MS = 20;
const CARTS = Array.from({ length: 10 }, (_, i) => `cart ${i + 1}`);
/** The interval between a client's changes, and their number. */
const EVERY_MS = 200;
const CHANGES = 75;
const CUT_AT_MS = 5000;
const CUT_FOR_MS = 5000;
/** An operation that takes longer than this counts as unanswered. */
const PATIENCE_MS = 1000;
const SETTLE_MS = 10_000;

/** A store, as seen by a client that keeps shopping carts in it. */
export interface CartStore<Seen extends { readonly values: readonly string[] }> {
  /** Returns one version of a cart, or several concurrent ones. */
  read(cart: string): Promise<Seen>;
  /** Replaces the versions that were read. Returns `false` if another client changed the cart first. */
  write(cart: string, value: string, seen: Seen): Promise<boolean>;
}

/** The site that is partitioned, and the work of each site's client. */
export interface CartPlan {
  readonly alone: number;
  readonly clients: readonly (readonly Errand[])[];
}

interface Errand {
  readonly cart: string;
  readonly takesOut: boolean;
}

/** A test that runs on every store with the same clients and faults. `lockstep compare` uses it. */
export const CART_TEST = {
  title: 'Shopping carts during a partition',
  about:
    'Three clients add and remove items in shopping carts, each next to its own server. One client and ' +
    'its server are partitioned for five of the fifteen seconds.',
  points: 0,
  servers: PLACES.length,
  network: () => compose(labrpc(), farApart(AWAY_MS)),
  plan: (draw: Draw): CartPlan => ({
    alone: draw.pick(PLACES),
    clients: PLACES.map(() =>
      Array.from({ length: CHANGES }, () => ({ cart: draw.pick(CARTS), takesOut: draw.chance(0.4) })),
    ),
  }),
};

/** Has clients change carts before, during and after a partition, and measures the results. */
export async function fillCarts<
  Machine extends ClientMachine,
  Seen extends { readonly values: readonly string[] },
>(
  world: ScriptWorld,
  tasks: Pick<ClientTasks<object, Machine>, 'begin' | 'ended'>,
  open: (machine: Machine) => CartStore<Seen>,
  { alone, clients }: CartPlan,
): Promise<void> {
  const steps: Step[] = [];
  const times: number[] = [];
  const timesAlone: number[] = [];
  const machines = world.nodes.slice(-PLACES.length);
  const shopping = clients.map((errands, i) =>
    tasks.begin(machines[i] ?? '', 'carts', async (machine) => {
      const store = open(machine);
      const run = async (errand: Errand, number: number): Promise<void> => {
        await machine.sleep(number * EVERY_MS);
        const began = machine.now;
        while (!(await change(machine, store, `${i + 1}.${number}`, errand, steps)));
        times.push(machine.now - began);
        const isCut = number * EVERY_MS >= CUT_AT_MS && number * EVERY_MS < CUT_AT_MS + CUT_FOR_MS;
        if (isCut && i + 1 === alone) timesAlone.push(machine.now - began);
      };
      await Promise.all(errands.map(run));
    }),
  );
  await world.sleep(CUT_AT_MS);
  const isAlone = (node: string): boolean => node.endsWith(`${alone}`);
  const others = world.nodes.filter((node) => !isAlone(node));
  cut(world.network, world.nodes.filter(isAlone), others);
  await world.sleep(CUT_FOR_MS);
  world.network.heal();
  await tasks.ended(await Promise.all(shopping), CHANGES * EVERY_MS, 'the network was whole again');
  await world.sleep(SETTLE_MS);
  const last = new Set<string>();
  const looking = await tasks.begin(machines[0] ?? '', 'a last look', async (machine) => {
    const store = open(machine);
    for (const cart of CARTS) for (const thing of thingsIn(await store.read(cart))) last.add(thing);
  });
  await tasks.ended([looking], SETTLE_MS, 'the network was whole');
  const figures = { ...figuresOfTimes(times, timesAlone), ...figuresOfSteps(steps, last) };
  for (const [name, value] of Object.entries(figures)) world.bound(name, Math.round(value * 10) / 10, {});
}

/** Merges the versions of a cart by taking their union, as Amazon did (Dynamo §4.4). */
function thingsIn({ values }: { readonly values: readonly string[] }): string[] {
  return [...new Set(values.flatMap((value) => value.split(' ').slice(1)))];
}

/** A client's read of a cart, and the change that followed it. */
interface Step {
  readonly cart: string;
  readonly began: number;
  readonly looked: number;
  readonly versions: number;
  readonly things: readonly string[];
  /** The item that was added or removed, or `undefined` if another client got there first. */
  readonly thing: string | undefined;
  readonly isRemoval: boolean;
  readonly done: number;
}

/** Adds or removes one item. Returns `false` if another client got there first. */
async function change<Seen extends { readonly values: readonly string[] }>(
  machine: ClientMachine,
  store: CartStore<Seen>,
  name: string,
  { cart, takesOut }: Errand,
  steps: Step[],
): Promise<boolean> {
  const began = machine.now;
  const seen = await store.read(cart);
  const looked = machine.now;
  const things = thingsIn(seen);
  const [thing = name] = takesOut ? things : [];
  const isRemoval = thing !== name;
  const left = isRemoval ? things.filter((one) => one !== thing) : [...things, thing];
  const isDone = await store.write(cart, [`${name}:`, ...left].join(' '), seen);
  const change = { thing: isDone ? thing : undefined, isRemoval, done: machine.now };
  steps.push({ cart, began, looked, versions: seen.values.length, things, ...change });
  return isDone;
}

function figuresOfTimes(times: readonly number[], alone: readonly number[]): Record<string, number> {
  const answered = (some: readonly number[]): number =>
    (100 * some.filter((ms) => ms <= PATIENCE_MS).length) / some.length;
  const sorted = times.toSorted((a, b) => a - b);
  return {
    requests: times.length,
    '% answered within a second': answered(times),
    '% answered on the minority side': answered(alone),
    'median latency in ms': sorted[Math.floor(times.length / 2)] ?? 0,
    '99th percentile latency in ms': sorted[Math.floor(times.length * 0.99)] ?? 0,
  };
}

function figuresOfSteps(steps: readonly Step[], last: ReadonlySet<string>): Record<string, number> {
  /** The time at which the first removal of each item began. */
  const removed = new Map(
    steps
      .toReversed()
      .flatMap(({ thing, isRemoval, looked }) =>
        isRemoval && thing !== undefined ? [[thing, looked] as const] : [],
      ),
  );
  const inserts = steps.filter(({ thing, isRemoval }) => thing !== undefined && !isRemoval);
  /**
   * A read is stale if it lacks an item that was added before the read began and that no client had started to
   * remove.
   */
  const isStale = ({ cart, began, looked, things }: Step): boolean =>
    inserts.some(
      ({ thing = '', ...insert }) =>
        insert.cart === cart &&
        insert.done < began &&
        !things.includes(thing) &&
        (removed.get(thing) ?? Infinity) > looked,
    );
  return {
    'stale reads': steps.filter(isStale).length,
    'conflicts that clients had to merge': steps.filter(({ versions }) => versions > 1).length,
    'lost items': inserts.filter(({ thing = '' }) => !removed.has(thing) && !last.has(thing)).length,
    'removed items that came back': last.intersection(removed).size,
  };
}
