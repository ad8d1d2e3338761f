/** The styles of a lab's picture, on a run's page and in the playground. */
export const SYSTEM_STYLE = `
.tone-active { --tone: var(--link); } .tone-warn { --tone: var(--some); } .tone-good { --tone: var(--good); }
.tone-plain { --tone: var(--soft); } .tone-bad { --tone: var(--bad); }
.cluster { display: block; width: 100%; min-height: 0; -webkit-user-select: none; user-select: none; font-size: 12px; }
.cluster [role=button] { cursor: pointer; outline: none; -webkit-tap-highlight-color: transparent; }
.cluster .target { fill: transparent; stroke: transparent; } .wire .line, .timer, .arrow { pointer-events: none; }
.cluster text { text-anchor: middle; fill: var(--ink); }
.wire { color: var(--down); } .wire .line { stroke: currentColor; stroke-width: 1.5; }
.cluster .wire > .target { stroke: none; } .scissors { opacity: 0; pointer-events: none; }
.wire:is(.cut, :hover, :focus) .scissors { opacity: 1; pointer-events: auto; }
.wire.cut { color: var(--bad); } .cut .line { stroke-dasharray: 3 6; }
.scissors { fill: var(--page); stroke: currentColor; } .scissors path { fill: none; stroke: var(--soft); }
.cut .scissors { fill: var(--bad); } .cut .scissors path { stroke: var(--page); }
.wire[role]:is(:hover, :focus) :is(.line, .knob) { stroke: var(--bad); stroke-width: 3; }
.machine .track { fill: var(--page); stroke: color-mix(in srgb, var(--tone) 18%, var(--page)); stroke-width: 5; }
.machine .thin { stroke: color-mix(in srgb, var(--tone) 60%, var(--page)); stroke-width: 2.5; }
.timer { fill: none; stroke: var(--tone); stroke-width: 5; }
.machine .disc { fill: color-mix(in srgb, var(--tone) 14%, var(--page)); }
.machine .blame { fill: color-mix(in srgb, var(--bad) 22%, var(--page)); stroke: var(--bad); stroke-width: 2; }
.ballot { fill: none; stroke: var(--tone); } .ballot.cast { fill: var(--tone); }
.machine .id { font-weight: 700; } .machine .caption { fill: var(--tone); font-size: 13px; font-weight: 600; }
.is-solid .disc { fill: var(--tone); } .is-solid :is(.id, .detail) { fill: var(--page); }
.machine:is(.is-down, .is-paused, .is-cut-off) .track { stroke: var(--soft); stroke-width: 1.5; stroke-dasharray: 4 5; }
.machine.is-cut-off .track { stroke: var(--bad); } .machine.is-down text { fill: var(--soft); }
.machine.is-down .disc { fill: var(--page); }
.machine:has(.target:hover, :focus-visible) .disc { stroke: var(--ink); stroke-width: 2; }
.box rect { fill: var(--panel); stroke: color-mix(in srgb, var(--tone) 35%, var(--page)); }
.box.is-round rect { fill: none; stroke: color-mix(in srgb, var(--link) 12%, var(--page)); stroke-width: 12; }
.cluster .box text { text-anchor: start; fill: var(--tone); }
.arrow { fill: none; opacity: .7; stroke: var(--tone); stroke-width: 2; stroke-linecap: round; stroke-linejoin: round; }
.look-tinted { --back: color-mix(in srgb, var(--tone) 16%, var(--page)); --edge: var(--tone); --text: var(--ink); }
.look-solid { --back: var(--tone); --edge: var(--tone); --text: var(--page); }
.look-dashed { --back: var(--page); --edge: var(--tone); --text: var(--ink); }
.look-empty { --back: color-mix(in srgb, var(--down) 22%, var(--page)); --edge: transparent; --text: var(--soft); }
.look-bare { --back: transparent; --edge: transparent; --text: var(--tone); }
.token rect { fill: var(--back); stroke: var(--edge); } .token.look-dashed rect { stroke-dasharray: 3 2.5; }
.cluster .token text { fill: var(--text); } .token tspan { font-size: 9px; }
.token .lock { fill: var(--some); fill-rule: evenodd; stroke: var(--page); stroke-width: 2; paint-order: stroke; }
.packet .shape { fill: var(--tone); stroke: var(--tone); stroke-width: 2; stroke-linejoin: round; }
.packet.reply .shape { fill: var(--page); } .packet .cross { stroke: var(--bad); stroke-width: 2.5; }
.packet.minor:not(:has(.pill)) .shape { scale: .55; } .packet text { font-size: 11px; }
.packet .pill { fill: color-mix(in srgb, var(--tone) 16%, var(--page)); stroke: var(--tone); }
.packet:has(.cross) { pointer-events: none; }
.packet.reply .pill { fill: var(--page); } .packet:has(.cross) text { text-decoration: line-through; }
.packet[role]:is(.picked, :hover, :focus-visible) .target { stroke: var(--ink); stroke-width: 1.5; }
@media (prefers-reduced-motion: no-preference) { .token { transition: transform .45s ease-in-out; } }

.logs { position: relative; font-size: 13px; }
.unseen, .logs.unseen { position: absolute; max-width: 1px; max-height: 1px;
  overflow: hidden; clip-path: inset(50%); }
.logs > div { display: flex; flex-wrap: wrap; align-items: center; gap: .3rem; padding: .45rem .7rem; }
.logs > div + div { border-top: 1px solid var(--line); }
.logs h3 { flex: 1 1 4rem; margin: 0; overflow: hidden; white-space: nowrap; text-overflow: ellipsis; }
.logs h3 span { font-size: 13px; font-weight: 400; color: var(--tone); }
.logs p { display: flex; flex-wrap: wrap; gap: .25rem; margin: 0; }
.logs ol { display: flex; flex-wrap: wrap; gap: 3px; width: 100%; min-height: 1.45rem; margin: 0; padding: 0; }
.logs ol:empty:not(.slots) { display: none; }
.logs .slots { font-size: 12px; line-height: 1.3rem;
  display: grid; grid-template-columns: repeat(var(--columns), minmax(0, 1fr)); }
.logs li { display: block; height: 1.45rem; overflow: hidden; border: 1px solid var(--edge); border-radius: .3rem;
  background: var(--back); color: var(--text); text-align: center; white-space: nowrap; }
.logs ol:not(.slots) li { padding: 0 .4rem; } .logs .look-dashed { border-style: dashed; }
.logs .slots span { display: inline-block; max-width: calc(100% - var(--digits, 0) * .85ch); overflow-x: clip; }
.logs .look-empty { opacity: .6; }
.logs sub { font-weight: 400; line-height: 0; } .logs .is-down ol { opacity: .5; }

.system { min-width: 0; container-type: inline-size; } .system h2 { margin-top: .5rem; }
.system > div { position: relative; display: grid; grid-template: 19rem / minmax(0, 5fr) minmax(0, 4fr);
  overflow: hidden; border: 1px solid var(--line); border-radius: .6rem; }
.system > div:has(> .unseen) { grid-template-columns: minmax(0, 1fr); }
.system .cluster { height: 100%; padding: .3rem; }
.system .logs { overflow: auto; border-left: 1px solid var(--line); font-size: 12px; }
.system .logs > div { gap: .1rem; padding: .25rem .45rem .35rem; }
.system .logs :is(h3, h3 span) { font-size: 12px; } .system .logs .slots { gap: 2px; font-size: 10px; }
.system .logs li { height: 1.3rem; font-weight: 400; line-height: 1.15rem; }
@media (min-width: 1200px) {
  .system:only-child > div { grid-template: min(27rem, 55vh) auto / minmax(0, 1fr); }
  .system:only-child .logs { max-height: calc(45vh - 4rem); border-left: 0; border-top: 1px solid var(--line); }
}
@container (max-width: 540px) {
  .system > div { grid-template: 21rem auto / minmax(0, 1fr); }
  .system .logs { max-height: 17rem; border-left: 0; border-top: 1px solid var(--line); }
}
`;
