/** The site's style sheet. It builds on the viewer's, which defines the colours for light and dark mode. */
export const SITE_STYLE = `
:root { --keyword: #8a2ba8; --string: #14733b; --number: #a05a00; --type: #0b6e7a; --selected: #cfe0fa; }
@media (prefers-color-scheme: dark) {
  :root { --keyword: #d9a0f0; --string: #9bd6a5; --number: #f0b45a; --type: #74d0dc; --selected: #2c4166; }
}
body { padding: 0; font-size: 15px; }
#site { height: 100dvh; display: grid; grid-template: auto minmax(0, 1fr) / minmax(0, 1fr); }
.padded { padding: 1rem; } .bad { color: var(--bad); } .some { color: var(--some); }
button:disabled { cursor: default; color: var(--soft); text-decoration: none; }
select, .bar input:not([type]) { font: inherit; color: inherit; background: var(--page); border: 1px solid var(--line);
  border-radius: .3rem; padding: .15rem .3rem; max-width: 100%; }
.primary { background: var(--link); color: var(--page); border: 1px solid var(--link); border-radius: .3rem;
  font-weight: 600; text-decoration: none; white-space: nowrap; }
a.primary { display: inline-block; padding: .4rem 1rem; margin-top: .4rem; }
.bar { display: flex; flex-wrap: wrap; align-items: center; gap: .3rem .5rem; padding: .35rem .75rem; margin: 0;
  font-size: 14px; }
.bar .last { margin-left: auto; } .bar h2 { margin: 0; }
.top { border-bottom: 1px solid var(--line); gap: .3rem .9rem; } .top a { text-decoration: none; }
.top .brand { font-weight: 700; font-size: 1.05rem; color: var(--ink); }
.top [aria-current] { color: var(--ink); font-weight: 600; }
.tabs { border-bottom: 1px solid var(--line); padding-bottom: 0; }
.tabs [aria-pressed] { background: none; border: none; border-radius: 0; border-bottom: 2px solid transparent;
  padding: .2rem .4rem; }
.tabs [aria-pressed=true] { border-bottom-color: var(--link); font-weight: 600; }
.notice, .hint { margin: .4rem .75rem; padding: .4rem .7rem; background: var(--panel);
  border-left: 4px solid var(--bad);
  font-size: 14px; }
.hint { border-left-color: var(--link); }
@media (min-width: 901px) {
  .handout { scroll-padding-top: 5.5rem; }
  .handout .hint { position: sticky; top: 0; margin: 0; font-size: 13px; }
}

.home { overflow: auto; padding: 1.5rem max(1rem, 50% - 31rem) 3rem; }
.home h1 { font-size: 1.8rem; line-height: 1.2; } .home h2 { font-size: 1.2rem; margin-top: 1.8rem; }
.lead { font-size: 1.1rem; max-width: 46rem; }
.cards { list-style: none; padding: 0; display: grid; gap: .5rem;
  grid-template-columns: repeat(auto-fill, minmax(min(14rem, 100%), 1fr)); }
.cards li { background: var(--panel); border: 1px solid var(--line); border-radius: .4rem; padding: .6rem .8rem; }
.playground { display: grid; grid-template-columns: minmax(0, 3fr) minmax(0, 2fr); gap: 1rem; margin-top: .8rem; }
.cluster { position: relative; display: grid; gap: 1.2rem .3rem; place-items: center; align-self: start;
  grid-template: ". n1 n1 n1 ." 1fr "n1n2 n1n2 . n1n3 n1n3" auto "n2 n2 n2n3 n3 n3" 1fr / 1fr 1fr 1.3fr 1fr 1fr; }
.cluster > * { position: relative; } .cluster > svg { position: absolute; width: 100%; height: 100%; }
.cluster > button { font-size: 13px; } .cluster > [style*=n1n2] { justify-self: end; }
.cluster > [style*=n1n3] { justify-self: start; }
.cluster line { stroke: var(--soft); stroke-width: 2; } .cluster .cut { stroke: var(--bad); stroke-dasharray: 3 9; }
.server { width: 100%; max-width: 13.5rem; background: var(--panel); border: 2px solid var(--line);
  border-radius: .5rem; padding: .5rem .6rem; font-size: 14px; }
.server h3 span { font-weight: 400; } .server button { background: var(--page); margin-top: .2rem; }
.server.leader { border-color: var(--good); } .server.candidate { border-color: var(--some); }
.server.leader h3 span:first-of-type { color: var(--good); font-weight: 700; }
.server.down { border: 2px dashed var(--bad); color: var(--soft); }
.log { min-height: 1.7rem; } .log code { display: inline-block; border: 1px dashed var(--soft); border-radius: .2rem;
  padding: 0 .25rem; margin: 0 .15rem .15rem 0; }
.log .committed { background: var(--good); color: var(--page); border: 1px solid var(--good); }
.script { max-height: 15rem; overflow: auto; margin: .3rem 0; font-size: 14px; color: var(--soft); }
.script li:first-child { color: var(--ink); } .script b { font-weight: 600; }

.reading { line-height: 1.55; } .handout .reading { padding: .5rem 1.2rem 3rem; max-width: 52rem; }
.reading h1 { font-size: 1.6rem; } .reading h2 { font-size: 1.2rem; margin-top: 1.6rem; }
.reading p, .reading details { margin: .7rem 0; } .reading img { max-width: 100%; }
.reading pre { background: var(--panel); padding: .6rem .8rem; border-radius: .3rem; font-size: 13px;
  line-height: 1.3; }
.reading .table { overflow-x: auto; } .reading table { border-collapse: collapse; font-size: 14px; margin: .5rem 0; }
.reading td, .reading th { border-bottom: 1px solid var(--line); padding: .25rem .6rem .25rem 0; text-align: left;
  vertical-align: top; }
.reading .primary { font-size: 13px; }

.workbench { display: grid; grid-template: "sides code" auto "side code" minmax(0, 1fr) / minmax(0, 1fr) minmax(0,
  1fr); }
.sides { grid-area: sides; } .to-code { display: none; }
.handout, .timeline { grid-area: side; overflow: auto; }
.side-run .handout, .side-handout .timeline { visibility: hidden; }
.code { grid-area: code; display: flex; flex-direction: column; min-height: 0; border-left: 1px solid var(--line);
  background: var(--page); }
.history { margin: 0; padding: 0 .75rem .3rem; list-style: none; max-height: 25%; overflow: auto; flex: none;
  font-size: 14px; }
.history li { margin: .15rem 0; }
.editor { flex: 1 1 0; min-height: 8rem; } .controls { border-top: 1px solid var(--line); }
.results { flex: none; height: 28%; overflow: auto; padding: 0 .75rem; font-size: 14px; }
.results ul { list-style: none; margin: 0; padding: 0; } .results .notice { margin-inline: 0; }
.results li > p { margin: 0 0 .3rem 1.1rem; } .results pre { margin: .1rem 0; } .stale { opacity: .7; }
.run-pane { height: 100%; min-height: 0; display: flex; flex-direction: column; }
.viewer { flex: 1; min-height: 0; } .viewer iframe { display: block; width: 100%; height: 100%; border: 0; }
.run-dialog[open] { display: flex; flex-direction: column; width: 84rem; height: 100%; padding: .3rem 0 0;
  max-width: calc(100% - 1rem); max-height: calc(100% - 1rem); background: var(--page); color: inherit;
  border: 1px solid var(--line); border-radius: .5rem; }
.run-dialog::backdrop { background: #0008; } .run-dialog .run-pane { min-height: 26rem; }
.story { margin: .15rem .75rem; max-width: 60rem; }
.shared { display: flex; } .shared > * { flex: 3 1 0; min-width: 0; }
.shared aside { flex: 2 1 0; overflow: auto; border-left: 1px solid var(--line); }
.shared details { margin: .4rem .75rem; } .numbered { counter-reset: line; font-size: 13px; }
.numbered span::before { counter-increment: line; content: counter(line); display: inline-block; width: 4ch;
  color: var(--soft); }

#site .cm-editor { height: 100%; font-size: 13.5px; }
#site .cm-scroller { font-family: ui-monospace, "SF Mono", Menlo, Consolas, "DejaVu Sans Mono", monospace; }
#site .cm-gutters, #site .cm-panels, #site .cm-tooltip, #site .cm-foldPlaceholder, #site .cm-button,
  #site .cm-textfield {
  background: var(--panel); color: var(--ink); border-color: var(--line); }
#site .cm-gutters { color: var(--soft); } #site .cm-cursor { border-color: var(--ink); }
#site .cm-activeLine, #site .cm-activeLineGutter { background: #8881; }
#site .cm-selectionBackground { background: var(--selected); }
#site .cm-editor .tok-keyword { color: var(--keyword); } #site .cm-editor .tok-comment { color: var(--soft); }
#site .cm-editor :is(.tok-string, .tok-string2) { color: var(--string); }
#site .cm-editor :is(.tok-number, .tok-bool, .tok-atom) { color: var(--number); }
#site .cm-editor :is(.tok-typeName, .tok-className, .tok-namespace) { color: var(--type); }
#site .cm-editor .tok-definition { color: var(--link); }
.explanation { max-width: 32rem; max-height: 18rem; overflow: auto; padding: .3rem .5rem; white-space: pre-wrap; }
.explanation code { display: block; color: var(--link); }

@media (max-width: 900px) {
  .playground { grid-template-columns: minmax(0, 1fr); } .top .lab { display: none; }
  .workbench { grid-template: "sides" auto "side" minmax(0, 1fr) / minmax(0, 1fr); }
  .to-code { display: block; } .code { grid-area: side; border: none; visibility: hidden; }
  .on-code .code { visibility: visible; } .on-code :is(.handout, .timeline) { visibility: hidden; }
  .on-code .sides :not(.to-code) { border-bottom-color: transparent; font-weight: 400; }
  .shared { flex-direction: column; } .shared aside { flex-grow: 1; }
}
`;
