export * from '@lockstep/runner/vitest-sweep';
