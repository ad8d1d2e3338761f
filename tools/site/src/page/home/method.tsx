import { say } from '@lockstep/viewer/page/words';
import type { VNode } from 'preact';

/** Shows how a lab works, with the bug from the top of the page as the example. */
export function Method(): VNode {
  return (
    <section>
      <h2>{say('How a lab works')}</h2>
      <ol class="tiles method">
        <li>
          <pre>
            <b>async</b>
            {' requestVote(args) {\n  '}
            <b>this</b>
            {'.votedFor = args.candidateId;\n  …'}
          </pre>
          <h3>1. {say('Write one step')}</h3>
          <p>{say('Each step has a goal and hints. The editor knows the types and saves your work.')}</p>
        </li>
        <li>
          <pre>
            <span class="good">✓</span>
            {' raft/A/initial-election\n'}
            <span class="good">✓</span>
            {' raft/C/persist-3\n'}
            <span class="bad">✗ raft/C/persist-vote</span>
          </pre>
          <h3>2. {say('Run its tests')}</h3>
          <p>{say('Your code runs in a simulator, so minutes of crashes and partitions pass in seconds.')}</p>
        </li>
        <li>
          <pre>
            {`${say('{1} votes for {2} in term {3}.', 'n3', 'n2', 1)}\n${say('{1} crashes.', 'n3')}\n`}
            <span class="bad">{say('{1} votes for {2} in term {3}.', 'n3', 'n1', 1)}</span>
          </pre>
          <h3>3. {say('See why it failed')}</h3>
          <p>{say('Every failure replays exactly. A timeline shows the events that led to it.')}</p>
        </li>
      </ol>
    </section>
  );
}
