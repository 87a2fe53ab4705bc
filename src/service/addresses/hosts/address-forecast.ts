// Works out what the steps of a command would make of existing addresses, as far as the inventory depends on it. Each
// step builds on the earlier ones, so the result does not depend on how a change is divided into steps.
import {
  type Allocation,
  type Cidr,
  type Command,
  type CustomFields,
  currentVrfId,
  type HostChange,
  isImportedLease,
  isLease,
  type Network,
  type NetworkLookup,
  networkRange,
  parseAddress,
  parseCidr,
  rangeContains,
} from '../../../ledger/index.js'
import { isFailure } from '../../../lib/index.js'
import type { Reads } from '../../../store/index.js'
import { lookupOf } from '../../history/undo/reads.js'
import type { View } from '../../view.js'
import { networksWithin } from '../../visibility/visibility.js'
import type { Step } from './command-steps.js'

const PAGE_ROWS = 128

/** The `details` of `after` are null if a step may have lifted what kept its name out of the inventory. */
export type AddressChange = HostChange & {
  /** The custom fields that return with an address that is not live now. */
  readonly returningFields: CustomFields
  /** The index of the last step that changed the address. */
  readonly step: number
}

/** Whether the step can give an existing address a full name that it does not have now. */
export function mayChangeName(step: Step, reads: Reads): boolean {
  switch (step.type) {
    case 'allocation.restore':
    case 'allocation.move':
    case 'network.move':
      return true
    case 'allocation.update':
    case 'host.update':
      return step.set.hostname !== undefined || isStoredAs(isImportedLease, step.id, reads)
    case 'allocation.renew':
      return isStoredAs(isLease, step.id, reads)
    default:
      return false
  }
}

export class AddressForecast {
  readonly #changes = new Map<number, AddressChange>()
  /** The new addresses that moves create. Their ids are not known yet. */
  readonly #moved: AddressChange[] = []
  /** The VRFs to which steps move networks. */
  readonly #destinationVrfIds = new Set<number>()
  /** The CIDRs that earlier steps have given to networks, by network id. */
  readonly #resized = new Map<number, Cidr>()
  readonly #lookup: NetworkLookup

  /** @param view the unscoped view */
  constructor(private readonly view: View) {
    this.#lookup = lookupOf(view)
  }

  /** Whether a later step could refer to an address that a move creates, by guessing its id. */
  get hasMoved(): boolean {
    return this.#moved.length > 0
  }

