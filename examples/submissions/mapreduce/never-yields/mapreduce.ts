import type { MapReduce } from '@lockstep/api';

/** Busy-waits on the clock, so nothing else ever runs. */
const mapReduce: MapReduce = {
  coordinator(host) {
    const until = host.clock.now() + 1000;
    while (host.clock.now() < until);
    throw new Error('time does not pass while nobody yields');
  },
  worker: () => ({ status: () => 'working' }),
};

export default mapReduce;
