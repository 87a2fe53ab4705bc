// An update that changes nothing writes no history record (Change) and keeps the time and revision, for every entity
// type. This holds from command version 7 on.

import type { Command } from '../../../src/ledger/index.js'
import { t } from '../../support/tap.js'
import { asUser, subnet, updateSubnet } from '../office.js'
import { hosts, updateHost, updateRegion } from '../regions-world.js'
import { mergePreferences, region, rule, worldOfUsers } from '../user-data-commands.js'
import {
  allocate,
  HOUR_MS,
  network,
  number,
  numberPool,
  pool,
  renew,
  type World,
} from '../world.js'

const ADMIN = 1
/** The target of an update: id 1 unless overridden, with no revision check. */
const firstEntity = { id: 1, ifRevision: null }

/**
 * Creates one entity of each type, with some fields set. `rule` creates a notification rule, and `mergePreferences` patches the
 * user's preferences.
 * @param version the command version
 */
function worldWithEverything(version: number): World {
  const world = worldOfUsers(version)
  region(world, '10.0.0.0/24')
  for (const command of [
    hosts(1, ['web'], { tags: ['env=prod'], facts: { customFields: { rack: 7 } } }),
    subnet('10.1.0.0/24', { vlanId: 7, gateway: '10.1.0.1', customFields: { revision: 'b' } }),
    pool('blocks', '10.2.0.0/16', { description: 'for sites' }),
    numberPool('targets', { description: 'of the core' }),
    network('10.3.0.0/24', { description: 'lab', tags: ['a', 'b=c'], holdHours: 2 }),
    { type: 'vrf.create', name: 'red', description: 'of red' },
    { type: 'tag.create', name: 'env', color: '#ff0000', description: null },
    {
      ...({ type: 'custom-field.create', entityType: 'ip', fieldName: 'os' } as const),
      ...({ fieldType: 'select', isRequired: false, fieldOptions: ['bsd', 'linux'] } as const),
    },
    rule({ resourceType: 'region', resourceIds: [1] }),
    {
      ...({ type: 'webhook.create', url: 'https://example.com/', secret: 'a secret' } as const),
      ...({ events: ['region.created'], description: null } as const),
    },
    mergePreferences({ theme: { dark: true }, revision: 1 }),
    { type: 'settings.update', ifRevision: null, set: { smtpHost: 'mail.example.com' } },
    allocate(4, { count: 1 }, { hostname: 'db' }),
  ] satisfies Command[]) {
    const outcome = asUser(world, ADMIN, command)
    if (!outcome.ok) throw new Error(`${command.type}: ${JSON.stringify(outcome.refusal)}`)
  }
  world.timeMs += HOUR_MS
  return world
}

const edits: readonly Command[] = [
  { type: 'vrf.update', ...firstEntity, id: 2, set: { name: 'red', description: 'of red' } },
  { type: 'network.update', ...firstEntity, id: 4, set: { tags: ['a', 'b=c'], holdHours: 2 } },
  updateSubnet(2, { gateway: '10.1.0.1', vlanId: 7, customFields: { revision: 'b' } }),
  { type: 'pool.update', name: 'blocks', ifRevision: null, set: { strategy: 'first' } },
  { type: 'number-pool.update', name: 'targets', ifRevision: null, set: {} },
  { type: 'allocation.update', ...firstEntity, id: 2, set: { hostname: 'db', tags: [] } },
  renew(2, null),
  updateHost(1, { hostname: 'WEB', customFields: { rack: 7 }, tags: ['env=prod'] }),
  updateRegion(1, { name: 'of 10.0.0.0/24', status: 'Active' }),
  { type: 'country.update', code: 'US', ifRevision: null, set: {} },
  { type: 'tag.update', ...firstEntity, set: { color: '#FF0000' } },
  { type: 'custom-field.update', ...firstEntity, set: { fieldOptions: ['bsd', 'linux'] } },
  { type: 'webhook.update', id: 1, set: { events: ['region.created'], isActive: true } },
  { type: 'user.update', ...firstEntity, id: 2, set: { role: 'user', isActive: true } },
  { type: 'settings.update', ifRevision: null, set: { smtpHost: 'mail.example.com' } },
  { type: 'rule.update', id: 1, set: { resourceIds: [1], isActive: true } },
  mergePreferences({ theme: { dark: true } }),
]

