// A zone follows a network that its source enlarges, and the walk's judge allows no other change of a zone.

import {
  type Change,
  COMMAND_VERSION,
  type Command,
  type Image,
  type ImportCommand,
} from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'
import { subnet } from '../../office.js'
import { importOf, nextRun } from '../../source-commands.js'
import { GENESIS, START_MS } from '../../world.js'
import { Episode, type Step } from '../episode.js'
import { SourceJudge } from './source-judge.js'

const OLD: string = '10.0.0.0/24'
const NEW: string = '10.0.0.0/23'
const OTHER: string = '10.9.0.0/24'

function changeOf(entity: Change['entity'], before: Image, after: Image): Change {
  return { action: `${entity}.updated`, entity, entityId: 1, before, after } as Change
}

t.test('a run changes a zone only so that it follows an enlarged network', async t => {
  const episode: Episode = await Episode.open()
  t.teardown(() => episode.close())
  let revision: number = 0
  const take = (command: Command): void => {
    revision += 1
    const step: Step = {
      origin: { actor: 'system', clientAddress: null, userAgent: null },
      principal: null,
      idempotency: null,
      timeMs: START_MS,
      version: COMMAND_VERSION,
      command,
      revision,
      lastIds: episode.lastIds,
    }
    t.ok(episode.take(step).ok, command.type)
  }
  const start = (uid: string, step: ImportCommand): Command => {
    take(importOf(uid, [step], nextRun(episode.reads.sources.byName('aws') ?? 'aws')))
    take({ type: 'import.apply', uid })
    return { type: 'import.advance', uid, part: 0, step: 0 }
  }
  take(GENESIS)
  take(start('00000000-0000-4000-8000-000000000001', subnet(OLD)))
  take({ type: 'zone.create', name: 'lab.example', set: { networks: [OLD, OTHER] } })
  const resize: ImportCommand = { type: 'source.resize', id: 1, cidr: NEW, edit: { set: {} } }
  const advance: Command = start('00000000-0000-4000-8000-000000000002', resize)
  const judge: (changes: readonly Change[]) => void = new SourceJudge(episode.reads).watch(advance)
  take(advance)
  t.same(episode.reads.rows.zones.all()[0]?.networks, [NEW, OTHER])

  const network: Image = { source_id: 1, vrf_id: 1, cidr: OLD }
  const grown: Change = changeOf('network', network, { ...network, cidr: NEW })
  const zone: Image = { vrf_id: 1, ttl: 60, networks: [OLD, OTHER] }
  const followed: Image = { ...zone, networks: [NEW, OTHER] }
  judge([grown, changeOf('zone', zone, followed)])
  const wrong: Record<string, readonly Change[]> = {
    'no network grew': [changeOf('zone', zone, followed)],
    'a setting changed': [grown, changeOf('zone', zone, { ...followed, ttl: 1 })],
    'another CIDR left': [grown, changeOf('zone', zone, { ...zone, networks: [NEW] })],
    'another CIDR came': [grown, changeOf('zone', { ...zone, networks: [OLD] }, followed)],
    'it did not name the network': [
      grown,
      changeOf('zone', { ...zone, networks: [OTHER] }, followed),
    ],
  }
  for (const [name, changes] of Object.entries(wrong))
    t.throws(() => judge(changes), /does not own/, name)
})
