import { DEMOS } from '../demos.ts';
import type { Translations } from '../translations.ts';
import consensusAbouts from './abouts/consensus.json';
import dynamoAbouts from './abouts/dynamo.json';
import goShardsAbouts from './abouts/go-shards.json';
import kvAbouts from './abouts/kv.json';
import mapreduceAbouts from './abouts/mapreduce.json';
import primaryBackupAbouts from './abouts/primary-backup.json';
import raftAbouts from './abouts/raft.json';
import reshardAbouts from './abouts/reshard.json';
import shardkvAbouts from './abouts/shardkv.json';
import { BUNDLER_ERRORS } from './bundler.ts';
import classLists from './class-lists.json';
import commands from './commands.json';
import complaints from './complaints.json';
import contracts from './contracts.json';
import counted from './counted.json';
import { DYNAMO } from './dynamo.ts';
import { DYNAMO_EXPLAIN } from './dynamo-explain.ts';
import { DYNAMO_PICTURE } from './dynamo-picture.ts';
import { ERRORS } from './errors.ts';
import { EXPLAIN } from './explain.ts';
import exported from './exports.json';
import faults from './faults.json';
import { FIGURE_2 } from './figure-2.ts';
import { FOLLOW } from './follow.ts';
import { GO } from './go.ts';
import { GO_MAPREDUCE } from './go-mapreduce.ts';
import { GO_RACES } from './go-races.ts';
import { GO_RSM } from './go-rsm.ts';
import { GO_SHARDS } from './go-shards.ts';
import grading from './grading.json';
import help from './help.json';
import { HISTORY } from './history.ts';
import historyFiles from './history-files.json';
import holds from './holds.json';
import { KV } from './kv.ts';
import { KV_EXPLAIN } from './kv-explain.ts';
import { KV_PICTURE } from './kv-picture.ts';
import { KVSRV } from './kvsrv.ts';
import lessons from './lessons.json';
import { MAPREDUCE } from './mapreduce.ts';
import { MAPREDUCE_EXPLAIN } from './mapreduce-explain.ts';
import { MAPREDUCE_PICTURE } from './mapreduce-picture.ts';
import measures from './measures.json';
import { MISTAKES } from './mistakes/index.ts';
import notes from './notes.json';
import page from './page.json';
import { PICTURE } from './picture.ts';
import { PRIMARY_BACKUP } from './primary-backup.ts';
import { PRIMARY_BACKUP_EXPLAIN } from './primary-backup-explain.ts';
import { PRIMARY_BACKUP_PICTURE } from './primary-backup-picture.ts';
import { PROFILE } from './profile.ts';
import properties from './properties.json';
import { RAFT } from './raft.ts';
import { RAFT_EXPLAIN } from './raft-explain.ts';
import { RAFT_PICTURE } from './raft-picture.ts';
import report from './report.json';
import { REFUSALS } from './refused.ts';
import { RESHARD } from './reshard.ts';
import { RESHARD_EXPLAIN } from './reshard-explain.ts';
import { RESHARD_PICTURE } from './reshard-picture.ts';
import { RUNNER } from './runner.ts';
import sentences from './sentences.json';
import { SHARDKV } from './shardkv.ts';
import { SHARDKV_EXPLAIN } from './shardkv-explain.ts';
import { SHARDKV_PICTURE } from './shardkv-picture.ts';
import site from './site.json';
import situations from './situations.json';
import starters from './starters.json';
import { STORE } from './store.ts';
import { STORIES } from './stories.ts';
import texts from './texts.json';
import titles from './titles.json';
import { TRACE } from './trace.ts';
import { VOCABULARIES } from './vocabularies.ts';
import { WORLD } from './world.ts';

/** The sentences about runs, keyed by table name and sentence id. */
const TABLES = {
  bundler: BUNDLER_ERRORS,
  dynamo: DYNAMO,
  errors: ERRORS,
  explain: EXPLAIN,
  'figure-2': FIGURE_2,
  follow: FOLLOW,
  profile: PROFILE,
  go: GO,
  'go-races': GO_RACES,
  'go-shards': GO_SHARDS,
  'go-rsm': GO_RSM,
  kvsrv: KVSRV,
  'go-mapreduce': GO_MAPREDUCE,
  history: HISTORY,
  kv: KV,
  mapreduce: MAPREDUCE,
  'primary-backup': PRIMARY_BACKUP,
  raft: RAFT,
  'raft-explain': RAFT_EXPLAIN,
  refused: REFUSALS,
  reshard: RESHARD,
  'reshard-explain': RESHARD_EXPLAIN,
  runner: RUNNER,
  shardkv: SHARDKV,
  store: STORE,
  'kv-explain': KV_EXPLAIN,
  'shardkv-explain': SHARDKV_EXPLAIN,
  'dynamo-explain': DYNAMO_EXPLAIN,
  'mapreduce-explain': MAPREDUCE_EXPLAIN,
  'primary-backup-explain': PRIMARY_BACKUP_EXPLAIN,
  picture: PICTURE,
  'dynamo-picture': DYNAMO_PICTURE,
  'kv-picture': KV_PICTURE,
  'mapreduce-picture': MAPREDUCE_PICTURE,
  'primary-backup-picture': PRIMARY_BACKUP_PICTURE,
  'raft-picture': RAFT_PICTURE,
  'shardkv-picture': SHARDKV_PICTURE,
  'reshard-picture': RESHARD_PICTURE,
  trace: TRACE,
  world: WORLD,
};

/** Test descriptions, keyed by their English text. A changed one stays in English until it's translated again. */
const ABOUTS = {
  ...consensusAbouts,
  ...dynamoAbouts,
  ...goShardsAbouts,
  ...kvAbouts,
  ...mapreduceAbouts,
  ...primaryBackupAbouts,
  ...raftAbouts,
  ...reshardAbouts,
  ...shardkvAbouts,
};

/** Chinese in simplified characters. */
export const CHINESE: Translations = {
  tables: TABLES,
  vocabularies: VOCABULARIES,
  texts: new Map([
    ...Object.entries({
      ...classLists,
      ...commands,
      ...report,
      ...grading,
      ...complaints,
      ...historyFiles,
      ...exported,
      ...holds,
      ...sentences,
      ...notes,
      ...ABOUTS,
      ...MISTAKES,
      ...titles,
      ...situations,
      ...starters,
      ...contracts,
      ...faults,
      ...help,
      ...measures,
      ...texts,
    }),
    // Keep the English name too, because documents and files refer to the property by it.
    ...Object.entries(properties).map(([name, chinese]): [string, string] => [name, `${chinese}（${name}）`]),
    ...DEMOS.flatMap(({ name, story, moral }): [string, string][] => {
      const chinese = STORIES[name];
      if (chinese === undefined) return [];
      return [
        [story, chinese.story],
        [moral, chinese.moral],
      ];
    }),
  ]),
  counted: new Map(Object.entries(counted)),
  page,
  site,
  lessons,
};