t.test('an update to the current values leaves no trace', async t => {
  const [world, older] = [worldWithEverything(7), worldWithEverything(6)]
  for (const command of edits) {
    const outcome = asUser(world, ADMIN, command)
    t.match(outcome, { ok: true }, command.type)
    t.strictSame(world.lastChanges(), [], `${command.type} has no Change`)
    const { result } = outcome as Extract<typeof outcome, { ok: true }>
    // The updated entity is the result's first object-valued field.
    const [entity] = Object.values(result).filter(value => Object(value) === value)
    if (entity !== undefined)
      t.ok(entity.revision < world.revision, `${command.type} keeps the old revision`)
    t.not(entity?.updatedMs ?? 0, world.timeMs, `${command.type} keeps the old time`)
    asUser(older, ADMIN, command)
    t.ok(older.lastChanges().length > 0, `${command.type} left a Change before version 7`)
  }
})

t.test('an update of an allocated route target to its current values leaves no trace', async t => {
  const world = worldWithEverything(8)
  world.number(number('targets'))
  const set = { name: 'core', tags: ['a'], customFields: { rack: 7 } }
  const edit: Command = {
    type: 'number.update',
    pool: 'targets',
    value: '65000:0',
    ifRevision: null,
    set,
  }
  const first = world.result(edit)
  t.equal(world.lastChanges().length, 1)
  t.strictSame(world.result(edit), first)
  t.strictSame(world.lastChanges(), [])
})

t.test('any single difference counts as a change', async t => {
  const world = worldWithEverything(7)
  for (const command of [
    { type: 'network.update', ...firstEntity, id: 4, set: { tags: ['b=c', 'a'] } },
    { type: 'tag.update', ...firstEntity, set: { description: '' } },
    updateSubnet(2, { customFields: { revision: 'c' } }),
    mergePreferences({ revision: 2 }),
    mergePreferences({ theme: null }),
    renew(2, HOUR_MS),
  ] satisfies Command[]) {
    t.match(asUser(world, ADMIN, command), { ok: true })
    t.equal(world.lastChanges().length, 1, JSON.stringify(command))
  }
})

t.test('a no-op update does not store default settings or empty preferences', async t => {
  const world = worldOfUsers()
  const setDefault: Command = { type: 'settings.update', ifRevision: 0, set: { smtpPort: 587 } }
  t.match(asUser(world, ADMIN, setDefault), {
    result: { settings: { smtpPort: 587, revision: 0 } },
  })
  t.strictSame(world.lastChanges(), [])
  t.match(asUser(world, ADMIN, mergePreferences({ gone: null })), {
    result: { updatedMs: world.timeMs },
  })
  t.strictSame(world.lastChanges(), [])
  t.equal(world.rows.preferences.byKey(ADMIN), null)
})

t.test('a no-op update still checks If-Match and stores its idempotency key', async t => {
  const world = worldWithEverything(7)
  const { revision } = world.ledger.network(4) ?? { revision: 0 }
  const edit = (ifRevision: number): Command => ({
    ...{ type: 'network.update', id: 4, ifRevision, set: { description: 'lab' } },
  })
  const mismatch = { code: 'revision-mismatch', expected: 1, actual: revision } as const
  t.strictSame(world.refusal(edit(1)), mismatch)
  const key = { scopeHash: 'scope', requestHash: 'request' }
  const first = world.run(edit(revision), key)
  t.match(first, { ok: true, revision: world.revision, result: { network: { revision } } })
  world.result({ ...edit(revision), set: { description: 'other' } } as Command)
  const retried = world.run(edit(revision), key)
  t.strictSame(retried, { ...first, revision: world.revision }, 'the original response')
  t.match(world.run(edit(revision), { ...key, requestHash: 'another' }), {
    ...{ ok: false, refusal: { code: 'idempotency-key-reused' } },
  })
})
