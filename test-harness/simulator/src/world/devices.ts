import type { DeferredAnswer, Device, DeviceContext, DeviceWorld, Observation } from '../suite/types.ts';
import { preview } from '../trace/preview.ts';
import { say } from '../trace/words.ts';
import { SITE } from './chooser.ts';
import { copyValue } from './copy.ts';
import { crossing } from './crossing.ts';
import { makeDraw } from './draw.ts';
import { MAX_NODES } from './network.ts';
import { NodeWork } from './node.ts';
import type { Incarnation, SimWorld } from './node.ts';
import { CODE, Scheduled } from './world.ts';

/** Source numbers of devices for ties, above all nodes, links and the script. */
const FIRST_DEVICE = 70_000;

/** How long a call to a device takes each way unless the device says otherwise, in µs. */
const HOP_US: readonly [lo: number, hi: number] = [50, 100];

/** Places of devices' own draws, above those of calls. */
const OWN_DRAWS = 1_000_000_000;

/** Characters of an argument that a timeline shows. */
const MAX_ARGUMENT = 100;

/** One device of a run. */
interface Named {
  readonly name: string;
  readonly device: Device;
  readonly index: number;
}

function named(devices: Readonly<Record<string, Device>>): Named[] {
  return Object.entries(devices).map(([name, device], index) => ({ name, device, index }));
}

/** Gives each device its own hand on the world. */
export function startDevices(
  world: SimWorld,
  devices: Readonly<Record<string, Device>>,
  { observe, show }: Pick<DeviceWorld, 'show'> & { readonly observe: (seen: Observation) => void },
): void {
  for (const { name, device, index } of named(devices)) {
    const source = FIRST_DEVICE + index;
    const hand: DeviceWorld = {
      get atMs() {
        return world.nowUs / 1000;
      },
      draw: makeDraw(world.chooser, SITE.device, OWN_DRAWS + index),
      isUp: (node) => world.node(node).incarnation !== undefined,
      bootOf: (node) => world.node(node).boots,
      after: (ms, body) => {
        const atUs = world.nowUs + Math.max(0, Math.round(ms * 1000));
        world.schedule(atUs, source, new DeviceEvent(source, 0, body));
      },
      observe,
      show,
      note: (text) =>
        void world.trace('device', undefined, say('said by a node', { node: name, what: text })),
    };
    device.start?.(hand);
  }
}

/**
 * A node's access to the environment's devices: for each, an object whose methods are the device's
 * handlers. A call is an event of the device, its answer an event of the node; values cross as copies.
 *
 * @param areSitesShared see `SHARED_DEVICE_SITES`.
 */
export function makeDevicePorts(
  incarnation: Incarnation,
  devices: Readonly<Record<string, Device>>,
  areSitesShared: boolean,
): Record<string, unknown> {
  const stream = areSitesShared ? 0 : (incarnation.boot - 1) * MAX_NODES + incarnation.node.index;
  const ports: Record<string, unknown> = {};
  for (const to of named(devices)) {
    const methods: Record<string, unknown> = {};
    for (const method of Object.keys(to.device.handlers)) {
      const enter = crossing(incarnation.world.crossings, (args: unknown) =>
        call({ incarnation, stream }, to, method, args),
      );
      methods[method] = Object.freeze(enter);
    }
    ports[to.name] = Object.freeze(methods);
  }
  return ports;
}

/** The boot that calls a device, and the stream that its calls draw from. */
interface Caller {
  readonly incarnation: Incarnation;
  readonly stream: number;
}

