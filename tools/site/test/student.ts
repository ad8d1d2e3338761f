import { strFromU8, unzipSync } from 'fflate';
import type { Dialog, KeyInput } from 'puppeteer-core';
import type { Tab } from './tab.ts';

/** Text that a student finds in a file, and what they type over it. */
export type Edit = readonly [path: string, find: string, type: string];

/** What a student writes for Raft's steps, each on top of the one before. The handout has the code for step 0.1. */
export const RAFT_STEPS: Readonly<Record<'0.2' | '1' | '2' | '3', readonly Edit[]>> = {
  '0.2': [
    ['rpc.ts', 'interface RequestVoteArgs {', 'interface RequestVoteArgs {\n  readonly candidateId: string;'],
    [
      'raft.ts',
      'const votes = 1; // its own',
      `const term = this.currentTerm;
    let votes = 1;
    for (const peer of this.peers.values())
      peer.requestVote({ term, candidateId: this.host.id }).then((reply) => {
        if (!reply.voteGranted || this.role !== 'candidate') return;
        if (++votes > (this.peers.size + 1) / 2) this.lead();
      }, () => {});`,
    ],
    [
      'raft.ts',
      "throw new NotImplemented('Raft part A: RequestVote');",
      `if (args.term > this.currentTerm)
      [this.currentTerm, this.role, this.votedFor] = [args.term, 'follower', undefined];
    const voteGranted = args.term === this.currentTerm && (this.votedFor ?? args.candidateId) === args.candidateId;
    if (voteGranted) this.votedFor = args.candidateId;
    return { term: this.currentTerm, voteGranted };`,
    ],
  ],
  '1': [
    [
      'raft.ts',
      'host.clock.after(host.random.integer(300, 600), () => this.standForElection());',
      'this.wait();',
    ],
    [
      'raft.ts',
      'this.currentTerm += 1;',
      "this.wait();\n    if (this.role === 'leader') return;\n    this.currentTerm += 1;",
    ],
    [
      'raft.ts',
      'if (voteGranted) this.votedFor',
      'if (voteGranted) this.wait();\n    if (voteGranted) this.votedFor',
    ],
    [
      'raft.ts',
      'this.options.onLeader?.(this.currentTerm);',
      `this.options.onLeader?.(this.currentTerm);
    this.beat(this.currentTerm);
  }

  timer: { cancel(): void } | undefined;

  wait(): void {
    this.timer?.cancel();
    this.timer = this.host.clock.after(this.host.random.integer(300, 600), () => this.standForElection());
  }

  beat(term: number): void {
    if (this.role !== 'leader' || this.currentTerm !== term) return;
    for (const peer of this.peers.values()) peer.appendEntries({ term }).catch(() => {});
    this.host.clock.after(100, () => this.beat(term));`,
    ],
    [
      'raft.ts',
      "throw new NotImplemented('Raft part A: AppendEntries, as a heartbeat');",
      'this.wait(); // a heartbeat\n    return { term: this.currentTerm, success: true };',
    ],
  ],
  '2': [
    [
      'raft.ts',
      'this.wait(); // a heartbeat',
      `this.see(args);
    if (args.term < this.currentTerm) return { term: this.currentTerm, success: false };
    this.role = 'follower';
    this.wait();`,
    ],
    [
      'raft.ts',
      'appendEntries({ term }).catch(',
      'appendEntries({ term }).then((reply) => this.see(reply), ',
    ],
    [
      'raft.ts',
      'wait(): void {',
      `see({ term }: { term: number }): void {
    if (term > this.currentTerm) [this.currentTerm, this.role, this.votedFor] = [term, 'follower', undefined];
  }

  wait(): void {`,
    ],
  ],
  '3': [
    [
      'raft.ts',
      'if (!reply.voteGranted ||',
      'this.see(reply);\n        if (term !== this.currentTerm || !reply.voteGranted ||',
    ],
  ],
};

/** Presses a key while holding another. */
export async function chord({ page }: Tab, held: 'Control' | 'Meta' | 'Alt', key: KeyInput): Promise<void> {
  await page.keyboard.down(held);
  await page.keyboard.press(key);
  await page.keyboard.up(held);
}

