export * from '@lockstep/runner/decode';
