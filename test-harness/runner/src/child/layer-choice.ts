import type { Implementation, Lab } from '@lockstep/simulator/suite';

/** The implementations of the layers below, by lab id. */
export type Layers = Readonly<Record<string, Implementation>>;

/**
 * Chooses the layers for one run. If the test needs optional methods that a student's own layer lacks, the layer's
 * reference takes its place, so the student loses no points for something that the other lab didn't require.
 *
 * @param probe runs the beginning of the test on the given layers, long enough for the servers to start them.
 */
export async function layersFor(
  lab: Pick<Lab, 'parts' | 'searched'>,
  testId: string,
  { layers, references }: { readonly layers: Layers; readonly references: Layers },
  probe: (layers: Layers) => Promise<unknown>,
): Promise<Layers> {
  const tests = [...lab.parts.flatMap((part) => part.tests), ...(lab.searched ?? [])];
  const chosen = { ...layers };
  for (const [id, methods] of Object.entries(tests.find((test) => test.id === testId)?.asksOfLayers ?? {})) {
    const [own, reference] = [layers[id], references[id]];
    if (own === undefined || reference === undefined) continue;
    let hasAll = false;
    const inspect = (made: object): void => {
      hasAll = methods.every((name) => typeof Reflect.get(made, name) === 'function');
    };
    await probe({ ...layers, [id]: watched(own, inspect) });
    if (!hasAll) chosen[id] = reference;
  }
  return chosen;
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