/** Inserts a text in one piece. In Firefox, Puppeteer can only do that for one character, with this same call. */
export async function insert({ page }: Tab, text: string): Promise<void> {
  if (/firefox/i.test(await page.browser().version()))
    await page.evaluate(`document.execCommand('insertText', false, ${JSON.stringify(text)})`);
  else await page.keyboard.sendCharacter(text);
}

/** Selects a text with the editor's search. */
export async function find(tab: Tab, path: string, text: string): Promise<void> {
  await tab.click(path, '//*[contains(@class, "file-tabs")]');
  await tab.page.waitForSelector(`.cm-content[aria-label="${path}"]:focus`);
  await chord(tab, 'Control', 'f');
  await tab.page.waitForSelector('.cm-search input:focus');
  await insert(tab, text);
  // The search field reads its text when a key goes up.
  for (const key of ['End', 'Enter', 'Escape'] as const) await tab.page.keyboard.press(key);
}

/** Makes the edits in the editor. */
export async function write(tab: Tab, edits: readonly Edit[]): Promise<void> {
  for (const [path, old, text] of edits) {
    await find(tab, path, old);
    await insert(tab, text);
  }
}

/** Presses the step's own button, and returns the results once the tests have ended. */
export async function testStep(tab: Tab): Promise<string> {
  // The click itself renders the progress bar. Waiting for the bar would miss a quick run.
  await tab.page.click('.test-step');
  return ended(tab);
}

/** Puts our solution to the open step into the editor. */
export async function continueFromOurs(tab: Tab): Promise<void> {
  for (const label of ['Solution to this step', 'Show the solution anyway', 'Continue from our code'])
    await tab.click(label);
  await tab.text('.test-step');
}

/** Tests our solution to the open step. */
export async function passWithOurCode(tab: Tab): Promise<void> {
  await continueFromOurs(tab);
  await testStep(tab);
}

/** Types at the start of the open file, in one piece. */
export async function typeAtStart(tab: Tab, text: string): Promise<void> {
  await tab.page.bringToFront();
  await tab.page.locator('.cm-content[aria-label]').click();
  await chord(tab, 'Control', 'Home');
  await insert(tab, text);
}

/** Answers the questions of "New file" with these names, and returns the questions. */
export async function newFile(tab: Tab, ...names: string[]): Promise<string[]> {
  const questions: string[] = [];
  const answer = (dialog: Dialog): void => void dialog.accept(names[questions.push(dialog.message()) - 1]);
  tab.page.on('dialog', answer);
  await tab.click('Files');
  await tab.click('New file');
  await tab.page.waitForSelector(`.cm-content[aria-label="${names.at(-1)}"]`);
  tab.page.off('dialog', answer);
  return questions;
}

/** Presses Download, and returns the archive's files. */
export async function downloaded(tab: Tab): Promise<Record<string, string>> {
  const files = Object.entries(unzipSync(await tab.download('Download', '//*[@class="work-menu"]')));
  return Object.fromEntries(files.map(([path, bytes]) => [path, strFromU8(bytes)]));
}

/** Waits until no tests are running, and returns the results. */
export async function ended(tab: Tab): Promise<string> {
  await tab.page.waitForFunction(`!document.querySelector('.results progress')`);
  return String(await tab.page.evaluate(`document.querySelector('.results').textContent`));
}

/** Follows the button that leads on, and waits for the page with this title. */
export async function next(tab: Tab, title: string): Promise<void> {
  await tab.page.click('.handout footer a:last-child, .onward a');
  await tab.text('.sheet h1', title);
}

/** Pastes all of the step's samples into the code. */
export async function pasteAll({ page }: Tab): Promise<void> {
  for (const button of await page.$$('[data-do=paste]')) await button.click();
  await page.waitForSelector('.sample[data-state=open]', { hidden: true });
}

/** Example submissions that hang or crash, and what the results must say. */
export const CRASHES = [
  ['never-yields', /hang.*within 1,000,000,000 steps.*raft\.ts:44/s],
  ['memory-hog', /ran out of memory.*tick \(raft\.ts:\d+/s],
  ['throws-on-start', /TypeError.*restoreTerm \(raft\.ts:\d+/s],
] as const;
