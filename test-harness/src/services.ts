export * from '@lockstep/simulator/services';
