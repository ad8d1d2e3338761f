/** The style sheet of all pages, for light mode, dark mode and print. It loads no fonts or images. */
export const STYLE = `
:root {
  color-scheme: light dark;
  --page: #ffffff; --ink: #1c2330; --soft: #5b6575; --line: #d9dee6; --panel: #f5f7fa;
  --good: #14733b; --good-back: #dff3e6; --bad: #a8201a; --bad-back: #fbe3e1;
  --some: #8a5a00; --some-back: #fdf0d5; --none-back: #eceff3; --link: #1f5fbf;
}
@media (prefers-color-scheme: dark) {
  :root {
    --page: #14181f; --ink: #e4e8ee; --soft: #9aa5b5; --line: #323a47; --panel: #1c222c;
    --good: #7fd6a0; --good-back: #173524; --bad: #ff9d94; --bad-back: #43201e;
    --some: #f0c266; --some-back: #3b2f14; --none-back: #242b36; --link: #8ab8ff;
  }
}
* { box-sizing: border-box; }
body {
  margin: 0 auto; padding: 1.5rem 2rem 4rem; max-width: 110rem; background: var(--page); color: var(--ink);
  font: 15px/1.5 system-ui, "Segoe UI", Roboto, "Helvetica Neue", sans-serif;
}
h1 { font-size: 1.6rem; margin: 0 0 .25rem; }
h2 { font-size: 1.25rem; margin: 2.5rem 0 .5rem; }
h3 { font-size: 1.05rem; margin: 0; }
p { margin: .35rem 0; max-width: 75ch; }
a { color: var(--link); }
code { font-family: ui-monospace, "SF Mono", Menlo, Consolas, "DejaVu Sans Mono", monospace; }
code { font-size: .92em; }
.stack { margin: .3rem 0; max-height: 12em; overflow: auto; font-size: .85em; }
.arithmetic { font-variant-numeric: tabular-nums; font-weight: 500; }
.soft { color: var(--soft); }
.scroll { overflow-x: auto; }
table { border-collapse: separate; border-spacing: 0; }
.figures th, .figures td { border-bottom: 1px solid var(--line); padding: .2rem .9rem; text-align: right; }
iframe { border: 1px solid var(--line); border-radius: 4px; height: 22rem; width: 100%; }
.figures tbody th { padding-left: 0; text-align: left; font-weight: 400; }
.matrix { font-variant-numeric: tabular-nums; }
.matrix th, .matrix td { border-bottom: 1px solid var(--line); padding: .2rem .45rem; text-align: center; }
.matrix thead th { vertical-align: bottom; font-weight: 500; }
.matrix .part { border-bottom: none; color: var(--soft); text-align: left; border-left: 2px solid var(--line); }
.matrix .test span { display: inline-block; writing-mode: vertical-rl; transform: rotate(180deg); white-space: nowrap;
  max-height: 16rem; overflow: hidden; text-overflow: ellipsis; vertical-align: bottom; }
.matrix .points-row th { color: var(--soft); font-size: .85em; font-weight: 400; }
.matrix button { all: unset; cursor: pointer; } .matrix button:focus-visible { outline: 2px solid var(--link); }
.matrix button:hover { text-decoration: underline; }
[aria-sort=ascending] button::after { content: " ▴"; } [aria-sort=descending] button::after { content: " ▾"; }
.search input { font: inherit; width: 20rem; max-width: 100%; padding: .35rem .7rem; color: inherit;
  background: var(--page); border: 1px solid var(--line); border-radius: .3rem; }
.distribution { margin: 1.2rem 0 0; }
.distribution ol { display: flex; gap: .25rem; max-width: 40rem; margin: .6rem 0 0; padding: 0; list-style: none; }
.distribution li { flex: 1; display: flex; flex-direction: column; justify-content: end; text-align: center;
  font-size: .8em; min-width: 0; font-variant-numeric: tabular-nums; }
.distribution i { background: var(--link); border-radius: .15rem .15rem 0 0; min-height: 1px; }
.distribution small { color: var(--soft); white-space: nowrap; border-top: 1px solid var(--line); }
.matrix .first { border-left: 2px solid var(--line); }
.matrix .student {
  position: sticky; left: 0; background: var(--page); text-align: left; white-space: nowrap; font-weight: 500;
}
.matrix.own .student { position: static; white-space: normal; max-width: none; }
.own td { white-space: nowrap; }
.matrix .total { text-align: right; white-space: nowrap; font-weight: 600; padding-right: .8rem; }
.matrix .how { text-align: left; }
.matrix td a { color: inherit; text-decoration: none; display: block; }
.matrix td a:hover { text-decoration: underline; }
.pass { background: var(--good-back); color: var(--good); }
.fail { background: var(--bad-back); color: var(--bad); }
.part-way { background: var(--some-back); color: var(--some); }
.no-score { background: var(--none-back); color: var(--soft); }
.matrix .no-score { text-align: left; }
.by-hand { background: var(--none-back); color: var(--link); font-weight: 600; }
.id { font-weight: 400; font-size: .9em; } .matrix em { color: var(--some); }
.bar { display: inline-block; width: 6rem; height: .55rem; border-radius: .3rem; background: var(--none-back);
  vertical-align: middle; margin-right: .6rem; overflow: hidden; }
.bar i { display: block; height: 100%; background: var(--good); }
.bar .failing { background: var(--bad); }
.hard { list-style: none; padding: 0; margin: .5rem 0; }
.hard li { display: grid; grid-template-columns: 6.5rem 6.6rem 1fr; padding: .15rem 0; align-items: baseline; }
.hard .count { font-variant-numeric: tabular-nums; font-weight: 600; white-space: nowrap; }
.submission { border-top: 2px solid var(--line); padding: 1rem 0 .5rem; break-inside: avoid-page;
  content-visibility: auto; contain-intrinsic-size: auto 30rem; }
.large .submission:not(:target) { display: none; }
.submission header { display: flex; gap: 1rem; align-items: baseline; flex-wrap: wrap; }
.failure { margin: .7rem 0; padding: .55rem .8rem; background: var(--panel); border-left: 4px solid var(--bad);
  border-radius: 0 .3rem .3rem 0; break-inside: avoid; }
.failure.odd { border-left-color: var(--some); }
.held h2 { margin-top: 1.2rem; }
.held ol { margin: 0; padding: 0; max-width: 60rem; list-style: none; }
.held ul { margin: .35rem 0; padding-left: 1.2rem; list-style: disc; overflow-wrap: anywhere; }
.held ul p { margin: 0 0 .25rem; } .held summary { cursor: pointer; } .held code { color: var(--ink);
  display: inline-block; }
.failure h4 { margin: 0; font-size: 1rem; }
.failure p { max-width: 100ch; overflow-wrap: anywhere; }
.tests { display: flex; flex-wrap: wrap; gap: .3rem .5rem; margin: .4rem 0 0; padding: 0; list-style: none;
  font-size: .9em; }
.tests li { background: var(--page); border: 1px solid var(--line); border-radius: .3rem; padding: 0 .45rem; }
.group { margin: 1rem 0; padding-left: .8rem; border-left: 3px solid var(--some); overflow-wrap: anywhere; }
.pair { margin: .3rem 0; overflow-wrap: anywhere; } .pair summary { cursor: pointer; }
.passage { display: grid; grid-template-columns: repeat(2, minmax(0, 1fr)); gap: .6rem; margin: .6rem 0 1rem; }
.passage figure { margin: 0; font-size: .9em; }
.passage pre { margin: 0; padding: .5rem .7rem; background: var(--panel); border-radius: .3rem; overflow-x: auto; }
.question { break-inside: avoid; } .question h3 { margin-top: 1.5rem; }
.question pre { padding: .5rem 0; background: var(--panel); border-radius: .3rem; max-width: 60rem; }
.question pre > * { display: block; padding: 0 .7rem 0 4.2em; text-indent: -3.5em;
  white-space: pre-wrap; overflow-wrap: anywhere; }
.question mark { background: var(--some-back); color: inherit; font-weight: 600; }
.tag { font-size: .8em; border-radius: .3rem; padding: .05rem .45rem; border: 1px solid currentColor;
  white-space: nowrap; }
@media (max-width: 40rem) {
  body { padding: 1rem .8rem 3rem; }
  .passage { grid-template-columns: minmax(0, 1fr); }
  .hard li { grid-template-columns: 6.5rem 1fr; } .hard li > :last-child { grid-column: 1 / -1; }
  .matrix .student { max-width: 9.5rem; overflow: hidden; text-overflow: ellipsis; }
  .matrix .student .id, .matrix .of-lab { display: none; }
  .matrix .student .tag { display: block; width: fit-content; margin-top: .15rem; }
}
@media print {
  @page { size: A4 landscape; margin: 12mm; }
  :root { --page: #fff; --ink: #000; --soft: #444; --line: #999; --panel: #fff; --none-back: #eee;
    --good: #000; --good-back: #fff; --bad: #000; --bad-back: #ddd; --some: #000; --some-back: #eee; --link: #000; }
  body { padding: 0; font-size: 10.5px; max-width: none; }
  .scroll { overflow: visible; } .matrix .student { position: static; }
  .submission { content-visibility: visible; } .large .each { display: none; }
  h2 { break-after: avoid; }
  .matrix { font-size: 8.5px; }
  .matrix th, .matrix td { padding: .1rem .2rem; }
  .pass, .fail, .part-way, .no-score { print-color-adjust: exact; -webkit-print-color-adjust: exact; }
  a { text-decoration: none; }
}
`;
