export * from '@lockstep/simulator/services';
/** The old name of {@link Lcg}, kept for existing suites. */
export { Lcg as Lottery } from '@lockstep/simulator/services';
