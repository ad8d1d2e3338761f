import { FRONT_STYLE } from './front-style.ts';
import { PLAYGROUND_STYLE } from './playground-style.ts';

/** The site's style sheet. It builds on the viewer's, which defines the colours for light and dark mode. */
export const SITE_STYLE = `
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
.top { border-bottom: 1px solid var(--line); gap: .3rem .9rem; } .top a { text-decoration: none; color: var(--soft); }
.top a:hover { color: var(--link); } a.primary:hover { filter: brightness(1.1); }
.skip-slot { display: contents; }
.brand svg { width: 1.25rem; margin-right: .4rem; vertical-align: -.25rem; fill: var(--link); }
.top .brand { font-weight: 700; font-size: 1.05rem; color: var(--ink); }
.top [aria-current] { color: var(--ink); font-weight: 600; }
.notice, .hint { margin: .4rem .75rem; padding: .4rem .7rem; background: var(--panel);
  border-left: 4px solid var(--bad);
  font-size: 14px; }
.hint { border-left-color: var(--link); }
.top .unsaved { flex: 1 0 100%; margin: 0; box-sizing: border-box; background: var(--bad-tint); }
.offline { font-size: 12.5px; } .offline:empty { display: none; }

.home { overflow: auto; padding: 1.5rem max(1rem, 50% - 31rem) 3rem; }
.home h1 { font-size: 1.8rem; line-height: 1.2; } .home h2 { font-size: 1.2rem; margin-top: 1.8rem; }
.licenses details { padding: .4rem 0; border-bottom: 1px solid var(--line); }
.licenses pre { margin: .6rem 0; white-space: pre-wrap; overflow-wrap: anywhere; font-size: 13px; }
${PLAYGROUND_STYLE}${FRONT_STYLE}
.reading { line-height: 1.55; }
.reading h1 { font-size: 1.6rem; } .reading h2 { font-size: 1.2rem; margin-top: 1.6rem; }
.reading p, .reading details { margin: .7rem 0; } .reading img { max-width: 100%; }
.reading pre { background: var(--panel); padding: .6rem .8rem; border-radius: .3rem; font-size: 13px;
  line-height: 1.3; }
.reading .table { overflow-x: auto; } .reading table { border-collapse: collapse; font-size: 14px; margin: .5rem 0; }
.reading td, .reading th { border-bottom: 1px solid var(--line); padding: .25rem .6rem .25rem 0; text-align: left;
  vertical-align: top; }
.reading .play { padding: 0 .6em; border-radius: 1em; border-color: var(--link); background: none; color: var(--link);
  font-size: .92em; white-space: nowrap; }
.reading .play::before { content: ""; display: inline-block; margin-right: .4em; border: .33em solid transparent;
  border-left: .55em solid; border-right: 0; }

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

@media (min-width: 1001px) {
  #top-menu { display: contents; color: inherit; } .opens-top-menu { display: none; }
}
@media (max-width: 1000px) {
  .top .brand { margin-right: auto; }
  #top-menu { inset: 2.6rem .5rem auto auto; width: 15rem; max-height: calc(100dvh - 3rem); padding: .3rem;
    color: inherit; background: var(--page); border: 1px solid var(--line); border-radius: .5rem;
    box-shadow: 0 .3rem 1rem #0004; font-size: 15px; }
  #top-menu :is(a, button, .offline:not(:empty)) { display: block; box-sizing: border-box; width: 100%;
    padding: .6rem .8rem; border: 0; background: none; text-align: left; }
  #top-menu :is(a, button) { color: var(--ink); } #top-menu :is(a, button):hover { background: var(--panel); }
  #top-menu .last { display: block; margin: .3rem 0; border-top: 1px solid var(--line); }
}
@media (max-width: 900px) {
  .shared { flex-direction: column; } .shared aside { flex-grow: 1; }
}
`;
