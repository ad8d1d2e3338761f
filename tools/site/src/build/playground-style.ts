/** The styles of the playground. The front page uses its slider too. */
export const PLAYGROUND_STYLE = `
.scene .machine .caption { font-size: 16px; } .scene .machine .detail { font-size: 14px; }
.transport { display: flex; align-items: center; gap: .4rem; padding: .5rem .7rem; border-top: 1px solid var(--line);
  background: var(--page); font-size: 13px; white-space: nowrap; }
.round { flex: none; display: grid; place-items: center;
  width: 2.1rem; height: 2.1rem; padding: 0; border-radius: 50%; }
.round svg { width: 1rem; fill: currentColor; stroke: currentColor; stroke-width: 1.5; stroke-linejoin: round; }
.to-play, .to-pause { background: var(--link); border-color: var(--link); color: var(--page); }
.to-forward { display: flex; gap: .2rem; width: auto; padding: 0 .7rem 0 .45rem; border-radius: 1.05rem; }
.transport select { height: 2.1rem; border-radius: .5rem; }
.scrubber { position: relative; flex: 1; height: 2rem; }
.scrubber * { position: absolute; border-radius: 2px; }
.scrubber span { inset: calc(50% - 2px) 8px; background: var(--line); }
.scrubber b { height: 100%; background: var(--link); }
.scrubber i { top: -4px; width: 3px; height: 12px; background: var(--tone); }
.scrubber input { width: 100%; height: 100%; margin: 0; appearance: none; background: none; cursor: pointer; }
${['-webkit-slider-thumb', '-moz-range-thumb']
  .map(
    (thumb) => `.scrubber ::${thumb} { appearance: none; box-sizing: border-box; width: 16px; height: 16px;
  border: 3px solid var(--link); border-radius: 50%; background: var(--page); }`,
  )
  .join('\n')}

.playground { display: grid; overflow: auto;
  grid-template: "list game" min-content "glossary game" minmax(12rem, 1fr) / 15.5rem minmax(0, 1fr); }
.game { grid-area: game; display: grid; grid-template: min-content minmax(26rem, 1fr) / minmax(0, 1fr); }
.playground h2 { display: flex; justify-content: space-between; margin: 0 0 .3rem; font-size: 13px;
  color: var(--soft); }
.challenges, .glossary { margin: 0; background: var(--panel); border-right: 1px solid var(--line); }
.challenges { grid-area: list; flex-direction: column; gap: .1rem; padding: .8rem .6rem; font-size: 14px; }
.challenges select { margin-bottom: .5rem; padding: .4rem; border-radius: .5rem; font-weight: 600; }
.challenges h2 { margin: .8rem .5rem .3rem; }
.challenges a { display: flex; align-items: center; gap: .6rem; padding: .4rem .5rem; border-radius: .5rem;
  color: inherit; text-decoration: none; }
.challenges a:is(:hover, [aria-current=true]) { background: color-mix(in srgb, var(--link) 14%, transparent); }
.badge { flex: none; display: grid; place-items: center; width: 1.6rem; height: 1.6rem; border-radius: 50%;
  border: 1.5px solid var(--down); background: var(--page); font-size: 12px; font-weight: 700; }
.badge.ticked { background: var(--good); border: 0; color: var(--page); }
.glossary { grid-area: glossary; overflow: auto; padding: .8rem 1.1rem; font-size: 13px; color: var(--soft); }
.glossary p { margin: .5rem 0; }
.brief { display: flex; flex-wrap: wrap; align-items: center; justify-content: space-between;
  gap: .25rem 1rem; padding: .9rem 1.2rem 0; }
.brief h1 { font-size: 1.4rem; font-weight: 700; letter-spacing: -.02em; }
.brief > :is(p, details) { width: 100%; margin: 0; } .brief > :is(.soft, details) { font-size: 14px; }
.brief summary { float: left; margin-right: .7rem; color: var(--link); }
.switch { gap: 0; margin: 0; padding: 3px; border-radius: .6rem; background: var(--panel); font-size: 14px;
  border: 1px solid var(--line); }
.switch a { padding: .25rem .7rem; border-radius: .4rem; color: var(--soft); text-decoration: none; }
.switch [aria-current=true] { background: var(--link); color: var(--page); }
.board { display: grid; grid-template: minmax(0, 1fr) / minmax(0, 1fr) 24.5rem; gap: 1rem;
  min-height: 26rem; padding: .8rem 1.2rem 1rem; }
.board[aria-busy=true] .logs button { cursor: progress; }
.stage, .logs, .events, .ruling, .vacant { border: 1px solid var(--line); border-radius: .8rem; }
.vacant { grid-column: 1 / -1; display: grid; place-content: center; justify-items: center; padding: 2rem; }
.stage { display: flex; flex-direction: column; overflow: hidden; container: stage / inline-size; }
.stage > header { display: flex; flex-wrap: wrap; align-items: center; gap: .4rem; padding: .5rem .7rem;
  font-size: 13px; }
.stage > header > span { flex: 1; color: var(--soft); }
.stage .cluster { flex: 1; background: radial-gradient(var(--line) 1px, transparent 0) center / 22px 22px; }
:is(.stage > header, .logs, .ruling) button { padding: .2rem .5rem; border-radius: .4rem; white-space: nowrap; }
.board button:is(:disabled, [aria-disabled=true]) { opacity: .55; border-color: var(--line); cursor: default; }
.symbols { display: flex; flex-wrap: wrap; justify-content: center; gap: 0 .9rem; margin: 0; padding: .4rem;
  font-size: 12px; color: var(--soft); }
.symbols li { display: flex; align-items: center; gap: .3rem; } .symbols svg { width: 1rem; }
.symbols i { width: .85rem; height: .85rem; border: 2.5px solid var(--link); border-left-color: var(--line);
  border-radius: 50%; }
.readout { display: flex; flex-direction: column; overflow: auto; font-size: 13px; }
.ruling { --tone: var(--link); margin: .7rem 0 0; padding: .7rem .8rem; border-color: var(--tone);
  background: color-mix(in srgb, var(--tone) 9%, var(--page)); }
.ruling.solved { --tone: var(--good); } .ruling.failed { --tone: var(--bad); } .ruling h3 { color: var(--tone); }
.ruling details { margin-bottom: .7rem; } .ruling pre { margin: .3rem 0; }
.logs { order: -1; } .board .logs h3 { flex-basis: 3rem; } .readout > .unseen + .events { margin-top: 0; }
/* Buttons mustn't move when a row above them changes. */
.board .logs p:has(button + button) + ol:not(.slots, .unseen) { display: flex; flex-wrap: nowrap; overflow: hidden; }
.events { flex: 1 1 0; min-height: 5rem; overflow: auto; margin-top: .7rem; padding: .6rem .7rem; }
.events ol { list-style: none; margin: 0; padding: 0; } .events li:not(.tone-plain) { color: var(--tone); }
.events button { display: flex; gap: .6rem; width: 100%; padding: .15rem 0; border: 0; background: none;
  text-align: left; }
.events button:hover { background: var(--panel); } .events .time { flex: none; }
.save-test { width: 54rem; max-width: calc(100% - 1rem); padding: .3rem 1.1rem .8rem; border: 1px solid var(--line);
  border-radius: .8rem; background: var(--page); color: inherit; font-size: 14px; }
.save-test::backdrop { background: #0008; } .save-test h2 { font-size: 1.1rem; color: inherit; margin: .7rem 0; }
.save-test input { margin-left: .4rem;
  width: min(24rem, 80%); padding: .25rem .4rem; border: 1px solid var(--line); border-radius: .4rem;
  background: none; }
.save-test pre { max-height: 52vh; overflow: auto; padding: .6rem .8rem; border-radius: .5rem;
  background: var(--panel); }
.save-test .ways { display: flex; flex-wrap: wrap; gap: .5rem; margin-top: .7rem; }
.stage .save-test button { padding: .35rem .8rem; }

@media (max-width: 1100px) {
  .playground, .game { display: block; } .challenges, .glossary { border: 0; } .challenges h2 { display: none; }
  .challenges select { margin: 0 .4rem 0 0; }
  .challenges { flex-flow: row wrap; align-items: center; padding: .3rem .6rem; white-space: nowrap; }
}
@media (max-width: 800px) {
  /* Several rows of names would push the picture off the screen. */
  .challenges { flex-wrap: nowrap; overflow-x: auto; scroll-padding-inline: 2.5rem; }
  .challenges > * { flex: none; min-height: 44px; } .challenges a { gap: .35rem; padding: 0 .45rem; }
  .challenges select { width: 6.5rem; }
  .brief { padding: .6rem .7rem 0; font-size: 14px; } .brief h1 { font-size: 1.15rem; }
  .board { display: block; padding: .6rem .7rem; } .stage .cluster { flex: none; max-height: 48vh; }
  .stage > header > span { flex-basis: 100%; }
  .readout { overflow: visible; } .logs { order: 0; margin-top: .7rem; } .events { flex: none; height: 12rem; }
  .switch a { padding: .25rem .45rem; font-size: 13px; white-space: nowrap; }
  .logs button { padding: .35rem .4rem; } .transport .time { display: none; }
}
@container stage (max-width: 31rem) {
  .transport { flex-wrap: wrap; row-gap: 0; padding-top: .1rem; } .transport .to-back { margin-left: auto; }
  .transport .scrubber { order: -1; flex-basis: 100%; }
}
`;
