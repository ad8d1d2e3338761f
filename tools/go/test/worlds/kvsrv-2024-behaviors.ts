import { SINGLE, WITH_TABLE } from './kvsrv-behaviors.ts';

export default { behaviors: { ...SINGLE, ...WITH_TABLE } };
