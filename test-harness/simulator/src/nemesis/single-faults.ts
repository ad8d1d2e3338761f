import type { NodeId } from '@lockstep/api';
import type { Arrival } from '../suite/arrival.ts';
import type { ScriptWorld } from '../suite/types.ts';
import { cut, mend } from './cuts.ts';

/** An event that a fault is aimed at, as the fault sees it. */
export interface FaultContext {
  readonly world: ScriptWorld;
  readonly event: Arrival;
  /** Returns the servers that replicate with this one, including itself. It's empty for a client, which never fails. */
  readonly groupOf: (node: NodeId) => readonly NodeId[];
  /** Delivers the held message. */
  readonly release: () => void;
  /** Delivers the message once more. */
  readonly repeat: () => void;
  /** Delivers a few earlier requests of each kind again, to the event's node. */
  readonly repeatEarlier: () => void;
  /** Resolves right after the next event of the same kind, or after `withinMs`. */
  readonly next: (withinMs: number) => Promise<void>;
}

/** One fault at one event. It's over when `inject` resolves. */
export interface SingleFault {
  /** Keeps the event's message from its node. Otherwise the fault comes right after the node has handled it. */
  readonly holds?: true;
  fits(event: Arrival, groupOf: FaultContext['groupOf']): boolean;
  inject(context: FaultContext): Promise<void> | void;
}

type Victim = 'receiver' | 'sender';

function victimOf({ node, from }: Arrival, victim: Victim): NodeId | undefined {
  return victim === 'receiver' ? node : from;
}

/** Makes a fault that happens to one end of a message, or to the server whose write has finished. */
function atServer(
  victim: Victim,
  inject: (context: FaultContext, server: NodeId) => Promise<void> | void,
): SingleFault {
  return {
    fits(event, groupOf) {
      const server = victimOf(event, victim);
      return server !== undefined && groupOf(server).length > 0;
    },
    inject: (context) => inject(context, victimOf(context.event, victim) ?? context.event.node),
  };
}

/** Ends a fault. Shrinking may leave out a fault, but never its end. */
function end(world: ScriptWorld, undo: () => void): Promise<void> {
  return world.uncut(() => Promise.resolve(undo()));
}

function reboot(world: ScriptWorld, servers: readonly NodeId[]): Promise<void> {
  const running = servers.filter((server) => world.isUp(server));
  for (const server of running) world.crash(server);
  return end(world, () =>
    running.filter((server) => !world.isUp(server)).forEach((one) => world.restart(one)),
  );
}

const isMessage = ({ type }: Arrival): boolean => type !== 'disk';
const isRequest = ({ type }: Arrival): boolean => type === 'request';

/** The faults that fit any system. Durations are in ms. */
export const SINGLE_FAULTS = {
  /** The server crashes and restarts. Its unfinished writes share the fate that the test's disks give them. */
  crash: (victim: Victim): SingleFault => atServer(victim, ({ world }, server) => reboot(world, [server])),
  powerFailure: (victim: Victim): SingleFault =>
    atServer(victim, ({ world, groupOf }, server) => reboot(world, groupOf(server))),
  pause: (victim: Victim, ms: number): SingleFault =>
    atServer(victim, async ({ world }, server) => {
      world.pause(server);
      await world.sleep(ms);
      await end(world, () => world.resume(server));
    }),
  /** The server is cut off from its group, but not from other machines. */
  partition: (victim: Victim, ms: number): SingleFault =>
    atServer(victim, async ({ world, groupOf }, server) => {
      const peers = groupOf(server).filter((one) => one !== server);
      cut(world.network, [server], peers);
      await world.sleep(ms);
      await end(world, () => mend(world.network, [server], peers));
    }),
  loss: { holds: true, fits: isMessage, inject: () => undefined } satisfies SingleFault,
  /** The message is lost, and another fault happens at the same moment. */
  lossWith: (other: SingleFault): SingleFault => ({
    ...other,
    holds: true,
    fits: (event, groupOf) => isMessage(event) && other.fits(event, groupOf),
  }),
  delay: (ms: number): SingleFault => ({
    holds: true,
    fits: isMessage,
    inject: ({ world, release }) => world.sleep(ms).then(release),
  }),
  /** The message is held back while another fault happens, and arrives when that is over. */
  delayDuring: (other: SingleFault): SingleFault => ({
    holds: true,
    fits: (event, groupOf) => isMessage(event) && other.fits(event, groupOf),
    async inject(context) {
      await other.inject(context);
      context.release();
    },
  }),
  /** The system goes on working while the message is in flight, so its sender's state is no longer what it sent. */
  overtaken: (work: () => Promise<void>): SingleFault => ({
    holds: true,
    fits: isMessage,
    inject: ({ release }) => work().then(release),
  }),
  /** Like `overtaken`, but the message arrives right after the next one of its kind, such as its own retry. */
  swapped: (work: () => Promise<void>, withinMs: number): SingleFault => ({
    holds: true,
    fits: isRequest,
    async inject(context) {
      await work();
      await context.next(withinMs);
      context.release();
    },
  }),
  duplicate: { fits: isRequest, inject: ({ repeat }) => repeat() } satisfies SingleFault,
  /** Duplicates of earlier requests arrive right after this one. */
  oldRequests: {
    fits: isRequest,
    inject: ({ repeatEarlier }) => repeatEarlier(),
  } satisfies SingleFault,
} as const;
