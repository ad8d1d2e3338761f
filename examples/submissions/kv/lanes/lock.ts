import type { Host, KvClerk, KvLock } from '@lockstep/api';

/** The key is either empty or holds the lock's owner and the number of this acquisition. */
export class Lock implements KvLock {
  private readonly me: string;
  private times = 0;

  constructor(
    private readonly host: Host,
    private readonly clerk: KvClerk,
    private readonly name: string,
  ) {
    this.me = `${host.id}/${host.random.integer(0, 2 ** 31)}`;
  }

  acquire(): Promise<void> {
    this.times += 1;
    return this.until((holder) => holder === this.mark, (holder) => (holder === '' ? this.mark : undefined));
  }

  release(): Promise<void> {
    return this.until((holder) => holder !== this.mark, () => '');
  }

  private get mark(): string {
    return `${this.me}/${this.times}`;
  }

  /** Reads and writes until a read shows the desired state. It ignores write results, because they may be unknown. */
  private async until(isSeen: (holder: string) => boolean, next: (holder: string) => string | undefined): Promise<void> {
    for (;;) {
      const { value, version } = await this.clerk.get(this.name);
      if (isSeen(value)) return;
      const wanted = next(value);
      if (wanted === undefined) await this.host.clock.sleep(this.host.random.integer(4, 25));
      else await this.clerk.putIf(this.name, wanted, version).catch(() => undefined);
    }
  }
}
