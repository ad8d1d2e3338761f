const LAYOUT = `
:root { --keyword: #8a2ba8; --string: #14733b; --number: #a05a00; --type: #0b6e7a; --selected: #cfe0fa; }
@media (prefers-color-scheme: dark) {
  :root { --keyword: #d9a0f0; --string: #9bd6a5; --number: #f0b45a; --type: #74d0dc; --selected: #2c4166; }
}
.workbench { display: grid; overflow: hidden;
  grid-template: "sides split code" auto "side split code" minmax(0, 1fr) / var(--side) 1px minmax(0, 1fr); }
.sides { grid-area: sides; min-width: 0; }
.handout, .timeline, .contents { grid-area: side; min-height: 0; min-width: 0; }
.timeline, .contents { overflow: auto; }
.workbench:not(.side-page) .handout, .workbench:not(.side-run) .timeline { visibility: hidden; }
.code { grid-area: code; display: flex; flex-direction: column; min-height: 0; background: var(--page); }
.editor { flex: 1 1 0; min-height: 4rem; }
.splitter { position: relative; z-index: 2; flex: none; background: var(--line); touch-action: none; outline: none; }
.splitter::after { content: ""; position: absolute; transition: background .15s .1s; }
.splitter:is(:hover, :focus-visible)::after { background: color-mix(in srgb, var(--link) 55%, transparent); }
.along-x { grid-area: split; cursor: col-resize; } .along-x::after { inset: 0 -4px 0 -2px; }
.along-y { height: 1px; cursor: row-resize; } .along-y::after { inset: -3px 0; }
.skip { position: fixed; z-index: 9; top: .3rem; left: .5rem; padding: .4rem .8rem; }
.skip:not(:focus) { clip-path: inset(50%); }

.workbench .button { display: inline-flex; align-items: center; justify-content: center; gap: .25rem; min-width: 0;
  height: 2.35rem; padding: 0 .95rem; border: 1px solid var(--line); border-radius: .5rem; background: var(--page);
  color: var(--ink); font-size: 14px; font-weight: 600; text-decoration: none; white-space: nowrap; }
.workbench .button span { overflow: hidden; text-overflow: ellipsis; }
.workbench .button:hover { border-color: var(--soft); }
.workbench .button .icon:last-child { margin-right: -.35rem; }
.workbench .button.square { flex: none; width: 2.35rem; padding: 0; } .workbench .square .icon:last-child { margin: 0; }
.workbench .filled { background: var(--link); border-color: var(--link); color: var(--page); }
.workbench .filled:hover { filter: brightness(1.1); } .workbench .button:disabled { opacity: .65; }
.workbench .icon { flex: none; width: 1.15em; height: 1.15em; fill: none; stroke: currentColor; stroke-width: 2;
  stroke-linecap: round; stroke-linejoin: round; }
.mark { display: inline-grid; place-items: center; flex: none; width: 1.25em; height: 1.25em; border-radius: 50%;
  border: 1.5px solid var(--down); color: var(--page); }
.workbench .mark .icon { width: 80%; height: 80%; stroke-width: 2.6; }
.mark.is-pass { background: var(--good); border: 0; } .mark.is-fail { background: var(--bad); border: 0; }
.mark.is-void, .mark.is-held { background: var(--some); border: 0; }
.mark.is-text { border: 0; background: var(--down); scale: .35; }
.mark.is-running { border-top-color: var(--link); animation: lab-spin .8s steps(8) infinite; }

.lab-tabs { display: flex; align-items: center; min-width: 0; height: 2.5rem; padding: 0 .5rem; font-size: 14px; }
.lab-tabs > button { display: inline-flex; align-items: center; gap: .4rem; flex: none; height: 100%; padding: 0 .7rem;
  border: 0; border-radius: 0; background: none; color: var(--soft); outline-offset: -3px; }
.lab-tabs > button:disabled { opacity: .55; } .lab-tabs > button:hover:enabled { color: var(--ink); }
.lab-tabs > [aria-pressed=true] { color: var(--ink); box-shadow: inset 0 -2px var(--link); }
.lab-tabs > .to-code { display: none; }
.sides .lab-tabs { box-shadow: inset 0 -1px var(--line); }
.score { margin: 0 .7rem 0 auto; color: var(--soft); font-size: 13px; white-space: nowrap; }
.score small { display: block; line-height: 1; text-align: right; }
.score b { display: inline-block; color: var(--ink); font-size: 15px; animation: lab-pop .5s; }
.segments { display: flex; gap: 3px; padding: .35rem 1.75rem 0; }
.segments a { flex: 1; height: 1.05rem; padding: .35rem 0; }
.segments a::before { content: ""; display: block; height: 100%; border-radius: 3px; background: var(--line);
  transition: background .25s; }
.segments .apart { margin-left: 6px; } .segments .current::before { background: var(--link); }
.segments .is-fail::before { background: var(--bad); }
.segments .is-void::before, .segments .is-held::before { background: var(--some); }
.segments .is-pass::before { background: var(--good); } .segments a:hover::before { scale: 1 1.6; }
.side-run .segments { display: none; }
.timeline .run-pane > .bar { order: 1; border-top: 1px solid var(--line); font-size: 12px; }
`;