function call({ incarnation, stream }: Caller, to: Named, method: string, args: unknown): Promise<unknown> {
  const { world, node } = incarnation;
  const copied = copyValue(args, `the argument of ${to.name}.${method}`);
  const submit = (resolve: (value: unknown) => void, reject: (error: Error) => void): void => {
    if (!incarnation.effect()) return;
    const place = to.index * 65_536 + (++incarnation.diskOperations % 65_536);
    const draw = makeDraw(world.chooser, SITE.device, place, stream);
    const [lo, hi] = to.device.hopUs ?? HOP_US;
    const hopUs = (): number => (lo === hi ? lo : draw.integer(lo, hi));
    const source = FIRST_DEVICE + to.index;
    const device = world.nodes.length + to.index;
    const asked = world.happenedBefore?.sent(node.index);
    const step = to.device.waits?.includes(method) === true ? undefined : `${to.name}.${method}`;
    count(incarnation.calling, step, 1);
    const send = (settle: () => void): void => {
      const answered = world.happenedBefore?.sent(device);
      const heard = (): void => {
        if (answered !== undefined) world.happenedBefore?.received(node.index, device, answered);
        settle();
      };
      const arrived = (): void => count(incarnation.calling, step, -1);
      world.schedule(world.nowUs + hopUs(), source, new DeviceAnswer(incarnation, arrived, heard));
    };
    const answer: DeferredAnswer = {
      answer: (value) => {
        const copy = copyValue(value, `the answer of ${to.name}.${method}`).value;
        send(() => resolve(copy));
      },
      refuse: (error) => send(() => reject(error)),
    };
    const handle = (): void => {
      if (asked !== undefined) world.happenedBefore?.received(device, node.index, asked);
      handleCall(incarnation, { to, method, args: copied.value, draw }, answer);
    };
    world.schedule(node.departureUs + hopUs(), source, new DeviceEvent(source, copied.hash, handle));
    if (world.recorder !== undefined) {
      const what = copied.value === undefined ? '' : ` ${preview(copied.value, MAX_ARGUMENT)}`;
      world.trace('device', node.id, `${to.name}.${method}${what}`);
    }
    incarnation.afterEffect();
  };
  // A promise swallows what its executor throws.
  const promise = new Promise(crossing(world.crossings, submit));
  // It need not be awaited; see `Host`.
  promise.then(undefined, () => undefined);
  return promise;
}

/** Adds to the number of calls of a kind that are under way. */
function count(calling: Map<string, number>, step: string | undefined, by: number): void {
  if (step === undefined) return;
  const calls = (calling.get(step) ?? 0) + by;
  if (calls === 0) calling.delete(step);
  else calling.set(step, calls);
}

/** A call has arrived: asks the handler, and sends its answer unless it is to come later. */
function handleCall(
  { world, node, boot }: Incarnation,
  {
    to,
    method,
    args,
    draw,
  }: {
    readonly to: Named;
    readonly method: string;
    readonly args: unknown;
    readonly draw: DeviceContext['draw'];
  },
  answer: DeferredAnswer,
): void {
  let isDeferred = false;
  const context: DeviceContext = {
    from: node.id,
    boot,
    get atMs() {
      return world.nowUs / 1000;
    },
    draw,
    note: (text) =>
      void world.trace('device', undefined, say('said by a node', { node: to.name, what: text })),
    defer: () => {
      isDeferred = true;
      return answer;
    },
  };
  let result: unknown;
  try {
    result = to.device.handlers[method]?.(args, context);
  } catch (error) {
    return answer.refuse(error instanceof Error ? error : new Error(String(error)));
  }
  if (!isDeferred) answer.answer(result);
}

/** An event of a device: a call has arrived, or something that it has planned itself. */
class DeviceEvent extends Scheduled {
  readonly #source: number;
  readonly #hash: number;
  readonly #body: () => void;

  constructor(source: number, hash: number, body: () => void) {
    super();
    this.#source = source;
    this.#hash = hash;
    this.#body = body;
  }

  fire(world: SimWorld): void {
    world.begin(CODE.device, this.#source, this.#hash, this.parent);
    this.#body();
    world.drain();
  }
}

class DeviceAnswer extends NodeWork {
  readonly code = CODE.device;
  readonly detail = 0;
  readonly #arrived: () => void;
  readonly #settle: () => void;

  constructor(incarnation: Incarnation, arrived: () => void, settle: () => void) {
    super(incarnation.node, incarnation);
    this.#arrived = arrived;
    this.#settle = settle;
  }

  override fire(world: SimWorld): void {
    // The end of a call is no event in the middle of it.
    this.#arrived();
    super.fire(world);
  }

  execute(): void {
    this.#settle();
  }
}
