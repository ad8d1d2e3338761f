import type { Implementation, Lab } from '@lockstep/simulator/suite';

/** The implementations of the layers below, by lab id. */
export type Layers = Readonly<Record<string, Implementation>>;

/** Enough events for a server to boot and start the layer below it. */
const PROBE_EVENTS = 500;

/**
 * The choice of layers for one run. The caller runs the probe itself, because runs are asynchronous in Node but
 * synchronous in a browser.
 */
export interface LayerChoice {
  /**
   * If present, first run the test with these options and ignore the result. That run reveals which methods the
   * layers implement.
   */
  readonly probe: { readonly layers: Layers; readonly maxEvents: number } | undefined;
  /** The layers for the real run. */
  readonly chosen: () => Layers;
}

/**
 * Chooses the layers for one run. If the test needs optional methods that the student's own layer lacks, the
 * reference layer is used instead. That way, students don't lose points for methods that were optional in the lower
 * layer's lab.
 */
export function chooseLayers(
  lab: Pick<Lab, 'parts' | 'searched'>,
  testId: string,
  { layers, references }: { readonly layers: Layers; readonly references: Layers },
): LayerChoice {
  const tests = [...lab.parts.flatMap((part) => part.tests), ...(lab.searched ?? [])];
  const chosen = { ...layers };
  let probed: Layers | undefined;
  for (const [id, methods] of Object.entries(tests.find((test) => test.id === testId)?.asksOfLayers ?? {})) {
    const [own, reference] = [layers[id], references[id]];
    if (own === undefined || reference === undefined) continue;
    chosen[id] = reference;
    const inspect = (made: object): void => {
      chosen[id] = methods.every((name) => typeof Reflect.get(made, name) === 'function') ? own : reference;
    };
    probed = { ...(probed ?? layers), [id]: watched(own, inspect) };
  }
  return { probe: probed && { layers: probed, maxEvents: PROBE_EVENTS }, chosen: () => ({ ...chosen }) };
}

/** Wraps an implementation so that `inspect` sees each object that its default export creates. */
function watched(implementation: Implementation, inspect: (made: object) => void): Implementation {
  return {
    ...implementation,
    instantiate(host) {
      const exports = implementation.instantiate(host);
      const factory = exports['default'];
      if (typeof factory !== 'function') return exports;
      const create = async (...args: unknown[]): Promise<unknown> => {
        const made: unknown = await Reflect.apply(factory, undefined, args);
        if (typeof made === 'object' && made !== null) inspect(made);
        return made;
      };
      return { ...exports, default: create };
    },
  };
}