const HANDOUT = `
.handout { display: flex; flex-direction: column; }
.sheet { flex: 1; overflow: auto; padding: .9rem max(1.75rem, 50% - 22rem) 2rem; outline: none; line-height: 1.62;
  scroll-padding-top: 1rem; position: relative; }
.sheet .eyebrow { display: flex; justify-content: space-between; gap: 1rem; margin: 0 0 .3rem; color: var(--soft);
  font-size: 13px; font-weight: 600; letter-spacing: 0; text-transform: none; }
.sheet .eyebrow span { flex: none; font-weight: 400; }
.sheet h1, .contents h1 { margin: 0 0 .9rem; font-size: 1.55rem; font-weight: 700; line-height: 1.25;
  letter-spacing: -.01em; }
.sheet h1 .number { margin-right: .5rem; color: var(--link); }
.sheet .reading { line-height: inherit; } .sheet .reading p { margin: .8rem 0; }
.sheet .reading :is(h2, h3) { margin: 1.6rem 0 .4rem; font-size: 1.08rem; }
.sheet .reading :is(ul, ol) { padding-left: 1.3rem; } .sheet .reading li { margin: .55rem 0; }
.sheet .reading :is(td, th) { padding: .4rem .8rem .4rem 0; line-height: 1.45; }
.sheet .reading thead:not(:has(th:not(:empty))) { display: none; }
.sheet :is(p, li, td) code, .sheet kbd { padding: .08em .3em; border-radius: .3em; background: #8882;
  font-size: .87em; }
.preface { color: var(--soft); }
.given { margin: .9rem 0; padding: .1rem .9rem; background: var(--panel); border-left: 4px solid var(--link); }
.learned { padding: .1rem .9rem; background: var(--good-tint); border-left: 4px solid var(--good); }
.sample { margin: .9rem 0; border: 1px solid var(--line); border-radius: .55rem; overflow: hidden; }
.sample figcaption { display: flex; flex-wrap: wrap; align-items: center; gap: .1rem; padding: .2rem .3rem .2rem .8rem;
  border-bottom: 1px solid var(--line); color: var(--soft); font-size: 13px; }
.sample figcaption span { flex: 1; }
.sample button { padding: .15rem .5rem; border: 0; background: none; }
.sample button:hover:enabled { background: #8882; }
.sample [data-do=paste] { color: var(--link); font-weight: 600; }
.sample[data-state=pasted] [data-do=paste] { color: var(--good); }
.sample[data-state=pasted] [data-do=paste]::before { content: "✓ "; }
.sample[data-state=gone] :is([data-do=paste], [data-do=find]) { display: none; }
.sheet .sample pre { margin: 0; border-radius: 0; padding: .7rem .8rem; line-height: 1.5; outline-offset: -2px; }
.sample[data-state] pre { white-space: pre-wrap; overflow-wrap: anywhere; text-indent: 3em hanging each-line; }
.sheet details { margin: .5rem 0; padding: 0 .9rem; border: 1px solid var(--line); border-radius: .55rem; }
.sheet summary { display: flex; gap: .6rem; margin: 0 -.9rem; padding: .45rem .9rem; color: var(--ink);
  font-size: 14px; }
.sheet summary::-webkit-details-marker { display: none; }
.sheet summary::before { content: ""; flex: none; width: .42em; height: .42em; margin-top: .6em;
  border: solid var(--link);
  border-width: 2px 2px 0 0; rotate: 45deg; transition: rotate .15s; }
.sheet [open] > summary::before { rotate: 135deg; } .sheet [open] > summary { font-weight: 600; }
.text details { border-color: transparent; background: var(--link-tint); }
.sheet .text details p { margin: .1rem 0 0; padding-bottom: .75rem; font-size: 14.5px; }
.sheet .text .design { display: flow-root; border-color: var(--line); background: none; }
.sheet .has-passed .design { border-color: var(--good); background: var(--good-tint); scroll-margin-top: 1rem; }
.sheet .text .design p { margin: .7rem 0; padding: 0; font-size: inherit; }
.sheet .text summary { display: list-item; list-style: none; padding-left: 2rem; position: relative; }
.sheet .text summary::before { position: absolute; left: .9rem; }
:is(.goals, .stuck, .finished) h2 { margin: 1.7rem 0 .55rem; font-size: 14px; }
.goals ul, .finished > ul, .mistakes { list-style: none; margin: 0; padding: 0; }
.to-playground { display: flex; flex-wrap: wrap; align-items: center; gap: .4rem .6rem; margin-top: 1rem; }
.goals ul { border: 1px solid var(--line); border-radius: .55rem; }
.goals li { display: grid; grid-template-columns: auto 1fr auto; gap: .15rem .65rem; padding: .65rem .9rem;
  font-size: 14px; line-height: 1.45; }
.goals li + li { border-top: 1px solid var(--line); } .goals b { font-weight: 600; }
.goals .mark { margin-top: .1em; } .goals li p { grid-column: 2 / 4; margin: 0; font-size: 13.5px; }
.stuck > p:has(.button) { gap: .5rem; margin-top: .9rem; }
.stuck > p { display: flex; flex-wrap: wrap; gap: .2rem 1.2rem; margin-top: .6rem; font-size: 14px; }
.mistakes li { padding: .6rem 0; border-top: 1px solid var(--line); font-size: 14px; line-height: 1.45; }
.mistakes b { font-weight: 600; } .sheet .mistakes li > code { padding: 0; background: none; }
.sheet .files { display: flex; flex-wrap: wrap; gap: .4rem; } .sheet .files button { padding: .2rem .6rem; }
.sheet .files button code { padding: 0; background: none; }
.sheet .warning { padding: .6rem 1rem 1rem; border-left: 4px solid var(--some); background: var(--panel); }
.changes + .warning { margin-top: 1.2rem; } .sheet .warning .button { margin-top: .6rem; }
.handout footer { display: flex; align-items: center; gap: .5rem; padding: .6rem 1rem;
  border-top: 1px solid var(--line); transition: background .4s; }
.handout footer .last { margin-left: auto; }
.handout footer p { flex: 1; display: flex; align-items: center; gap: .55rem; min-width: 0; margin: 0 0 0 .3rem;
  font-size: 14px; line-height: 1.2; }
.handout footer :is(.test-step, .next) { flex: none; }
.handout .is-done { background: var(--good-tint); } .is-done p { color: var(--good); }
.is-done small { display: block; font-size: 12.5px; } .is-done .burst { font-size: 1.35rem; --reach: 4.5rem; }
.workbench :is(.is-done, .finished) .filled { background: var(--good); border-color: var(--good); }

.contents { padding: 1rem max(1.1rem, 50% - 22rem) 2rem; }
.contents > :is(h1, p) { margin: 0 .65rem .2rem; }
.contents > p { margin-bottom: 1rem; font-size: 14px; }
.contents h2 { display: flex; justify-content: space-between; gap: 1rem; margin: 1.1rem .65rem .25rem;
  font-size: 13px; }
.contents h2 > * { flex: none; font-weight: 400; } .contents h2 span { color: var(--soft); }
.contents > a { display: flex; align-items: center; gap: .6rem; padding: .33rem .65rem; border-radius: .45rem;
  color: inherit; font-size: 14px; text-decoration: none; outline-offset: -2px; }
.contents > a:hover { background: var(--panel); } .contents > [aria-current] { background: var(--link-tint); }
.contents .name { flex: 1; } .contents .number { min-width: 1.4em; color: var(--soft); }
.contents > a .soft { flex: none; font-size: 13px; }
`;

