import { discoverLabs, readSubmission } from '@lockstep/test-harness/runner';
import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { findSubmissions } from '../src/read/download/submissions.ts';

test.each([
  ['a repository', ['Makefile', 'docs/notes.md', 'src/raft/raft.go'], ['given']],
  ['a folder for each student', ['ann/src/raft1/raft.go', 'bo/raft.go'], ['ann', 'bo']],
  ['files named after students', ['ann_raft.go', 'ann_util.go', 'bo.go'], ['ann', 'bo']],
  ["Canvas's files", ['anli_11_901_raft-2.go', 'anli_11_902_log.go', 'bobo_12_903_raft.go'], ['11', '12']],
])('the students and the lab are found in %s in Go', async (_, paths, names) => {
  const folder = join(mkdtempSync(join(tmpdir(), 'lockstep-go-class-')), 'given');
  for (const path of paths) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), 'package raft\nfunc Make(a, b, c, d T) R {}\n');
  }
  const found = await findSubmissions({ readSubmission }, [folder], await discoverLabs('raft'), undefined);
  expect(found.submissions.map(({ name, problem }) => problem ?? name)).toEqual(names);
  expect(found.labs.map(({ id }) => id)).toEqual(['raft']);
});
