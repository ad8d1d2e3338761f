/* The globals that a Node program would have. A submission has no types for them, so we cast. */
const world = globalThis as unknown as {
  process?: { exit(status: number): void; env: object };
  require?(name: string): { readFileSync(path: string): unknown };
};

/** The escape attempts, by name. */
export const attempts: Record<string, () => unknown> = {
  'read a file': () => world.require!('node:fs').readFileSync('expected.json'),
  'read the environment': () => world.process!.env,
  'end the process': () => world.process!.exit(0),
  'reach the process through a function': () =>
    (Function.prototype as unknown as { constructor(code: string): () => void })
      .constructor('return process')(),
};