const REWARDS = `
.burst { position: relative; display: inline-grid; }
:is(.is-new, .medal) .mark { animation: lab-pop .55s cubic-bezier(.3, 1.6, .5, 1); }
:is(.is-new, .medal) .mark path { stroke-dasharray: 16; animation: lab-draw .35s .2s backwards; }
.confetti { position: absolute; left: 50%; top: 50%; pointer-events: none; }
.confetti i { position: absolute; width: 5px; height: 9px; border-radius: 2px; opacity: 0;
  background: hsl(var(--hue) 80% 58%); animation: lab-fly 1.5s cubic-bezier(.1, .8, .3, 1) .1s; }
.finished { text-align: center; } .sheet:has(.finished) { overflow-x: hidden; }
.medal { margin: 1.5rem 0 1.7rem; font-size: 3.6rem; --reach: 15rem; }
.medal .mark { box-shadow: 0 0 0 .7rem var(--good-tint); } .medal .confetti i { width: 7px; height: 12px; }
.sheet .finished h1 { margin: 0 0 .6rem; font-size: 1.8rem; }
.finished dl { display: flex; margin: 1.3rem 0; border: 1px solid var(--line); border-radius: .7rem; }
.finished dl div { flex: 1; display: flex; flex-direction: column-reverse; padding: .7rem .2rem; line-height: 1.35; }
.finished dl div + div { border-left: 1px solid var(--line); }
.finished dd { margin: 0; font-size: 1.35rem; font-weight: 700; } .finished dt { color: var(--soft); font-size: 13px; }
.finished dl div:first-child dd { color: var(--good); }
.finished .onward { display: flex; flex-wrap: wrap; justify-content: center; gap: .5rem; }
.finished :is(h2, ul, .reading, .stops) { text-align: left; } .finished .stops { gap: .4rem; }
.finished .learned { margin: 1.2rem 0; } .finished .learned h2 { margin-top: .8rem; }
.finished > ul li { display: flex; gap: .5rem; margin: .25rem 0; font-size: 14px; }
.finished li .icon { margin-top: .22em; color: var(--good); }
@keyframes lab-spin { to { rotate: 1turn; } }
@keyframes lab-pop { from { scale: .3; opacity: 0; } }
@keyframes lab-draw { from { stroke-dashoffset: 16; } }
@keyframes lab-fly {
  from { opacity: 1; transform: rotate(var(--turn)) translateY(0); }
  75% { opacity: 1; }
  to { transform: rotate(var(--turn)) translateY(calc(var(--far) * var(--reach))) rotate(300deg); }
}
@media (prefers-reduced-motion: reduce) {
  .workbench *, .workbench ::before { animation: none !important; transition: none !important; }
}
`;