  /** Yields where the caller may pause. */
  *apply(step: Step, index: number): Generator<null> {
    const { reads } = this.view
    if (step.type === 'network.move') return yield* this.#moveNetwork(step, index)
    if (step.type === 'network.resize') {
      const cidr = parseCidr(step.cidr)
      if (!isFailure(cidr)) this.#resized.set(step.id, cidr)
    }
    const id = addressIdOf(step)
    const isRelevant = id !== null && (this.#changes.has(id) || mayChangeName(step, reads))
    const known = isRelevant ? this.#changeOf(id) : null
    if (known === null) return
    const change = { ...known, step: index }
    if (step.type === 'allocation.move') {
      const after = { ...change.after, ...destinationOf(step, change.after, reads), details: null }
      this.#moved.push({ ...change, after, isRenamed: true })
    } else this.#changes.set(known.before.id, afterStep(change, step, reads))
  }

  /** If networks move, each address is listed once for every VRF in which it could end up. */
  *changes(): Generator<AddressChange> {
    for (const change of [...this.#changes.values(), ...this.#moved])
      for (const vrfId of new Set([change.after.vrfId, ...this.#destinationVrfIds]))
        yield { ...change, after: { ...change.after, vrfId } }
  }

  /** An ended address counts as live from its first step, because a concurrent request could restore it. */
  #changeOf(id: number): AddressChange | null {
    const known = this.#changes.get(id)
    if (known !== undefined) return known
    const before = this.view.reads.allocation(id)
    if (before === null) return null
    const unchanged = { before, after: before, returningFields: {}, isRenamed: false, step: 0 }
    if (before.status === 'allocated') return unchanged
    const vrfId = currentVrfId(this.#lookup, before) ?? before.vrfId
    return { ...unchanged, after: { ...asLive(before), vrfId } }
  }

  *#moveNetwork({ id, vrf }: Command<'network.move'>, step: number): Generator<null> {
    const { reads } = this.view
    const network = reads.network(id)
    const destination = reads.vrfNamed(vrf)
    if (network === null || destination === null) return
    const cidr = this.#resized.get(id)
    // A network that has grown also takes along the addresses that it adopted, in whichever VRF it was at that time.
    const vrfIds = new Set([network.vrfId, ...this.#destinationVrfIds])
    const sources =
      cidr === undefined
        ? networksWithin(reads, network.vrfId, network)
        : [...vrfIds].flatMap(vrfId => networksOverlapping(reads, vrfId, cidr))
    this.#destinationVrfIds.add(destination.id)
    for (const address of namedAddressesIn(sources, cidr ?? network, reads)) {
      const change = address && this.#changeOf(address.id)
      if (change) this.#changes.set(change.before.id, { ...change, step })
      yield null
    }
  }
}

/** The existing address whose name, fields or place the step can change. */
export function addressIdOf(step: Step): number | null {
  switch (step.type) {
    case 'allocation.restore':
    case 'allocation.move':
    case 'allocation.update':
    case 'host.update':
    case 'allocation.renew':
      return step.id
    default:
      return null
  }
}

function afterStep(change: AddressChange, step: Step, reads: Reads): AddressChange {
  const { before, after, returningFields } = change
  const renamed = { ...change, after: { ...after, details: null }, isRenamed: true }
  if (step.type === 'allocation.restore') {
    const becomesStatic = step.ttlMs !== undefined && isLease(after)
    const fields = before.status === 'allocated' ? {} : (before.details?.customFields ?? {})
    return { ...(becomesStatic ? renamed : change), returningFields: fields }
  }
  const edited = mayChangeName(step, reads) ? renamed : change
  if (step.type !== 'allocation.update' && step.type !== 'host.update') return edited
  const { hostname = after.hostname, customFields } = step.set
  const kept = Object.entries(returningFields).filter(([name]) => customFields?.[name] !== null)
  return {
    ...edited,
    after: { ...edited.after, hostname },
    returningFields: Object.fromEntries(kept),
  }
}

function asLive(address: Allocation): Allocation {
  return { ...address, status: 'allocated' }
}

function isStoredAs(test: (address: Allocation) => boolean, id: number, reads: Reads): boolean {
  const stored = reads.allocation(id)
  return stored !== null && test(asLive(stored))
}

/** The networks that can have an address of the CIDR, including the hidden one for addresses outside all networks. */
function networksOverlapping(reads: Reads, vrfId: number, cidr: Cidr): Network[] {
  return [
    ...reads.surroundings(vrfId, cidr, 0).containing,
    ...networksWithin(reads, vrfId, cidr),
    ...reads.plan.outsideNetworks(vrfId),
  ]
}

/** The networks' named addresses that lie in the CIDR. Yields null for other rows, so that the caller can pause. */
function* namedAddressesIn(
  networks: Iterable<Network>,
  cidr: Cidr,
  reads: Reads,
): Generator<Allocation | null> {
  const range = networkRange(cidr)
  const isWanted = (address: Allocation): boolean =>
    address.hostname !== null && address.family === cidr.family && rangeContains(range, address)
  for (const { id: networkId } of networks) {
    let page: readonly Allocation[] = []
    do {
      const afterId = page.at(-1)?.id ?? 0
      page = reads.allocationPage({ networkId, ended: false }, { afterId, limit: PAGE_ROWS })
      yield null
      yield* page.map(address => (isWanted(address) ? address : null))
    } while (page.length === PAGE_ROWS)
  }
}

/** Where a move puts the address, as far as that decides its zone and VRF. It also becomes the newest address. */
function destinationOf(
  { ip, vrf, networkId, rangeId }: Command<'allocation.move'>,
  before: Allocation,
  reads: Reads,
): Pick<Allocation, 'id' | 'vrfId' | 'first'> {
  const range = rangeId === null ? null : reads.plan.range(rangeId)
  const place = range ?? (networkId === null ? null : reads.network(networkId))
  const address = ip === null || range !== null ? null : parseAddress(ip)
  const namedVrf = vrf === null ? null : reads.vrfNamed(vrf)
  return {
    id: Number.MAX_SAFE_INTEGER,
    vrfId: place?.vrfId ?? namedVrf?.id ?? before.vrfId,
    first: address?.value ?? place?.first ?? before.first,
  }
}
