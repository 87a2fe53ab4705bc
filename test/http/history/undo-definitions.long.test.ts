// The undo of changes to tags, custom fields, users, teams, grants, settings, pools, regions and reserved CIDRs.

import { jobSubmitContext } from '../../../src/effects/job-commands.js'
import type { Command } from '../../../src/ledger/index.js'
import { grant } from '../../ledger/granted.js'
import { numberPool, pool } from '../../ledger/world.js'
import { StoreGateway } from '../../support/store-gateway.js'
import { t } from '../../support/tap.js'
import { startWorld } from '../access/confined-history-world.js'
import { Harness } from '../harness.js'
import { startOffice } from '../subnet/office.js'

const VOLATILE = /^(id|uid|revision|createdMs|updatedMs|strategyRevision|epoch)$/
const origin = { actor: 'system', clientAddress: null, userAgent: null }

t.test('each change is offered for undo, and its undo restores the former state', async t => {
  const { gateway, admin } = await startWorld(t)
  const { reads } = gateway.store
  const anna =
    reads
      .identities()
      .users()
      .find(({ username }) => username === 'anna')?.id ?? 0
  const apply = async (command: Command): Promise<number> => {
    const outcome = await gateway.submit(command, { ...jobSubmitContext, origin })
    if (!outcome.ok) throw new Error(JSON.stringify(outcome))
    return outcome.revision
  }
  const state = (): string =>
    JSON.stringify(
      [
        ...[
          reads.catalogue().tags(),
          reads.catalogue().customFields(),
          reads.catalogue().settings(),
        ],
        ...[reads.identities().users(), reads.identities().teams(), reads.identities().grants()],
        ...[reads.vrfs(), reads.numberPool('targets'), [...reads.networksInTreeOrder(1)]],
      ],
      (key, value) =>
        VOLATILE.test(key) ? undefined : typeof value === 'bigint' ? `${value}` : value,
    )
  const field = { entityType: 'ip', fieldName: 'tier', isRequired: false } as const
  const details = { title: 'Acme', tags: ['vip'], customFields: { floor: 2 } }
  const region = { name: 'north', owner: null, description: null, tags: [] }
  // Each is undone and then repeated. What it creates therefore has the id 2.
  const second = { id: 2, ifRevision: null }
  const commands: readonly Command[] = [
    { type: 'tag.create', name: 'tenant=acme', color: '#ff0000', description: null, details },
    { type: 'tag.update', ...second, set: { color: null, title: 'A', customFields: { x: 1 } } },
    { type: 'custom-field.create', ...field, fieldType: 'select', fieldOptions: ['a', 'b'] },
    { type: 'custom-field.update', ...second, set: { fieldType: 'text', isRequired: true } },
    { type: 'user.update', id: anna, ifRevision: null, set: { role: 'user', isActive: false } },
    { type: 'team.create', name: 'ops', description: null, userIds: [anna], groups: [] },
    { type: 'team.update', ...second, set: { name: 'noc', userIds: [], groups: ['noc'] } },
    grant(anna, 'view', { kind: 'vrf', id: 1, cidr: null }),
    { type: 'settings.update', ifRevision: null, set: { alertEmail: 'noc@example.com' } },
    numberPool('targets'),
    { type: 'number-pool.update', name: 'targets', ifRevision: null, set: { description: 'x' } },
    pool('p', '10.8.0.0/16', { strategy: 'best' }),
    { type: 'pool.update', name: 'p', ifRevision: null, set: { strategy: 'last' } },
    { type: 'region.create', place: { cidr: '10.1.1.0/24' }, region },
    { type: 'region.update', id: 4, ifRevision: null, set: { name: 'south', tags: ['x'] } },
    { type: 'vrf.create', name: 'lab', description: 'tests' },
  ]
  const deletions: readonly Command[] = [
    { type: 'tag.delete', ...second },
    { type: 'custom-field.delete', ...second },
    { type: 'grant.delete', id: 2 },
    { type: 'vrf.delete', id: 3, ifRevision: null },
  ]
  for (const command of [...commands, ...deletions]) {
    const old = state()
    const revision = await apply(command)
    t.not(state(), old)
    t.equal((await admin('GET', `/actions/${revision}`)).can_undo, true, command.type)
    await admin('POST', `/changes/${revision}/undo`, {})
    t.equal(state(), old, command.type)
    if (commands.includes(command)) await apply(command)
  }

  const refusalOf = async (command: Command, ...since: Command[]): Promise<string> => {
    const revision = await apply(command)
    for (const later of since) await apply(later)
    const old = state()
    const text = await admin('POST', `/changes/${revision}/undo`, {}).catch(String)
    t.equal(state(), old)
    return text
  }
  const editAnna = (set: Command<'user.update'>['set']): Command => ({
    ...{ type: 'user.update', id: anna, ifRevision: null },
    set,
  })
  t.match(
    await refusalOf(editAnna({ role: 'manager' }), editAnna({ role: 'member' })),
    'changed-since',
  )
  t.match(await refusalOf(editAnna({ role: 'user', passwordHash: 'x' })), 'not-undoable')
  const mail = { smtpHost: 'mail.example', smtpPassword: 'secret' }
  t.match(await refusalOf({ type: 'settings.update', ifRevision: null, set: mail }), 'not-undoable')
  const team = {
    type: 'team.create',
    name: 'dev',
    description: null,
    userIds: [],
    groups: [],
  } as const
  const teamGrant = grant(0, 'view', '10.0.0.0/8', { userId: null, teamId: 3 })
  t.match(await refusalOf(team, teamGrant), 'granted-since')
})

t.test('the reservation of a CIDR is undone and redone', async t => {
  const { admin, revision, gateway } = await startWorld(t)
  await admin('POST', '/reservations', { cidr: '10.0.0.0/28', reason: 'soon' })
  for (const expected of [[], [{ reason: 'soon', prefixLength: 28 }]]) {
    await admin('POST', `/changes/${revision()}/undo`, {})
    const active = [1, 2]
      .flatMap(id => gateway.store.reads.reservation(id) ?? [])
      .filter(({ status }) => status === 'active')
    t.equal(active.length, expected.length)
    t.has(active, expected)
  }
})

t.test(
  "only a signed-in admin undoes a change of a user's role, even without authentication",
  async t => {
    const gateway = await StoreGateway.open(':memory:')
    t.teardown(() => gateway.store.close())
    const office = await startOffice(t, { auth: 'open' }, new Harness(gateway))
    await office.addUser('max', 'admin')
    const id = gateway.store.reads.identities().users().at(-1)?.id ?? 0
    const command = { type: 'user.update', id, ifRevision: null, set: { role: 'manager' } } as const
    const { revision } = await gateway.submit(command, { ...jobSubmitContext, origin })
    const path = `/api/v1/changes/${revision}/undo`
    const anonymous = await office.harness.call('POST', path, {})
    const own = await office.callWithToken(await office.token('max'), 'POST', path, {})
    t.same([anonymous.status, own.status], [401, 403])
    t.equal(gateway.store.reads.identities().user(id)?.role, 'manager')
  },
)
