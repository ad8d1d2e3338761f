export { deal, type Costs } from '@lockstep/runs';
