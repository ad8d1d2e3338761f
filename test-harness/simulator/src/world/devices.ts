import type { DeferredAnswer, Device, DeviceContext, DeviceWorld } from '../suite/device.ts';
import type { Observation } from '../suite/types.ts';
import { say } from '../trace/words.ts';
import { SITE } from './chooser.ts';
import { copyValue } from './copy.ts';
import { crossing } from './crossing.ts';
import { recordDeviceCall } from './device-events.ts';
import { makeDraw } from './draw.ts';
import { MAX_NODES } from './network.ts';
import type { Incarnation } from './incarnation.ts';
import { NodeWork } from './node-work.ts';
import { CODE, ScheduledEvent } from './world.ts';
import type { World } from './world.ts';

/**
 * The source number of the first device, used to break ties between simultaneous events. Nodes, links and the script
 * have lower numbers.
 */
const FIRST_DEVICE = 70_000;

/** The default one-way delay of a device call, in µs. */
const HOP_US: readonly [lo: number, hi: number] = [50, 100];

/** The first site number for a device's own draws. Calls use lower numbers. */
const OWN_DRAWS = 1_000_000_000;

/** A device with its name and position. */
interface Named {
  readonly name: string;
  readonly device: Device;
  readonly index: number;
}

function named(devices: Readonly<Record<string, Device>>): Named[] {
  return Object.entries(devices).map(([name, device], index) => ({ name, device, index }));
}

/** Starts the devices and gives each one access to the world. */
export function startDevices(
  world: World,
  devices: Readonly<Record<string, Device>>,
  { observe, show }: Pick<DeviceWorld, 'show'> & { readonly observe: (seen: Observation) => void },
): void {
  for (const { name, device, index } of named(devices)) {
    const source = FIRST_DEVICE + index;
    const deviceWorld: DeviceWorld = {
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
      peek: (seen) => world.facts?.add('', { kind: 'seen', seen }),
      show,
      note: (text) =>
        void world.trace('device', undefined, say('said by a node', { node: name, what: text })),
    };
    device.start?.(deviceWorld);
  }
}

/**
 * Makes a node's device objects, with one method for each handler. A call is an event on the device, and the answer
 * is an event on the node. Arguments and answers are copied.
 */
export function makeDevicePorts(
  incarnation: Incarnation,
  devices: Readonly<Record<string, Device>>,
): Record<string, unknown> {
  const stream = (incarnation.boot - 1) * MAX_NODES + incarnation.node.index;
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

/** The boot that calls a device, and the random stream for its calls. */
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
    world.actionLog?.add('call', to.name, copied.hash);
    const asked = world.happenedBefore?.sent(node.index);
    const step = to.device.waits?.includes(method) === true ? undefined : `${to.name}.${method}`;
    count(incarnation.calling, step, 1);
    const recorded = (world.recorder ?? world.facts) && recordDeviceCall(node, to, method, copied.value);
    const send = (settle: () => void): void => {
      const answered = world.happenedBefore?.sent(device);
      const received = (): void => {
        if (answered !== undefined) world.happenedBefore?.received(node.index, device, answered);
        settle();
      };
      const arrived = (): void => count(incarnation.calling, step, -1);
      world.schedule(world.nowUs + hopUs(), source, new DeviceAnswer(incarnation, arrived, received));
    };
    const answer: DeferredAnswer = {
      answer: (value) => {
        const copy = copyValue(value, `the answer of ${to.name}.${method}`).value;
        send(() => {
          recorded?.answered(copy);
          resolve(copy);
        });
      },
      refuse: (error) =>
        send(() => {
          recorded?.refused(error);
          reject(error);
        }),
    };
    const handle = (): void => {
      if (recorded !== undefined) world.cause = recorded.event;
      if (asked !== undefined) world.happenedBefore?.received(device, node.index, asked);
      handleCall(incarnation, { to, method, args: copied.value, draw, passedOn: recorded?.passedOn }, answer);
    };
    world.schedule(node.departureUs + hopUs(), source, new DeviceEvent(source, copied.hash, handle));
    incarnation.afterEffect();
  };
  // Wrap the executor itself, because the Promise constructor would catch a stack overflow in it and hide it from us.
  const promise = new Promise(crossing(world.crossings, submit));
  // Callers don't have to await the promise; see `Host`.
  promise.then(undefined, () => undefined);
  return promise;
}

/** Updates the number of calls in flight for one device method. */
function count(calling: Map<string, number>, step: string | undefined, by: number): void {
  if (step === undefined) return;
  const calls = (calling.get(step) ?? 0) + by;
  if (calls === 0) calling.delete(step);
  else calling.set(step, calls);
}

/** Runs the device's handler and sends the answer, unless the handler defers it. */
function handleCall(
  { world, node, boot }: Incarnation,
  {
    to,
    method,
    args,
    draw,
    passedOn,
  }: {
    readonly passedOn: DeviceContext['passedOn'];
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
    passedOn,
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

/** An event on a device: an incoming call, or something the device scheduled. */
class DeviceEvent extends ScheduledEvent {
  readonly #source: number;
  readonly #hash: number;
  readonly #body: () => void;

  constructor(source: number, hash: number, body: () => void) {
    super();
    this.#source = source;
    this.#hash = hash;
    this.#body = body;
  }

  fire(world: World): void {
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

  override fire(world: World): void {
    // Mark the call as finished first, so its own answer doesn't count as an overlap.
    this.#arrived();
    super.fire(world);
  }

  execute(): void {
    this.#settle();
  }
}
