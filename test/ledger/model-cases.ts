// The cases that the comparison of the ledger with its slow reference model must reach, and how they are counted.
import type { Change, Command, Outcome, Request } from '../../src/ledger/index.js'

/** How often each case occurred in all runs. A comparison proves nothing about a case that never occurs. */
export const seen = new Map<string, number>()

export function note(what: string): void {
  seen.set(what, (seen.get(what) ?? 0) + 1)
}

/**
 * The commands, refusals and special cases that the random sequences must reach. `step x` is the refusal x inside a
 * bulk request or transaction, and `command x` that command's. The special cases are defined where they are passed to `note`.
 */
export const EXPECTED = [
  'network.create',
  'network.update',
  'network.delete',
  'allocation.create',
  'allocation.release',
  'allocation.move',
  'not-movable',
  'allocation.renew',
  'allocation.restore',
  'holder.release',
  'holder-differs',
  'holder-taken',
  'a holder asked again',
  'a holder found further in',
  'a holder joined',
  'a dual-stack host kept together',
  'bulk',
  'expire',
  'retried',
  'replayed',
  'held',
  'stale-request',
  'idempotency-key-reused',
  'network-exists',
  'network-in-use',
  'network-not-found',
  'invalid',
  'claim-in-the-way',
  'allocation-ended',
  'allocation-not-found',
  'revision-mismatch',
  'block-in-use',
  'larger-than-network',
  'no-space',
  'address-taken',
  'address-not-usable',
  'address-outside-network',
  'address-in-child',
  'step no-space',
  'subnet.create',
  'subnet.update',
  'subnet-exists',
  'gateway-in-the-way',
  'reservation.create',
  'reservation.cancel',
  'reservation-not-found',
  'reservation-ended',
  'reservation-not-yours',
  'reservation-in-the-way',
  'reservation.place',
  'reservation.convert',
  'reservation.dismiss',
  'reservation-active',
  'range-taken',
  'network-in-the-way',
  'became a region',
  'became a host',
  'an address in a CIDR',
  'a CIDR around an address',
  'a CIDR over an edge',
  'a CIDR in a pool',
  'waited and moved in',
  'address-in-no-network',
  'country.create',
  'country.update',
  'country.delete',
  'country-exists',
  'country-not-found',
  'country-range-taken',
  'region.create',
  'region.update',
  'region.retire',
  'hosts.create',
  'host.update',
  'tags.apply',
  'region-exists',
  'region-not-found',
  'region-name-taken',
  'region-reserved',
  'step region-reserved',
  'hostname-taken',
  'host-not-found',
  'not-signed-in',
  'the next region of a country',
  'a network became a region',
  'a host of a network inside a region',
  'a region kept',
  'hosts went with their region',
  'reservations went with their region',
  'taken by a gateway',
  'taken by a reservation',
  'reservation.converted',
  'reservation.expired',
  'reservation.moved',
  'gateway moved',
  'gateway took over',
  'a former gateway kept',
  'network kept',
  'pool.create',
  'pool.update',
  'pool.delete',
  'block.allocate',
  'block.release',
  'number-pool.create',
  'number-pool.update',
  'number-pool.delete',
  'number.allocate',
  'number.release',
  'transaction',
  'sweep',
  'pool-not-found',
  'pool-exists',
  'network-has-pool',
  'pool-in-use',
  'pool-exhausted',
  'block-not-found',
  'number-taken',
  'number-not-found',
  'step invalid',
  'step pool-not-found',
  'network.resize',
  'network.split',
  'network.merge',
  'network.move',
  'network-fixed',
  'a pool grew',
  'a pool shrank',
  'a network took a reservation',
  'a network took part of a reservation',
  'left-outside',
  'place-taken',
  'vrf-not-found',
  ...['resize', 'merge'].flatMap(verb => [
    `network.${verb} claim-in-the-way`,
    `network.${verb} network-in-the-way`,
  ]),
  ...['split', 'merge', 'move'].flatMap(verb =>
    ['an address', 'a block', 'a hold', 'a reservation', 'a gateway'].map(
      what => `network.${verb} moved ${what}`,
    ),
  ),
  'network.resize moved an address',
  'network.resize moved a reservation',
  'restored into another network',
  'restored into another VRF',
  'restored into another network and VRF',
  'a block restored into another network',
  'a hold restored into another network',
  'allocation.restore address-in-no-network',
  'allocation.restore address-outside-network',
  'allocation.restore address-in-child',
  'allocation.restore address-not-usable',
  'allocation.restore address-taken',
  ...['create', 'update', 'delete', 'open'].map(verb => `range.${verb}`),
  ...['range.create', 'network.create', 'network.resize', 'network.split', 'pool.create'].map(
    type => `${type} range-in-the-way`,
  ),
  ...['create', 'split', 'merge', 'move'].map(verb => `network.${verb} moved a range`),
  'range.create network-in-the-way',
  'range-full',
  'run-is-open',
  'reservation.update',
  'an address from a range',
  'an address outside networks',
  'an outside address adopted',
  'addresses given to the parent',
  'the gateway allocated',
  'an edge allocated',
  'all_usable must stay on',
  'details carried over',
  'no-network-matches',
  'networks-full',
  'allocation.create passed over a full network',
  'network.create passed over a full network',
  'a holder found among several networks',
  'an address from a network that inherits its site',
  'a VLAN named',
  'a VLAN number skipped',
  'reservation.add created a kept address',
  'a taken address not kept',
  ...[
    'the next address',
    'a run',
    'a block',
    'a block of a pool',
    'a child network',
    'an address from a range',
  ].map(choice => `${choice} passed over a kept address`),
  ...[
    'allocation.create',
    'allocation.move',
    'allocation.restore',
    'reservation.convert',
    'dhcp.lease',
  ].map(type => `${type} converted a kept address`),
  ...[
    ...['create', 'restore'].map(verb => `allocation.${verb}`),
    ...['create', 'place', 'cancel'].map(verb => `reservation.${verb}`),
    ...['create', 'resize', 'split', 'merge', 'move', 'delete'].map(verb => `network.${verb}`),
    ...['range.create', 'range.update', 'pool.delete', 'region.retire'],
  ].map(type => `${type} cancelled a kept address`),
  ...['create', 'resize', 'split', 'merge', 'move', 'delete'].map(
    verb => `network.${verb} moved a kept address`,
  ),
  ...['create', 'update'].map(verb => `subnet.${verb} made a kept address the gateway`),
  'a kept address no longer usable',
  'a kept address not leased',
]

