// Part of the script for the golden log. It covers the options that command version 7 added to older commands, and
// encrypting ("sealing") stored secrets in place.
import type { Command } from '../../../src/ledger/index.js'
import { subnet, updateSubnet } from '../../ledger/office.js'
import { allocate, expire, HOUR_MS, network, release, restore } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'
import type { ScriptUsers } from './identities.js'

const SEALED = `sealed.1.${'n'.repeat(16)}.${'c'.repeat(64)}`

export function version7Options(script: GoldenScript, users: ScriptUsers): void {
  replacedInPlace(script)
  tokensWithExpiryDate(script, users)
  customFieldsRemoved(script)
  sealedSecrets(script, users)
  endedAllocationsPruned(script)
  releasesUndone(script)
  explicitRanges(script)
  reservationsAndEditsInTransactions(script)
}

function reservationsAndEditsInTransactions(script: GoldenScript): void {
  const networkId = script.runAndGetId(network('10.55.0.0/24'))
  const add = (at: number) => {
    const fields = { uid: `together-${at}`, reason: null, expiresMs: script.timeMs + HOUR_MS }
    return { type: 'reservation.add', networkId, ip: `10.55.0.${at}`, ...fields } as const
  }
  const drop = (ip: string) => ({ type: 'reservation.drop', networkId: null, ip }) as const
  script.run({ type: 'transaction', steps: [add(7), add(8), add(9), drop('10.55.0.8')] })
  script.expectRefusal('address-not-reserved', drop('10.55.0.8'))
  const id = script.runAndGetId(allocate(networkId))
  const edit = { id, ifRevision: null }
  const steps = [
    { type: 'allocation.update', ...edit, set: { hostname: 'web', customFields: { size: 1 } } },
    { type: 'allocation.renew', ...edit, ttlMs: HOUR_MS },
    { type: 'network.update', id: networkId, ifRevision: null, set: { holdHours: 2 } },
    { type: 'subnet.update', id: networkId, ifRevision: null, set: { vlanId: 7 } },
  ] as const
  script.run({ type: 'transaction', steps })
}

function explicitRanges(script: GoldenScript): void {
  const id = script.runAndGetId(network('10.56.0.0/24'))
  const range = (first: number, last: number) =>
    allocate(id, { first: `10.56.0.${first}`, last: `10.56.0.${last}` })
  script.run(range(10, 20))
  script.expectRefusal('address-taken', range(5, 15))
  script.expectRefusal('address-not-usable', range(200, 255))
  script.run({ type: 'transaction', steps: [range(30, 30), range(31, 40)] })
}

function releasesUndone(script: GoldenScript): void {
  const id = script.runAndGetId(network('10.54.0.0/24', { holdHours: 1 }))
  const leaseIds = [1, 2, 3].map(count =>
    script.runAndGetId(allocate(id, { count }, { ttlMs: HOUR_MS })),
  )
  const [one = 0, two = 0, three = 0] = leaseIds
  script.run({ ...release(one), hold: false })
  script.run(release(two))
  script.run({ type: 'transaction', steps: [restore(one), restore(two, { ttlMs: null })] })
  script.expectRefusal('hold-due', { ...release(two), hold: false })
  script.wait(HOUR_MS)
  script.run(expire())
  script.expectRefusal('lease-over', restore(three))
  script.run(restore(three, { ttlMs: HOUR_MS }))
  script.run(release(three))
}

/** Node 4 replaces node 3 at the same address. The change is then called off, so node 3 stays. */
function replacedInPlace(script: GoldenScript): void {
  const add = (nodeId: number, replaces: number | null, port: number): Command => {
    const where = { raftAddress: `[::1]:500${port}`, apiAddress: '', replaces }
    return { type: 'member.add', nodeId, ...where, inPlace: true }
  }
  script.expectRefusal('member-address-taken', add(4, 3, 2))
  script.expectRefusal('member-address-taken', add(4, null, 3))
  script.run(add(4, 3, 3))
  script.run({ type: 'member.remove', nodeId: 4 })
  script.run({ type: 'member.forget', nodeId: 4 })
}

function tokensWithExpiryDate(script: GoldenScript, { manager }: ScriptUsers): void {
  const facts = { description: null, hint: 'ipam_abcd', addresses: [] }
  const token = (hash: string, expiresMs: number): Command => {
    return { type: 'api-token.create', userId: manager, hash, ...facts, ttlMs: HOUR_MS, expiresMs }
  }
  script.run(token('to a date', script.timeMs + 90 * 24 * HOUR_MS))
  script.expectRefusal('invalid', token('over', script.timeMs))
}

function customFieldsRemoved(script: GoldenScript): void {
  const id = script.runAndGetId(network('10.51.0.0/24'))
  const customFields = { size: 3, colour: 'blue' }
  const claim = script.runAndGetId({ ...allocate(id), facts: { customFields } })
  const removeSize = { customFields: { size: null, floor: 2 } }
  script.run({ type: 'allocation.update', id: claim, ifRevision: null, set: removeSize })
  script.run({ type: 'allocation.update', id: claim, ifRevision: null, set: removeSize })
  const subnetId = script.runAndGetId(subnet('10.52.0.0/24', { customFields }))
  script.run(updateSubnet(subnetId, removeSize))
  script.run({ ...allocate(id), facts: { customFields: { size: null } } })
}

function sealedSecrets(script: GoldenScript, { manager }: ScriptUsers): void {
  const seal = (what: Command<'secret.seal'>['what'], id: string): Command => {
    return { type: 'secret.seal', what, id, sealed: SEALED }
  }
  const where = { url: 'https://hooks.example.net/ipam', secret: 'clear' }
  const fields = { ...where, events: ['host.allocated'], description: null } as const
  const hook = script.runAndGetId(
    { type: 'webhook.create', ...fields },
    script.signedIn(manager, 'update', 'for hooks'),
  )
  script.run({ type: 'settings.update', ifRevision: null, set: { smtpPassword: 'clear' } })
  // The password is identified by the revision at which it was set, so the first `seal` misses it.
  const setAt = script.entries.length
  script.run(seal('smtp-password', `${setAt - 1}`))
  script.run(seal('smtp-password', `${setAt}`))
  script.run(seal('webhook', `${hook}`))
  script.run(seal('signing-key', 'k17'))
  for (const what of ['webhook', 'signing-key'] as const) script.run(seal(what, '99'))
}

/** Ended allocations are deleted once the history that mentions them has been pruned. */
function endedAllocationsPruned(script: GoldenScript): void {
  const id = script.runAndGetId(network('10.53.0.0/24'))
  for (let at = 0; at < 4; at++) script.run(release(script.runAndGetId(allocate(id))))
  const prune = { type: 'prune', changesBeforeMs: 0, idempotencyBeforeMs: 0 } as const
  const pruneEnded = (beforeRevision: number, rowsMax: number): Command => {
    // `past` selects the ended allocations to delete.
    const past = { fromRevision: 0, fromId: 0, beforeRevision }
    return { ...prune, changesMax: null, idempotencyMax: null, rowsMax, past }
  }
  const before = script.entries.length
  // First prune every older history record that could mention those allocations.
  for (let slice = 0; slice < 2; slice++)
    script.run({ ...prune, changesMax: 1, idempotencyMax: null, rowsMax: 1000 })
  script.run(pruneEnded(before, 1))
  script.run(pruneEnded(before, 250))
  script.run(pruneEnded(before, 250))
}
