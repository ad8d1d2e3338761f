import { violations } from '@lockstep/test-harness/suite';
import { HASHED_WORDS } from './hashed-words.ts';

const ENGLISH = {
  'leader election/none': 'None of {servers, } came to lead within {limit} s',
  'only the owner serves/others': 'Shard {shards, } was served, which nobody could: {why}',
  'answers need a majority/cut off':
    '{leader} has answered, though it could reach no other server of the controller',
  'all in reach': '{what}, with all that it takes in reach',
  unanswered: '{why}. One of them is {operation} on {shards, }',
  shard: 'shard {shard}',
  told: 'is told that {what}',
  // Answers that the contract rules out.
  'no number': "{operation}() gave {given} instead of a configuration's number, an integer from 1",
  'no configuration': 'query() gave something else than a number, the groups of {shards} shards, and groups',
  'no servers': 'query() gave a group {group} whose servers are no list of names',
  // Configurations.
  'configurations/too many':
    'There is a configuration {number}, though only {changes} changes were asked for',
  'configurations/known before':
    'A {operation} made configuration {number}, though {before} was there before it was asked for',
  'configurations/made twice': 'Two operations say that they made configuration {number}',
  'configurations/later than asked': 'query({asked}) gave configuration {number}',
  'configurations/not the latest':
    'query({asked}) gave configuration {number} as the latest, though {before} was known before it',
  'configurations/two contents':
    'Configuration {number} was {one} for one who asked, and {other} for another',
  'configurations/not empty': 'Configuration 0 is {content} instead of empty',
  'configurations/wrong': 'Configuration {number}, made by a {operation} of {before}, {complaint}: {after}',
  'configurations/made by none': 'Configuration {number} is the work of no operation: {after} after {before}',
  'past group': 'has a group {group}, which is none any more',
  'lacking group': 'lacks group {group}',
  'other servers': 'has the servers {given } for group {group}, which joined with {joined }',
  'moved elsewhere': 'assigns shard {shard} to group {group} instead of {expected}',
  'foreign group': 'assigns shard {shard} to group {group}, which is not there',
  unbalanced: 'has a group with {most} shards and one with {fewest}',
  'needless moves': 'moves {moved} shards, though {fewest} would do',
  configuration: 'configuration {number}',
  'configuration with its shards': 'configuration {number}: {shards }',
  // Transactions.
  'atomicity/sum': 'All accounts, read at once by {client} {span}, hold {sum} together, not {total}: {why}',
  'half seen':
    '{key} at {value} is seen, but not {missing} at {unseen}, though {client} wrote both in one transaction {span}',
  'changed since they were opened': 'since the accounts were opened, they went {changes, }',
  'changed since': 'since {client} {span} found the right sum, they went {changes, }',
  change: '{account} from {before} to {now}',
  nothing: 'nothing',
} as const;

/** All that this lab says of a run. */
export const SHARDKV = violations('shardkv', ENGLISH, HASHED_WORDS);

export const { broken, say } = SHARDKV;
