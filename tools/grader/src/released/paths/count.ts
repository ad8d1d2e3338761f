export { count } from '@lockstep/runs';
