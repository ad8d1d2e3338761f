import type { KvImplementation, KvServer } from '@lockstep/api';
import { endOf, findPart } from '@lockstep/test-harness/explain';
import type { Painter, Piece, Scene } from '@lockstep/test-harness/explain';
import type { BootContext } from '@lockstep/test-harness/suite';
import lab from '../lab.ts';
import { readImplementation, type Driver } from '../src/boot.ts';
import { picture as playground } from './index.ts';
import type { PictureObservation } from './store.ts';

/* The playground shows what a server should hold. A lesson runs only our store, so it can look inside. */

/** What a server has in its memory: the value of x, and the numbers of the requests that it remembers. */
interface Held {
  readonly kind: 'held';
  readonly value: string;
  readonly numbers: readonly number[];
}

const SERVERS = new WeakMap<object, KvServer>();

function boot(context: BootContext<never>): Driver | Promise<Driver> {
  const own = readImplementation(context.exports);
  const server: KvImplementation['server'] = async (...args) => {
    const made = await own.server(...args);
    SERVERS.set(context, made);
    return made;
  };
  return lab.boot({ ...context, exports: { default: { ...own, server } } } as never);
}

function sample(driver: Driver, context: BootContext<Held>): void {
  lab.sample?.(driver, context as never);
  const saved = SERVERS.get(context)?.save() as
    | { readonly sessions: { readonly sessions: unknown[][] } }
    | undefined;
  const replies = (saved?.sessions.sessions[0]?.at(-1) ?? []) as (readonly [number, unknown])[];
  // The lesson's values are in angle brackets.
  const found = findPart(saved, (part) => typeof part === 'string' && part.startsWith('<'));
  context.peek?.({
    kind: 'held',
    value: typeof found?.value === 'string' ? found.value : '',
    numbers: replies.map(([number]) => number),
  });
}

function picture(scene: Scene): Painter<PictureObservation | Held> {
  const painter = playground(scene);
  const held = new Map<string, Held>();
  const withMemory = (piece: Piece): Piece[] => {
    const { value, numbers = [] } = held.get(piece.id) ?? {};
    if (piece.kind !== 'token' || value === undefined) return [piece];
    const memory = {
      ...piece,
      id: piece.id.replace('value', 'memory'),
      y: piece.y - 26,
      width: 96,
      tone: 'active',
    } as const;
    return [
      { ...piece, text: `x = "${endOf(value)}"`, width: 96 },
      ...numbers.map((number) => ({ ...memory, text: `#${number + 1} ✓` })),
    ];
  };
  return {
    ...painter,
    see(fact) {
      if (fact.kind !== 'seen' || fact.seen.kind !== 'held') return painter.see(fact as never);
      const before = held.get(`value ${fact.node}`);
      held.set(`value ${fact.node}`, fact.seen);
      return JSON.stringify(before) !== JSON.stringify(fact.seen);
    },
    draw: () => painter.draw().flatMap(withMemory),
  };
}

/** The lab as its lesson runs it. */
export const taught: object = { ...lab, boot, sample, traceHints: { picture } };
