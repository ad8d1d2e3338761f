/**
 * A node's local clock, a piecewise linear function of virtual time. It never runs backward. If it is skewed
 * backward, it stops until the function reaches its previous reading again.
 */
export class NodeClock {
  #baseTrueUs = 0;
  #baseLocalUs = 0;
  #rate = 1;
  #latestUs = 0;

  /** 1 for an accurate clock. */
  get rate(): number {
    return this.#rate;
  }

  /** Returns the local time in µs at the virtual time `nowUs`. */
  read(nowUs: number): number {
    const local = this.#baseLocalUs + (nowUs - this.#baseTrueUs) * this.#rate;
    if (local > this.#latestUs) this.#latestUs = local;
    return this.#latestUs;
  }

  /** Returns how much virtual time passes while this clock advances by `ms`, rounded up to whole µs. */
  trueUs(ms: number): number {
    return Math.max(0, Math.ceil((ms * 1000) / this.#rate));
  }

  /** Shifts the clock by `skewMs` and sets its rate. Pending timers still fire at the same virtual time. */
  bend(nowUs: number, skewMs: number, rate: number | undefined): void {
    if (rate !== undefined && !(rate > 0 && rate < Infinity))
      throw new RangeError(`a clock can't run at the rate ${rate}`);
    this.#baseLocalUs += (nowUs - this.#baseTrueUs) * this.#rate + skewMs * 1000;
    this.#baseTrueUs = nowUs;
    if (rate !== undefined) this.#rate = rate;
  }
}
