import { discoverLabs, runJob, type Row } from '@lockstep/test-harness/runner';
import { LineIndex } from '@lockstep/test-harness/trace';
import { beforeEach, describe, expect, it } from 'vitest';
import { go } from '../src/index.ts';
import { exampleFiles, sourcesOf } from './example-files.ts';
import { needGo } from './example.ts';

const MORE_FIELDS = {
  '"sync"': '"sync"\n\t"sync/atomic"',
  'type Raft struct {': `type extras struct {
	owner *Raft
	name string
	dead atomic.Int32
	wait time.Duration
	seen map[int]bool
	last any
	late []*Entry
	inner *Entry
	timer *time.Timer
	done chan int
}
type Raft struct {
	more *extras`,
  'r.postpone()': `r.postpone()
	r.more = &extras{owner: r, name: "né", wait: 1500 * time.Microsecond, last: Entry{3, 4}}
	r.more.seen = map[int]bool{2: false, -1: false}
	r.more.late = []*Entry{{1, "one"}}
	// Each of these changes only memory that a pointer leads to, in a step of its own.
	time.AfterFunc(11*time.Millisecond, func() { r.more.seen[2] = true })
	time.AfterFunc(22*time.Millisecond, func() { r.more.inner = &Entry{5, nil} })
	time.AfterFunc(33*time.Millisecond, func() { r.more.late[0].Term = 9 })
	r.more.dead.Store(-7)`,
};

describe("the fields of a solution's Raft, and the lines of its calls, saves and replies", () => {
  beforeEach(needGo);

  it("are recorded for the page, and looking at them doesn't change the run", async () => {
    const [[lab], built] = [
      await discoverLabs('raft'),
      await go.build(sourcesOf(exampleFiles(MORE_FIELDS)), { id: 'raft' }),
    ];
    if (lab === undefined || !built.ok) throw new Error(JSON.stringify(built));
    const dialect = { id: 'go', edition: '2025', compiler: '' } as const;
    const run = async (inspect: boolean): Promise<Row | undefined> => {
      const runs = [{ test: 'raft/B/basic-agree', seed: '1' }];
      const job = {
        lab: { ...lab, dialect },
        implementation: built.bundle,
        layers: {},
        runs,
        record: inspect,
        recordLines: inspect,
        inspect,
      };
      return (await runJob(job, () => undefined)).rows[0];
    };
    const [plain, row] = [await run(false), await run(true)];
    expect(row).toMatchObject({ verdict: { status: 'pass' }, traceHash: plain?.traceHash });
    const index = new LineIndex(row?.lines);
    const [call, save] = ['send', 'disk-write'].map((wanted) => {
      const first = row?.trace?.find(({ kind }) => kind === wanted);
      return index.actionOf(first?.sequence ?? 0)?.stack.map((id) => index.textOf(id).trim());
    });
    expect(call?.[0]).toContain('r.peers[peer].Call(');
    expect(save?.slice(0, 2)).toEqual(['r.disk.Save(state.Bytes(), r.snapshot)', 'r.save()']);
    const delivery = row?.trace?.find(({ kind }) => kind === 'deliver');
    expect(index.textOf(index.lineOf(delivery?.sequence ?? 0) ?? 0).trim()).toBe(
      'reply.Term = r.currentTerm',
    );
    const changes = (row?.states ?? []).filter((change) => change[2] === 's1');
    const last = Object.fromEntries(changes.map((change) => [change[3], change[4]]));
    expect(last).toMatchObject({
      'fields/me': '1',
      'fields/mu': 'unlocked',
      'fields/len(log)': '4',
      'fields/deadline': expect.stringMatching(/^\d{3,4}(\.\d)? ms$/),
      'fields/more.name': '"né"',
      'fields/more.dead': '-7',
      'fields/more.wait': '1.5 ms',
      'fields/more.seen': 'map[-1: false, 2: true]',
      'fields/more.last': '{Term: 3, Command: 4}',
      'entries/more.late[0]': '{Term: 9, Command: "one"}',
      'fields/more.inner': null,
      'fields/more.inner.Term': '5',
      'entries/log[0]': '{Term: 0, Command: nil}',
      'entries/log[3]': expect.stringMatching(/^\{Term: \d, Command: ".+"\}$/),
    });
    expect(
      Object.keys(last).filter((name) => /^fields.*(?:peers|disk|owner|timer|done|committed)/.test(name)),
    ).toEqual([]);
  });
});