/** Counts the special cases that involve subnets and reservations. */
export function noteOffice({ action, n, before, after }: Change): void {
  // Kept addresses have their own cases, and must not stand in for other reservations.
  if (after?.kept) return
  if (action.startsWith('reservation.')) note(action)
  if (action === 'reservation.converted' && after?.made_network_id != null) note('became a region')
  // It was reserved outside all networks, and a network has now been created around it.
  if (action === 'reservation.moved' && before?.network_id === null) note('waited and moved in')
  const gone = before?.gateway != null && after?.gateway === null
  // A pool was deleted, but its network stays because it is also a subnet.
  if (action === 'pool.deleted' && after?.vlan_id !== undefined) note('network kept')
  if (action === 'network.updated' && n > 0 && gone) note('gateway moved')
}

export function noteRegion({ action, regionId, before, after }: Change): void {
  const became = before?.region_name === undefined && after?.region_name !== undefined
  if (action === 'network.updated' && became) note('a network became a region')
  if (action === 'pool.deleted' && after?.region_name !== undefined) note('a region kept')
  const isInside = regionId !== undefined && after?.network_id !== regionId
  if (action === 'allocation.created' && isInside) note('a host of a network inside a region')
}

export function noteRetirement(changes: readonly Change[]): void {
  const actions = new Set(changes.filter(({ after }) => !after?.kept).map(({ action }) => action))
  if (!actions.has('network.deleted')) return
  if (actions.has('allocation.released')) note('hosts went with their region')
  if (actions.has('reservation.cancelled')) note('reservations went with their region')
}

/** The case to count. `retried`: a node resent the request. `replayed`: the outcome came from an idempotency key. */
export function outcomeName(request: Request, outcome: Outcome, revision: number): string {
  if (outcome.revision !== revision) return 'retried'
  if (outcome.originalRevision !== revision) return 'replayed'
  if (outcome.ok && outcome.result.type === 'conversion' && outcome.result.allocation !== null) {
    if (!outcome.result.reservation.isKept) note('became a host')
  }
  const { command } = request
  if (outcome.ok && command.type === 'region.create' && 'country' in command.place) {
    note('the next region of a country')
  }
  if (outcome.ok) return command.type
  const { refusal } = outcome
  note(`${command.type} ${refusal.code}`)
  if (refusal.code === 'invalid' && refusal.field === 'all_usable') note('all_usable must stay on')
  if (refusal.code === 'address-taken') note(`taken by a ${refusal.holder.kind}`)
  return refusal.code === 'step-refused' ? `step ${refusal.refusal.code}` : refusal.code
}

/** Counts what a command took along to another network or VRF. */
export function noteMove({ type }: Command, { action, before, after }: Change): void {
  if (action === 'reservation.moved' && !after?.kept) note(`${type} moved a reservation`)
  if (action === 'range.moved') note(`${type} moved a range`)
  const isRouted = action.startsWith('network.') && after?.gateway != null
  const hasMoved = before?.gateway !== after?.gateway || before?.vrf_id !== after?.vrf_id
  if (isRouted && hasMoved) note(`${type} moved a gateway`)
  if (action !== 'allocation.moved') return
  if (after?.held_until !== null) note(`${type} moved a hold`)
  else note(`${type} moved ${after.allocated_cidr === null ? 'an address' : 'a block'}`)
}

export function noteRestore({ action, before, after }: Change): void {
  if (action !== 'allocation.restored') return
  const isInOtherVrf = before?.vrf_id !== after?.vrf_id
  if (isInOtherVrf) note('restored into another VRF')
  if (before?.network_id === after?.network_id) return
  note(`restored into another network${isInOtherVrf ? ' and VRF' : ''}`)
  if (before?.allocated_cidr !== null) note('a block restored into another network')
  if (before?.held_until !== null) note('a hold restored into another network')
}