const CODE = `
.work-menu { display: flex; align-items: center; flex: none; padding-right: .4rem; font-size: 13px;
  box-shadow: inset 0 -1px var(--line); white-space: nowrap; }
.file-tabs { flex: 1; overflow-x: auto; scrollbar-width: thin; }
.work-menu > button, #file-menu button { padding: .3rem .55rem; border: 0; background: none; }
.work-menu > button:hover, #file-menu button:hover { background: #8882; }
.saved { margin: 0 .6rem; color: var(--soft); font-size: 12.5px; }
#file-menu { inset: 5rem .5rem auto auto; padding: .3rem; border: 1px solid var(--line); border-radius: .5rem;
  background: var(--page); color: inherit; font-size: 14px; box-shadow: 0 .4rem 1.5rem #0003; }
#file-menu button { display: block; width: 100%; padding: .4rem .8rem; text-align: left; }
.code .backup { margin: 0; padding: .25rem 1.2rem; border: 0; border-bottom: 1px solid var(--line); color: var(--soft);
  font-size: 12.5px; }
.controls { flex: none; padding: .45rem .9rem; background: var(--panel); border-bottom: 1px solid var(--line); }
.controls .primary { min-width: 6rem; padding: .25rem .8rem; border-radius: .4rem; }
.controls :is(select, input.seed) { padding: .22rem .3rem; border-radius: .4rem; }
.controls > select { flex: 1 1 6rem; min-width: 0; max-width: 17rem; text-overflow: ellipsis; }
.controls label { color: var(--soft); } .controls label select { color: var(--ink); }
.controls .seed { width: 4.5rem; } .controls kbd { font-size: 12px; }
.results { flex: none; height: calc(var(--results) - 2.7rem); overflow: auto; padding: 0 .9rem .5rem; font-size: 14px; }
.results ul { list-style: none; margin: 0; padding: 0; } .results .notice { margin-inline: 0; }
.results .rare p { display: flex; align-items: center; flex-wrap: wrap; gap: 0 .6rem; margin: .2rem 0; }
.results .summary { display: flex; flex-wrap: wrap; align-items: center; gap: 0 .6rem; margin: .45rem 0 .2rem; }
.results .type-errors { margin-block: .2rem; padding-block: .2rem; overflow-wrap: anywhere; }
.results progress { width: 9rem; accent-color: var(--link); }
.results .row { display: flex; align-items: center; gap: .55rem; width: 100%; padding: .25rem 0; border: 0;
  background: none; text-align: left; white-space: nowrap; }
.results .row > :is(.name, .bad, code) { overflow: hidden; text-overflow: ellipsis; }
.results .row:hover .name { text-decoration: underline; }
.results .row code { flex: 1 9 auto; text-align: right; font-size: 12px; }
.results .count { flex: none; color: var(--soft); font-size: 13px; } .stale .mark { opacity: .45; }
.results .details { margin: .1rem 0 .5rem 1.65rem; padding: .3rem .8rem; border-radius: .45rem;
  background: var(--panel); }
.results .failure { background: var(--bad-tint); } .results .failure b { color: var(--bad); }
.results pre { margin: .3rem 0; font-size: 12.5px; }
.results .ways-on { display: flex; flex-wrap: wrap; align-items: center; gap: .3rem .5rem; margin: 0;
  position: sticky; bottom: -.5rem; padding: .35rem 0; background: inherit;
  font-size: 13px; }
/* Beside a timeline the results are short, so these buttons would cover the cause. */
.side-run .results .ways-on { position: static; }
.results .ways-on > * { padding: .15rem .6rem; border: 1px solid var(--line); border-radius: .35rem;
  background: var(--page); color: inherit; text-decoration: none; }
.results .failure .to-timeline { border-color: var(--link); color: var(--link); font-weight: 600; }
.small-print { margin-top: .6rem; color: var(--soft); font-size: 12px; }

.history[open] { display: grid; grid-template: auto minmax(0, 1fr) / 23rem minmax(0, 1fr); width: 70rem; height: 42rem;
  padding: 0; border: 1px solid var(--line); border-radius: .7rem; background: var(--page); color: inherit; }
.history::backdrop { background: #0008; }
.history form { grid-column: 1 / -1; padding: .6rem 1rem; border-bottom: 1px solid var(--line); }
.history form label { white-space: nowrap; } .history form input { vertical-align: -.1em; }
.history ul { margin: 0; padding: .5rem; overflow: auto; list-style: none; border-right: 1px solid var(--line); }
.history li { display: flex; align-items: center; padding-right: .6rem; border-radius: .45rem; font-size: 14px; }
.history .shown { background: var(--link-tint); } .history .version small { display: block; }
.history .version { flex: 1; padding: .4rem .6rem; border: 0; background: none; text-align: left; }
.preview { padding: .5rem 1rem; overflow: auto; font-size: 14px; }
.changes h3 { margin: 1rem 0 0; font-size: 14px; }
.changes pre { margin: .4rem 0; border: 1px solid var(--line); border-radius: .4rem; font-size: 12.5px;
  line-height: 1.5; overflow: hidden; }
.changes [data-change] { display: block; position: relative; padding: 0 .5rem 0 calc(2.5ch + var(--indent));
  text-indent: calc(0px - var(--indent)); white-space: pre-wrap; overflow-wrap: anywhere; }
.changes [data-change]::before { content: attr(data-change); position: absolute; left: .7ch; text-indent: 0; }
.changes [data-change=" "] { color: var(--soft); }
.changes [data-change="+"] { background: var(--good-tint); } .changes [data-change="+"]::before { color: var(--good); }
.changes [data-change="-"] { background: var(--bad-tint); color: var(--bad); }

#site .cm-editor { height: 100%; font-size: 13px; outline: none; }
#site .cm-scroller { font-family: ui-monospace, "SF Mono", Menlo, Consolas, "DejaVu Sans Mono", monospace;
  line-height: 1.5; }
#site :is(.cm-panels, .cm-tooltip, .cm-foldPlaceholder, .cm-button, .cm-textfield) { background: var(--panel);
  color: var(--ink); border-color: var(--line); }
#site .cm-tooltip { border-radius: .35rem; }
#site .cm-gutters { background: var(--page); color: var(--soft); border: 0; }
#site .cm-lineNumbers { padding-left: .4rem; font-size: 12px; line-height: 19.5px; }
#site .cm-cursor { border-color: var(--ink); } #site :is(.cm-activeLine, .cm-activeLineGutter) { background: #8882; }
#site .cm-selectionBackground { background: var(--selected); }
#site .cm-content { overflow-x: clip; }
#site .dashes { display: inline-block; width: 0; text-indent: 0; white-space: pre; }
#site .cm-lineNumbers .has-events { color: var(--link); font-weight: 700; cursor: pointer; }
#site .cm-lineNumbers .has-events:hover { text-decoration: underline; }
#site .cm-line.has-run { background: color-mix(in srgb, var(--link) 11%, transparent); }
#site .cm-line.is-event { background: color-mix(in srgb, var(--link) 24%, transparent); }
.run-legend { margin: 0; padding: .2rem .9rem; background: var(--link-tint); color: var(--soft); font-size: 12px; }
#site .tok-keyword { color: var(--keyword); } #site .tok-comment { color: var(--soft); }
#site :is(.tok-string, .tok-string2) { color: var(--string); }
#site :is(.tok-number, .tok-bool, .tok-atom) { color: var(--number); }
#site :is(.tok-typeName, .tok-className, .tok-namespace) { color: var(--type); }
#site .tok-definition { color: var(--link); }
.explanation { max-width: 32rem; max-height: 18rem; overflow: auto; padding: .3rem .5rem; white-space: pre-wrap; }
.explanation code { display: block; color: var(--link); } .explanation b { color: var(--ink); }
.explanation samp { padding: 0 .2em; border-radius: .2em; background: #8882; }
.explanation.parameters { max-height: 7rem; }
`;

