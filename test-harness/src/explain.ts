export * from '@lockstep/simulator/explain';
export * from '@lockstep/simulator/picture';
