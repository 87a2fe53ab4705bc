// Golden log commands for the options that command version 7 added to older commands, and for encrypting ("sealing")
// stored secrets in place.
import type { Command } from '../../../src/ledger/index.js'
import { subnet, updateSubnet } from '../../ledger/office.js'
import { allocate, expire, HOUR_MS, network, release, restore } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'
import type { Cast } from './identities.js'

const SEALED = `sealed.1.${'n'.repeat(16)}.${'c'.repeat(64)}`

export function saidAnew(script: GoldenScript, cast: Cast): void {
  replacedInPlace(script)
  tokensWithExpiryDate(script, cast)
  fieldsTakenAway(script)
  sealedSecrets(script, cast)
  endedAllocationsPruned(script)
  releasesUndone(script)
  rangesPlaced(script)
  reservedTogether(script)
}

function reservedTogether(script: GoldenScript): void {
  const networkId = script.made(network('10.55.0.0/24'))
  const add = (at: number) => {
    const fields = { uid: `together-${at}`, reason: null, expiresMs: script.timeMs + HOUR_MS }
    return { type: 'reservation.add', networkId, ip: `10.55.0.${at}`, ...fields } as const
  }
  const drop = (ip: string) => ({ type: 'reservation.drop', networkId: null, ip }) as const
  script.does({ type: 'transaction', steps: [add(7), add(8), add(9), drop('10.55.0.8')] })
  script.refused('address-not-reserved', drop('10.55.0.8'))
  const id = script.made(allocate(networkId))
  const edit = { id, ifRevision: null }
  const steps = [
    { type: 'allocation.update', ...edit, set: { hostname: 'web', customFields: { size: 1 } } },
    { type: 'allocation.renew', ...edit, ttlMs: HOUR_MS },
    { type: 'network.update', id: networkId, ifRevision: null, set: { holdHours: 2 } },
    { type: 'subnet.update', id: networkId, ifRevision: null, set: { vlanId: 7 } },
  ] as const
  script.does({ type: 'transaction', steps })
}

function rangesPlaced(script: GoldenScript): void {
  const id = script.made(network('10.56.0.0/24'))
  const range = (first: number, last: number) =>
    allocate(id, { first: `10.56.0.${first}`, last: `10.56.0.${last}` })
  script.does(range(10, 20))
  script.refused('address-taken', range(5, 15))
  script.refused('address-not-usable', range(200, 255))
  script.does({ type: 'transaction', steps: [range(30, 30), range(31, 40)] })
}

function releasesUndone(script: GoldenScript): void {
  const id = script.made(network('10.54.0.0/24', { holdHours: 1 }))
  const leaseIds = [1, 2, 3].map(count => script.made(allocate(id, { count }, { ttlMs: HOUR_MS })))
  const [one = 0, two = 0, three = 0] = leaseIds
  script.does({ ...release(one), hold: false })
  script.does(release(two))
  script.does({ type: 'transaction', steps: [restore(one), restore(two, { ttlMs: null })] })
  script.refused('hold-due', { ...release(two), hold: false })
  script.wait(HOUR_MS)
  script.does(expire())
  script.refused('lease-over', restore(three))
  script.does(restore(three, { ttlMs: HOUR_MS }))
  script.does(release(three))
}

/** Node 4 replaces node 3 at the same address. The change is then called off, so node 3 stays. */
function replacedInPlace(script: GoldenScript): void {
  const add = (nodeId: number, replaces: number | null, port: number): Command => {
    const where = { raftAddress: `[::1]:500${port}`, apiAddress: '', replaces }
    return { type: 'member.add', nodeId, ...where, inPlace: true }
  }
  script.refused('member-address-taken', add(4, 3, 2))
  script.refused('member-address-taken', add(4, null, 3))
  script.does(add(4, 3, 3))
  script.does({ type: 'member.remove', nodeId: 4 })
  script.does({ type: 'member.forget', nodeId: 4 })
}

function tokensWithExpiryDate(script: GoldenScript, { manager }: Cast): void {
  const facts = { description: null, hint: 'ipam_abcd', addresses: [] }
  const token = (hash: string, expiresMs: number): Command => {
    return { type: 'api-token.create', userId: manager, hash, ...facts, ttlMs: HOUR_MS, expiresMs }
  }
  script.does(token('to a date', script.timeMs + 90 * 24 * HOUR_MS))
  script.refused('invalid', token('over', script.timeMs))
}

function fieldsTakenAway(script: GoldenScript): void {
  const id = script.made(network('10.51.0.0/24'))
  const customFields = { size: 3, colour: 'blue' }
  const claim = script.made({ ...allocate(id), facts: { customFields } })
  const removeSize = { customFields: { size: null, floor: 2 } }
  script.does({ type: 'allocation.update', id: claim, ifRevision: null, set: removeSize })
  script.does({ type: 'allocation.update', id: claim, ifRevision: null, set: removeSize })
  const office = script.made(subnet('10.52.0.0/24', { customFields }))
  script.does(updateSubnet(office, removeSize))
  script.does({ ...allocate(id), facts: { customFields: { size: null } } })
}

function sealedSecrets(script: GoldenScript, { manager }: Cast): void {
  const seal = (what: Command<'secret.seal'>['what'], id: string): Command => {
    return { type: 'secret.seal', what, id, sealed: SEALED }
  }
  const where = { url: 'https://hooks.example.net/ipam', secret: 'clear' }
  const fields = { ...where, events: ['host.allocated'], description: null } as const
  const hook = script.made(
    { type: 'webhook.create', ...fields },
    script.signedIn(manager, 'update', 'for hooks'),
  )
  script.does({ type: 'settings.update', ifRevision: null, set: { smtpPassword: 'clear' } })
  const setAt = script.entries.length
  script.does(seal('smtp-password', `${setAt - 1}`))
  script.does(seal('smtp-password', `${setAt}`))
  script.does(seal('webhook', `${hook}`))
  script.does(seal('signing-key', 'k17'))
  for (const what of ['webhook', 'signing-key'] as const) script.does(seal(what, '99'))
}

/** Ended allocations are deleted once the history that mentions them has been pruned. */
function endedAllocationsPruned(script: GoldenScript): void {
  const id = script.made(network('10.53.0.0/24'))
  for (let at = 0; at < 4; at++) script.does(release(script.made(allocate(id))))
  const prune = { type: 'prune', changesBeforeMs: 0, idempotencyBeforeMs: 0 } as const
  const forget = (beforeRevision: number, rowsMax: number): Command => {
    const past = { fromRevision: 0, fromId: 0, beforeRevision }
    return { ...prune, changesMax: null, idempotencyMax: null, rowsMax, past }
  }
  const before = script.entries.length
  // First prune every older history record that could mention those allocations.
  for (let slice = 0; slice < 2; slice++)
    script.does({ ...prune, changesMax: 1, idempotencyMax: null, rowsMax: 1000 })
  script.does(forget(before, 1))
  script.does(forget(before, 250))
  script.does(forget(before, 250))
}
