import { SYSTEM_STYLE } from './system-style.ts';

/** The page's style sheet, with light and dark themes. The site builds on it. It loads no fonts or images. */
export const STYLE = `
:root {
  color-scheme: light dark;
  --page: #ffffff; --ink: #1c2330; --soft: #5b6575; --line: #d9dee6; --panel: #f5f7fa;
  --good: #14733b; --bad: #b3261e; --some: #a05a00; --link: #1f5fbf; --down: #c3cad5; --news: #fff3cf;
  --good-tint: #e9f6ee; --bad-tint: #fdf1f0; --link-tint: #edf3fd;
}
@media (prefers-color-scheme: dark) {
  :root {
    --page: #14181f; --ink: #e4e8ee; --soft: #9aa5b5; --line: #323a47; --panel: #1c222c;
    --good: #7fd6a0; --bad: #ff8a80; --some: #f0b45a; --link: #8ab8ff; --down: #4a5463; --news: #43391c;
    --good-tint: #172a22; --bad-tint: #2a1d20; --link-tint: #1a2538;
  }
}
* { box-sizing: border-box; }
body { margin: 0; padding: .75rem 1.25rem 3rem; background: var(--page); color: var(--ink);
  font: 14px/1.45 system-ui, "Segoe UI", Roboto, "Helvetica Neue", sans-serif; }
h1 { font-size: 1.15rem; margin: 0; font-weight: 600; overflow-wrap: anywhere; }
h1 .soft, h2 .soft { font-weight: 400; font-size: .85em; } h2 .soft { white-space: nowrap; }
h2 { font-size: 1rem; margin: .9rem 0 .35rem; }
h3 { font-size: .95rem; margin: 0 0 .25rem; }
h4 { font-size: .78rem; margin: .5rem 0 .1rem; color: var(--soft); font-weight: 600; }
p { margin: .3rem 0; overflow-wrap: anywhere; }
code, pre, kbd { font-family: ui-monospace, "SF Mono", Menlo, Consolas, "DejaVu Sans Mono", monospace;
  font-size: .92em; }
pre { overflow-x: auto; }
.soft { color: var(--soft); } .good { color: var(--good); }
button, input { font: inherit; color: inherit; }
button { background: var(--panel); border: 1px solid var(--line); border-radius: .3rem; padding: .1rem .5rem;
  cursor: pointer; }
button:hover { border-color: var(--soft); }
:focus-visible { outline: 2px solid var(--link); outline-offset: 1px; }
input[type=search] { background: var(--page); border: 1px solid var(--line); border-radius: .3rem;
  padding: .1rem .4rem; width: 9rem; }
.origin { margin: 0; font-size: 13px; color: var(--soft); } .origin code { font-weight: 600; }
.verdict { margin: .4rem 0; padding: .6rem .9rem .45rem; background: var(--bad-tint); border-radius: .6rem; }
.verdict.good { background: var(--good-tint); }
.verdict h1 { color: var(--bad); font-size: 1.3rem; font-weight: 700; line-height: 1.25; letter-spacing: -.02em; }
.verdict h1::first-letter { text-transform: uppercase; }
.verdict h1 .soft { margin-left: .4rem; font-size: 13px; letter-spacing: 0; white-space: nowrap; }
.opening { font-size: 15px; font-weight: 600; line-height: 1.4; overflow-wrap: anywhere; }
.evidence { display: grid; grid-template-columns: max-content 1fr; gap: .1rem .7rem; margin: .3rem 0; padding: 0;
  font-size: 13.5px; line-height: 1.35; }
.prints { margin: .3rem 0; font-size: 13px; } .prints pre { max-height: 13em; margin: .2rem 0; overflow: auto; }
.evidence li { display: contents; } .evidence span { overflow-wrap: anywhere; }
.evidence time { color: var(--soft); font-variant-numeric: tabular-nums; text-align: right; }
.evidence .violation span { color: var(--bad); } .rule { color: var(--soft); font-size: 13px; }
.profile { display: flex; flex-wrap: wrap; gap: .4rem 1.2rem; margin: .5rem 0; font-size: 13px; line-height: 1.3; }
.profile table { flex: 3 1 24rem; width: auto; margin: 0; border-collapse: collapse; align-self: start; }
.profile :is(th, td) { padding: .1rem .3rem; border: 0; text-align: left; overflow-wrap: anywhere; }
.profile :is(th, .note, figcaption) { color: var(--soft); font-size: 12px; font-weight: 400; }
.profile .figure { text-align: right; white-space: nowrap; font-variant-numeric: tabular-nums; }
.profile td + td { white-space: nowrap; }
.profile .note { padding: 0 .3rem .2rem 1.3rem; } .profile tbody { border-top: 1px solid var(--line); }
.profile td > * { display: block; padding: 0 0 0 .4rem; border: 0; border-left: .6rem solid var(--cost);
  border-radius: 0; background: none; text-align: left; }
.profile.marks :is(tbody, polygon) { cursor: pointer; } .profile tbody.marked { background: var(--news); }
.profile figure { flex: 1 1 9rem; margin: 0; } .profile figure div { position: relative; height: 6rem; }
.profile svg { display: block; width: 100%; height: 100%; border-bottom: 1px solid var(--soft); }
.profile polygon { fill: var(--cost); } .profile:has(.marked) polygon:not(.marked) { opacity: .3; }
.profile figcaption { display: flex; justify-content: space-between; }
.profile .limit { position: absolute; inset-inline: 0; border-bottom: 2px dashed var(--bad); color: var(--bad);
  font-size: 12px; font-weight: 600; pointer-events: none; text-shadow: 0 0 3px var(--page), 0 0 3px var(--page); }
.cost-0 { --cost: #5b8fdb; } .cost-1 { --cost: #e0a040; } .cost-2 { --cost: #4fae7e; } .cost-3 { --cost: #a884d6; }
.cost-4 { --cost: #8e99a8; }
.verdict pre { max-height: 6em; margin: .3rem 0; overflow: auto; }
.more-evidence summary { color: var(--link); font-size: 13px; } .about-run { margin-top: 1rem; }
.run-page h2 { font-size: .95rem; }
.run-page :is(.tools, .what-if) :is(button, input:not([type=checkbox])) { padding: .15rem .6rem; font-size: 13px;
  border: 1px solid var(--line); border-radius: .35rem; background: var(--page); }
.run-page :is(.tools, .what-if) button:is(:hover, [aria-pressed=true]):enabled { border-color: var(--link);
  color: var(--link); }
.run-page .source .tools button.ran { background: var(--news); }
.run-page .tools { column-gap: .35rem; font-size: 13px; }
.run-page [role=search] { margin-left: auto; }
.selected { padding: .4rem .8rem; border: 1px solid var(--line); border-top: 0;
  border-radius: 0 0 .6rem .6rem; background: var(--link-tint); overflow-wrap: anywhere; }
.quote { display: flex; align-items: baseline; gap: .8rem; } .quote > :first-child { flex: none; }
a { color: var(--link); } nav { display: flex; gap: 1rem; margin-bottom: .4rem; }
summary { cursor: pointer; color: var(--soft); }
.keys { display: grid; grid-template-columns: max-content 1fr; gap: .1rem .8rem; }
.tools { display: flex; flex-wrap: wrap; gap: .35rem .5rem; align-items: center; margin: .6rem 0 .4rem; }
.picture { position: relative; overflow: hidden; border: 1px solid var(--line); border-radius: .6rem .6rem 0 0;
  cursor: crosshair; touch-action: pan-y; user-select: none; }
.picture canvas { display: block; }
.cursor { position: absolute; top: 0; bottom: 0; width: 0; border-left: 20px solid var(--link); opacity: .16;
  translate: -10px;
  pointer-events: none; }
.parting { position: absolute; top: 0; bottom: 0; border-left: 2px dashed var(--some); pointer-events: none; }
.options { display: flex; flex-wrap: wrap; gap: .3rem; max-height: 12rem; overflow: auto; margin: .3rem 0; }
.options button { text-align: left; font-size: .9em; } .what-if input { width: 5rem; }
.what-if-changes { color: inherit; }
.what-if [role=status], .about-run code { overflow-wrap: anywhere; }
.legend { font-size: .82em; } .run-page .legend { display: flex; flex-wrap: wrap; gap: 0 1rem; }
.run-page .legend span::before { content: "● "; color: var(--key); }
.panels { display: grid; grid-template-columns: minmax(20rem, 30rem) 1fr; gap: 0 1.5rem; align-items: start; }
@media (max-width: 800px) { .panels { grid-template-columns: minmax(0, 1fr); } }
.why { margin: 0; padding: 0; list-style: none; counter-reset: why; border: 1px solid var(--line);
  border-radius: .6rem; overflow: hidden; }
.why li { counter-increment: why; } .why li + li { border-top: 1px solid var(--line); }
.why button { position: relative; display: block; width: 100%; padding: .3rem .6rem .3rem 2.3rem; border: 0;
  border-radius: 0; background: none; text-align: left; overflow-wrap: anywhere; outline-offset: -2px; }
.why button::before { content: counter(why); position: absolute; left: .6rem; top: .38rem; width: 18px;
  border-radius: 50%; background: var(--link); color: var(--page); font: 700 11px/18px system-ui; text-align: center; }
.why code { display: inline-block; } .why .fault button::before { background: var(--bad); }
.why button:hover { background: var(--panel); }
.why button[aria-current] { background: var(--link-tint); }
.time { color: var(--soft); font-variant-numeric: tabular-nums; }
.moment ul { margin: .2rem 0; padding-left: 1.2rem; } .moment li { overflow-wrap: anywhere; }
.moment li.threw, .moment li.violation { color: var(--bad); } .moment li.lost { color: var(--some); }
  .moment li.observe { font-weight: 600; }
.moment li.disk-write, .moment li.send { color: var(--soft); }
.link { border: none; background: none; color: var(--link); padding: 0; text-align: left; }
.link:hover { text-decoration: underline; }
.nodes { display: grid; grid-template-columns: repeat(auto-fill, minmax(min(15.5rem, 100%), 1fr)); gap: .6rem;
  align-items: start; }
.node { border: 1px solid var(--line); border-radius: .6rem; padding: .5rem .7rem;
  min-width: 0; }
.node.active { border-color: var(--link); }
.role { display: inline-block;
  font-weight: 500; font-size: .85em; border-radius: .3rem; padding: .05rem .4rem; margin-left: .5rem; }
.role.down { background: var(--down); }
.node dl { margin: 0; font-size: .88em; }
.node dl > div { display: flex; gap: .5rem; padding: 0 .2rem; border-radius: .2rem; }
.node dt { color: var(--soft); flex: none; } .node dt:empty { display: none; }
.node dd { margin: 0; min-width: 0; white-space: nowrap; overflow: hidden; text-overflow: ellipsis; }
.node .changed dd, .node dd:hover { white-space: normal; overflow-wrap: anywhere; }
.long > summary { cursor: pointer; white-space: nowrap; overflow: hidden; text-overflow: ellipsis; }
.long > pre { margin: .2rem 0; white-space: pre-wrap; overflow-wrap: anywhere; max-height: 24rem; overflow: auto; }
.node dl > div:has(.long[open]) { display: block; } .node dt { max-width: 60%; overflow-wrap: anywhere; }
.node .writer { flex: none; margin-left: auto; align-self: start; font-size: .9em; }
.node dl > .changed:has(.writer) { flex-wrap: wrap; row-gap: 0; }
.node ul { margin: 0; padding: 0; list-style: none; font-size: .88em; }
.node .link { display: block; max-width: 100%; white-space: nowrap; overflow: hidden; text-overflow: ellipsis; }
.changed { background: var(--news); }
.source { min-width: 0; margin-top: .5rem; } .source p { font-size: .82em; }
.source .tools { margin-top: .2rem; max-height: 4rem; overflow: auto; }
.actions { margin: 0; padding: 0; list-style: none; font-size: .9em; height: 6em; overflow: auto; }
.listing { position: relative; max-height: 22rem; overflow: auto; border: 1px solid var(--line); border-radius: .6rem;
  font-size: 13px; }
.listing > div { display: flex; align-items: baseline; gap: .5rem; border-left: 3px solid transparent; }
.listing code { flex: 1; min-width: 0; white-space: pre-wrap; overflow-wrap: anywhere;
  padding-left: var(--indent); text-indent: calc(-1 * var(--indent)); }
.listing button { flex: none; width: 2.3rem; padding: 0; border: none; background: none; color: var(--soft);
  text-align: right; font-variant-numeric: tabular-nums; user-select: none; }
.listing button:hover { color: var(--link); text-decoration: underline; }
.source .ran { background: var(--news); } .listing > .ran { border-left-color: var(--some); }
.listing > [aria-current] { background: var(--news); outline: 1px solid var(--link); outline-offset: -1px; }
.tag { max-width: 30%; padding-right: .4rem; color: var(--link); font-size: .85em; user-select: none; }
.folded { display: flex; gap: .8rem; align-items: baseline; white-space: nowrap; }
.source.folded .actions { flex: 1; display: flex; flex-wrap: wrap; gap: 0 .8rem; height: 3.1em; }
.run-page:has(.source) .selected { min-height: 3.5rem; }
${SYSTEM_STYLE}
@media (min-width: 1200px) {
  .beside { display: grid; grid-template: auto auto 1fr / minmax(0, 1fr) min(46%, 56rem); column-gap: 1.2rem; }
  .beside > aside { grid-area: 1 / 2 / 4; align-self: start; position: sticky; top: .5rem; }
  .beside > aside > :first-child, .beside .system h2 { margin-top: 0; }
  .beside:has(.source:not(.folded)) .quote { display: none; }
  .beside .actions { height: 4.5em; } .beside .listing { max-height: max(12rem, 100vh - 12rem); }
  .beside .system + .source .listing { max-height: max(12rem, 100vh - 33rem); }
  .beside .system + .source .actions { height: 3em; }
  .beside .panels { grid-template-columns: minmax(0, 5fr) minmax(0, 4fr); }
  .beside .nodes { grid-template-columns: repeat(auto-fill, minmax(13.5rem, 1fr)); }
}
@media (prefers-reduced-motion: no-preference) { .cursor { transition: left .08s; } }
`;