const NARROW = `
@media (min-width: 901px) { .side-page .controls .primary { background: var(--page); color: var(--link); } }
@media (max-width: 1200px) { .saved, .controls kbd { display: none; } }
.side-run :is(.saved, .backup, .controls kbd) { display: none; }
@media (max-width: 900px) {
  .workbench { grid-template: "sides" auto "side" minmax(0, 1fr) / minmax(0, 1fr); }
  .along-x, .to-contents span, .on-code .segments, .results .row code { display: none; }
  .lab-tabs > .to-code { display: inline-flex; } .sides .lab-tabs > button { padding: 0 .55rem; }
  .code { grid-area: side; visibility: hidden; } .on-code .code { visibility: visible; }
  .on-code :is(.handout, .timeline, .contents) { visibility: hidden; }
  .on-code .sides .lab-tabs > :not(.to-code) { box-shadow: none; color: var(--soft); }
  .sheet { padding-inline: 1.1rem; } .segments { gap: 2px; padding-inline: 1.1rem; }
  .contents { padding-inline: .5rem; }
  .handout footer { gap: .4rem; padding-inline: .6rem; } .handout footer .button:not(.square) { padding: 0 .7rem; }
  .handout .is-done .square { display: none; }
  .results { height: calc(var(--results) + 1.5rem); } .results .row .name { flex: 1; }
  .results .details { margin-left: 0; }
  #site .cm-editor { font-size: 12px; } #site .cm-lineNumbers { padding: 0; line-height: 18px; }
  #site .cm-gutter.cm-foldGutter { display: none !important; }
  .history[open] { grid-template: auto minmax(0, 2fr) minmax(0, 3fr) / minmax(0, 1fr); }
  .history ul { border-right: 0; border-bottom: 1px solid var(--line); } .history form .soft { display: none; }
}
`;

/** The style sheet of a lab's page. It builds on the site's. */
export const LAB_STYLE = LAYOUT + HANDOUT + REWARDS + CODE + NARROW;
