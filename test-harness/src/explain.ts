export * from '@lockstep/simulator/explain';
