/** The page's style sheet, with light and dark themes. It loads no fonts or images. */
export const STYLE = `
:root {
  color-scheme: light dark;
  --page: #ffffff; --ink: #1c2330; --soft: #5b6575; --line: #d9dee6; --panel: #f5f7fa;
  --good: #14733b; --bad: #b3261e; --some: #a05a00; --link: #1f5fbf; --down: #c3cad5; --news: #fff3cf;
}
@media (prefers-color-scheme: dark) {
  :root {
    --page: #14181f; --ink: #e4e8ee; --soft: #9aa5b5; --line: #323a47; --panel: #1c222c;
    --good: #7fd6a0; --bad: #ff8a80; --some: #f0b45a; --link: #8ab8ff; --down: #4a5463; --news: #43391c;
  }
}
* { box-sizing: border-box; }
body { margin: 0; padding: .75rem 1rem 3rem; background: var(--page); color: var(--ink);
  font: 14px/1.45 system-ui, "Segoe UI", Roboto, "Helvetica Neue", sans-serif; }
h1 { font-size: 1.15rem; margin: 0; font-weight: 600; overflow-wrap: anywhere; }
h1 .soft, h2 .soft { font-weight: 400; font-size: .85em; }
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
.verdict { margin: .4rem 0; padding: .4rem .7rem; background: var(--panel); border-left: 4px solid var(--bad);
  border-radius: 0 .3rem .3rem 0; overflow-wrap: anywhere; max-width: 130ch; }
.verdict.good { border-left-color: var(--good); color: inherit; }
.verdict strong { color: var(--bad); }
a { color: var(--link); } nav { display: flex; gap: 1rem; margin-bottom: .4rem; }
summary { cursor: pointer; color: var(--soft); }
.keys { display: grid; grid-template-columns: max-content 1fr; gap: .1rem .8rem; }
.tools { display: flex; flex-wrap: wrap; gap: .35rem .5rem; align-items: center; margin: .5rem 0 .3rem; }
.tools [aria-pressed=true] { border-color: var(--link); color: var(--link); }
.picture { position: relative; overflow: hidden; border: 1px solid var(--line); border-radius: .3rem;
  cursor: crosshair; touch-action: pan-y; user-select: none; }
.picture canvas { display: block; }
.cursor { position: absolute; top: 0; bottom: 0; width: 0; border-left: 2px solid var(--ink);
  pointer-events: none; }
.parting { position: absolute; top: 0; bottom: 0; border-left: 2px dashed var(--some); pointer-events: none; }
.options { display: flex; flex-wrap: wrap; gap: .3rem; max-height: 12rem; overflow: auto; margin: .3rem 0; }
.options button { text-align: left; font-size: .9em; } .what-if input { width: 5rem; }
.legend { font-size: .82em; } .mark { font-weight: 700; }
.mark.accent { color: var(--link); } .mark.some { color: var(--some); } .mark.bad { color: var(--bad); }
  .mark.down { color: var(--down); }
.panels { display: grid; grid-template-columns: minmax(20rem, 30rem) 1fr; gap: 0 1.5rem; align-items: start; }
@media (max-width: 800px) { .panels { grid-template-columns: minmax(0, 1fr); } }
.why { margin: 0; padding-left: 1.7rem; }
.why li::marker { color: var(--link); font-weight: 700; }
.why li:last-child::marker { color: var(--bad); }
.why li > button { display: inline-block; vertical-align: top; }
.why button { border-color: transparent; background: none; text-align: left; padding: .1rem .35rem; width: 100%;
  overflow-wrap: anywhere; }
.why button:hover { background: var(--panel); }
.why button[aria-current] { background: var(--news); }
.time { color: var(--soft); font-variant-numeric: tabular-nums; }
.moment ul { margin: .2rem 0; padding-left: 1.2rem; } .moment li { overflow-wrap: anywhere; }
.moment li.threw, .moment li.violation, .moment li.lost { color: var(--bad); }
  .moment li.observe { font-weight: 600; }
.moment li.disk-write, .moment li.send { color: var(--soft); }
.link { border: none; background: none; color: var(--link); padding: 0; text-align: left; }
.link:hover { text-decoration: underline; }
.nodes { display: grid; grid-template-columns: repeat(auto-fill, minmax(min(15.5rem, 100%), 1fr)); gap: .6rem;
  align-items: start; }
.node { background: var(--panel); border: 1px solid var(--line); border-radius: .4rem; padding: .5rem .6rem;
  min-width: 0; }
.node.active { border-color: var(--link); }
.role { font-weight: 500; font-size: .85em; border-radius: .3rem; padding: .05rem .4rem; margin-left: .5rem; }
.role.down { background: var(--down); }
.node dl { margin: 0; font-size: .88em; }
.node dl > div { display: flex; gap: .5rem; padding: 0 .2rem; border-radius: .2rem; }
.node dt { color: var(--soft); flex: none; } .node dt:empty { display: none; }
.node dd { margin: 0; min-width: 0; white-space: nowrap; overflow: hidden; text-overflow: ellipsis; }
.node .changed dd, .node dd:hover { white-space: normal; overflow-wrap: anywhere; }
.long > summary { cursor: pointer; white-space: nowrap; overflow: hidden; text-overflow: ellipsis; }
.long > pre { margin: .2rem 0; white-space: pre-wrap; overflow-wrap: anywhere; max-height: 24rem; overflow: auto; }
.node dl > div:has(.long[open]) { display: block; } .node dt { max-width: 60%; overflow-wrap: anywhere; }
.node ul { margin: 0; padding: 0; list-style: none; font-size: .88em; }
.node .link { display: block; max-width: 100%; white-space: nowrap; overflow: hidden; text-overflow: ellipsis; }
.changed { background: var(--news); }
.source { min-width: 0; margin-top: .5rem; } .source p { font-size: .82em; }
.source .tools { margin-top: .2rem; max-height: 4rem; overflow: auto; }
.actions { margin: 0; padding: 0; list-style: none; font-size: .9em; height: 6em; overflow: auto; }
.listing { position: relative; max-height: 22rem; overflow: auto; border: 1px solid var(--line); border-radius: .3rem;
  font-size: 13px; }
.listing > div { display: flex; align-items: baseline; gap: .5rem; border-left: 3px solid transparent; }
.listing code { flex: 1; min-width: 0; white-space: pre-wrap; overflow-wrap: anywhere;
  padding-left: var(--indent); text-indent: calc(-1 * var(--indent)); }
.source .step { white-space: nowrap; overflow: hidden; text-overflow: ellipsis; }
.listing button { flex: none; width: 2.3rem; padding: 0; border: none; background: none; color: var(--soft);
  text-align: right; font-variant-numeric: tabular-nums; user-select: none; }
.listing button:hover { color: var(--link); text-decoration: underline; }
.source .ran { background: var(--news); } .listing > .ran { border-left-color: var(--some); }
.listing > [aria-current] { outline: 1px solid var(--link); outline-offset: -1px; }
.tag { max-width: 30%; padding-right: .4rem; color: var(--link); font-size: .85em; user-select: none; }
.folded { display: flex; gap: .8rem; align-items: baseline; white-space: nowrap; }
.folded .step { flex: none; max-width: 9rem; }
.source.folded .actions { flex: 1; display: flex; gap: .8rem; height: auto; scrollbar-width: thin; }
@media (min-width: 1200px) {
  .beside { display: grid; grid-template: auto auto 1fr / minmax(0, 1fr) min(40%, 52rem); column-gap: 1.2rem; }
  .beside .source { grid-area: 1 / 2 / 4; align-self: start; position: sticky; top: .5rem; margin: 0; }
  .beside .actions { height: 7.5em; } .beside .listing { max-height: max(12rem, 100vh - 15.5rem); }
  .beside .panels { grid-template-columns: minmax(18rem, 2fr) 3fr; }
  .beside .nodes { grid-template-columns: repeat(auto-fill, minmax(13.5rem, 1fr)); }
}
@media (prefers-reduced-motion: no-preference) { .cursor { transition: left .08s; } }
`;
