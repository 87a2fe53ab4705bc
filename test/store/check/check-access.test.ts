// `ipam check` on teams, grants, narrowed tokens and the users of identity providers.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Command } from '../../../src/ledger/index.js'
import { checkState, checkStateFile, resetStateForNewCluster } from '../../../src/store/index.js'
import { openDatabase } from '../../../src/store/open.js'
import { t } from '../../support/tap.js'
import {
  createAllocation,
  createNetwork,
  EntryMaker,
  genesis,
  openStore,
  START_MS,
  temporaryDirectory,
} from '../support.js'
import { assertDamageFound, dataDirectoryAfter, STATE_FILE } from './damaged-state.js'

const scope = { kind: 'cidr', id: 1, cidr: '10.1.0.0/16' } as const
const terms = {
  scope,
  level: 'view',
  ownOnly: false,
  addressesMax: null,
  prefixLengthMin: null,
} as const
const vouched = {
  username: 'eva',
  email: '',
  role: 'member',
  groups: ['srv'],
  tokensUntilMs: START_MS,
  failuresKey: 'k',
} as const

const commands: Command[] = [
  genesis,
  { type: 'provider.sign-in', identity: { issuer: 'i', subject: '1' }, ...vouched },
  { type: 'provider.sign-in', identity: { issuer: 'i', subject: '2' }, ...vouched },
  { type: 'team.create', name: 'servers', description: null, userIds: [1], groups: [] },
  { type: 'grant.create', userId: null, teamId: 1, ...terms },
  {
    ...{ type: 'api-token.create', userId: 1, description: null, hash: 'h', hint: 'h' },
    ...{ addresses: [], ttlMs: null, narrowing: { scopes: [scope], level: 'view' } },
  },
]

t.test('rights that were changed behind the log are found', async t => {
  const directory = await dataDirectoryAfter(t, commands)
  t.strictSame(checkState(directory).findings, [])
  for (const [sql, area, message] of [
    ['UPDATE grants SET level = 2', 'history', /^grant 1 has level/],
    ["UPDATE grants SET scope_cidr = '10.0.0.0/8'", 'history', /^grant 1 has scope_cidr/],
    ['DELETE FROM grants', 'history', /^grant 1 is missing/],
    ['UPDATE grants SET level = 3', 'columns', /^Grant 1 has a holder, scope or level/],
    ['UPDATE grants SET team_id = 2', 'columns', /^Grant 1 is for a user or team/],
    ['UPDATE grants SET scope_id = 2', 'columns', /^Grant 1 is on a VRF, pool or zone/],
    ["UPDATE teams SET user_ids = '[1,2]'", 'history', /^team 1 has user_ids/],
    ["UPDATE teams SET user_ids = '[3]'", 'columns', /^Team 1 lists a user/],
    ["UPDATE teams SET groups = 'srv'", 'columns', /^Team 1 has users or groups/],
    ["UPDATE users SET groups = '[]'", 'history', /^user 1 has groups/],
    ["UPDATE users SET identity_subject = '1'", 'columns', /^User 2 has the identity/],
    ['UPDATE users SET identity_subject = NULL', 'columns', /^User 1 has an identity/],
    ["UPDATE api_tokens SET narrowing_scopes = '[]'", 'history', /^api-token 1 has scopes/],
    ['UPDATE api_tokens SET narrowing_level = NULL', 'columns', /^Token 1 has a narrowing/],
  ] as const)
    assertDamageFound(t, directory, { sql, area, message })
})

function accessRows(path: string): unknown[][] {
  const db = openDatabase(path, { mode: 'read', cacheBytes: 1 << 20 })
  const tables = [
    'teams',
    'grants',
    'api_tokens WHERE narrowing_level IS NOT NULL',
    'networks WHERE creator_id = 3',
    'claims WHERE creator_id = 3',
  ]
  const rows = tables.map(table => db.prepare(`SELECT * FROM ${table}`).all())
  db.close()
  return rows
}

t.test('teams, grants, narrowed tokens and creators survive a backup and a restore', async t => {
  const directory = temporaryDirectory(t)
  const store = await openStore(t, directory)
  const entries = new EntryMaker()
  const identity = { issuer: 'i', subject: '3' }
  store.apply([
    ...commands.map(command => entries.command(command)),
    entries.command({ type: 'provider.sign-in', identity, ...vouched, role: 'admin' }),
    entries.command(createNetwork('10.1.0.0/24'), { userId: 3 }),
    entries.command(createAllocation(1), { userId: 3 }),
  ])
  // A backup holds a snapshot, which a restore rewrites as the state of a new cluster.
  const snapshot = await store.take(store.appliedIndex())
  const path = join(temporaryDirectory(t), 'restored.db')
  writeFileSync(path, await snapshot.read(0, snapshot.header.bytes))
  snapshot.release()
  await store.close()
  const member = { nodeId: 1, raftAddress: 'a:1', apiAddress: 'a:2', dataUuid: 'd' }
  const cluster = { clusterUuid: 'second', member, removed: [], effectsOff: true, termAbove: 0 }
  resetStateForNewCluster(path, { action: 'cluster.restored', ...cluster })
  const restored = accessRows(path)
  t.strictSame(
    restored.map(rows => rows.length),
    [1, 1, 1, 1, 1],
  )
  t.strictSame(restored, accessRows(join(directory, STATE_FILE)))
  t.strictSame(checkStateFile(path).findings, [])
})
