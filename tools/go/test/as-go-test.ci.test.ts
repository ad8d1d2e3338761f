/* Mistakes that only show because of how MIT's tester, labrpc and Go's scheduler work. */
import { beforeEach, describe, expect, it } from 'vitest';
import { needGo, outcomes, placeOf, rowsOf, type Edit } from './example.ts';

beforeEach(needGo);

const inKill = (code: string): Edit => ['r.isKilled = true', code];
const inMake = (code: string): Edit => ['go r.tick()', `${code}\ngo r.tick()`];

describe('Kill', () => {
  it("fails MIT's tests with a later panic, at their end or at a crash, but not our own tests", async () => {
    const edit = inKill('time.AfterFunc(time.Second/2, func() { panic("late") })');
    const rows = await rowsOf(['A/initial-election', 'C/persist-1', 'A/leader-crash'], edit);
    expect(outcomes(rows)).toEqual(['no crash', 'no crash', 'pass']);
    expect(rows[0]?.verdict).toMatchObject({ stack: expect.stringContaining(await placeOf('"late"', edit)) });
  });

  it('must stop the RPCs only where MIT reconnects a killed server', async () => {
    expect(outcomes(await rowsOf(['C/persist-1', 'C/persist-3'], inKill('')))).toEqual(['pass', 'shutdown']);
  });

  it('must return', { tags: 'full' }, async () => {
    const [row] = await rowsOf(['A/initial-election'], inKill('r.GetState()'));
    expect(row?.verdict).toMatchObject({ property: 'no deadlock', stack: expect.stringContaining('.Kill') });
  });

  it('may wait for its calls, and leave a retry behind', { tags: 'full' }, async () => {
    const call = 'r.peers[0].Call("Raft.RequestVote", &RequestVoteArgs{}, &RequestVoteReply{})';
    const edit = inKill(`r.isKilled = true; ${call}; go func() { for !${call} {} }()`);
    expect(outcomes(await rowsOf(['C/persist-3'], edit))).toEqual(['pass']);
  });
});

it('a follower that deadlocks fails even a short test', { tags: 'full' }, async () => {
  const stuck = inMake(
    'time.AfterFunc(1500*time.Millisecond, func() { if _, leads := r.GetState(); !leads { r.mu.Lock() } })',
  );
  const [row] = await rowsOf(['A/initial-election'], stuck);
  expect(row?.verdict).toMatchObject({ phrase: { id: 'go/no deadlock/GetState' } });
});

describe('goroutines', () => {
  it('run newest first in most seeds and in seed 1, but starve no other', async () => {
    const pingPong = inMake(`ball, stop := make(chan bool), make(chan bool)
      go close(stop)
      go func() { for range ball {} }()
      for turns := 0; ball != nil; turns++ {
        if turns > 5000 { panic("starved") }
        select { case ball <- true: case <-stop: ball = nil }
      }`);
    const tests = Array.from({ length: 16 }, (_, i) => `B/concurrent-starts ${i + 1}`);
    const all = outcomes(
      await rowsOf(tests, pingPong, ['applyCh <- message', 'go func() { applyCh <- message }()']),
    );
    expect(new Set(all)).toEqual(new Set([all[0], 'pass']));
    expect(all[0]).toMatch(/order/);
    expect(all.filter((one) => one === 'pass').length).toBeLessThan(tests.length / 2);
  });

  it('can start so late that a follower needs a snapshot on a reliable network', async () => {
    const late =
      'func(p int) { go func() {\nr.mu.Lock()\nif r.isLeader { r.replicate(p) }\nr.mu.Unlock() }() }';
    const rows = await rowsOf(
      // Each change to the runtime moves the schedules, so no single seed is sure to show it.
      [1, 2, 3, 4, 5, 6].map((seed) => `D/snapshot-basic ${seed}`),
      ['r.toOthers(r.replicate)', `r.toOthers(${late})`],
      ['r.sendSnapshot(peer)', 'if prev < 30 { panic("early") }; r.sendSnapshot(peer)'],
    );
    expect(outcomes(rows)).toContain('no crash');
  });
});

it('nobody reads applyCh before Make has returned', { tags: 'full' }, async () => {
  const [row] = await rowsOf(['A/initial-election'], inMake('applyCh <- raftapi.ApplyMsg{}'));
  expect(row?.verdict).toMatchObject({ status: 'fail', stack: expect.stringContaining('chan send') });
});
