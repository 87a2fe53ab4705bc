// Who had an address at a given time, found by replaying the changes of everything that ever covered it.
import {
  type Address,
  addressBits,
  allocationImage,
  type Change,
  formatAddress,
  type Image,
  imageOf,
  Network,
  Reservation,
} from '../../ledger/index.js'
import type { ChangeQuery, Occupant, Reads } from '../../store/index.js'
import type { Access } from '../access.js'
import { TimeSlicer } from '../time-slicer.js'
import type { View } from '../view.js'
import { retainedChangesOf } from './undo/reads.js'

const CHANGES_PER_READ = 1000
const ANY_CHANGE = { userId: null, actions: null, entities: null, fromMs: null, beforeMs: null }

/** An occupant as history shows it. For a gateway, `id` and `image` are its network's. */
export type PastOccupant = {
  readonly kind: Occupant['kind']
  readonly id: number
  /** Where it was then. It differs from the VRF asked for if its network was moved here later. */
  readonly vrfId: number
  readonly image: Image
}

/** `sinceMs` is null if that was before the history's start, `untilMs` if it still lasts. */
export type Tenure = {
  /** null: nobody had it. */
  readonly occupant: PastOccupant | null
  readonly sinceMs: number | null
  readonly untilMs: number | null
}

type Question = { readonly vrfId: number; readonly address: Address; readonly atMs: number | null }
type Entity = Pick<Change, 'entity' | 'entityId'>
/** An entity's state at some time. `homeId` is the VRF in which it ended up, and which has its history. */
type Version = Entity & {
  readonly image: Image | null
  readonly vrfId: number
  readonly homeId: number
}
type Step = { readonly change: Change; readonly before: Version; readonly after: Version }

/** The time of the oldest change that is kept. @throws DamagedHistoryError if it is unreadable */
export function historyStartMs({ service }: Access): number | null {
  return service.nodeView.reads.changesAfter({ revision: 0, n: 0 }, 1)[0]?.timeMs ?? null
}

/**
 * @param question `atMs` is null for the present
 * @returns null if that is before the history's start, so that nobody can know
 */
export async function whoHad(
  access: Access,
  question: Question,
  signal: AbortSignal,
): Promise<Tenure | null> {
  const { atMs } = question
  // Read first: whatever changes from here on is then corrected by its change.
  const present = presentVersions(access.view.reads, question)
  const steps = await readSteps(access, question, signal)
  if (atMs !== null && atMs < (historyStartMs(access) ?? Infinity)) return null
  const oldest = [...present, ...steps.map(({ before }) => before).reverse()]
  const versions = new Map(oldest.map(version => [keyOf(version), version]))
  // By position, as times are out of order after the clock was set back.
  const lastPast = steps.findLastIndex(({ change }) => atMs === null || change.timeMs <= atMs)
  let occupant = occupantAmong(versions, question)
  let sinceMs = occupant && startOf(occupant)
  const slicer = new TimeSlicer(access.service.internal.clock, signal)
  for (const [index, { change, after }] of steps.entries()) {
    await slicer.pauseIfDue()
    versions.set(keyOf(after), after)
    // A revision is one step: a split takes a gateway from one network before it gives it to another.
    if (steps[index + 1]?.change.revision === change.revision) continue
    const next = occupantAmong(versions, question)
    const isHandedOver = identityOf(next) !== identityOf(occupant)
    if (index <= lastPast) [occupant, sinceMs] = [next, isHandedOver ? change.timeMs : sinceMs]
    else if (isHandedOver) return { occupant, sinceMs, untilMs: change.timeMs }
  }
  // A network that grows out of a scope takes its addresses along, and no change of theirs says so.
  const isOutOfSight =
    atMs === null &&
    access.visibility !== null &&
    !present.some(({ entityId }) => entityId === occupant?.id)
  return {
    occupant: isOutOfSight ? null : occupant,
    sinceMs: isOutOfSight && occupant ? null : sinceMs,
    untilMs: null,
  }
}

/** What covers the address now, in any network around it. History may have pruned all changes of these. */
function presentVersions(reads: Reads, { vrfId, address }: Question): Version[] {
  const { family, value } = address
  const place = { family, first: value, prefixLength: addressBits(family) }
  const { exact, containing } = reads.surroundings(vrfId, place, 0)
  const networks = exact === null ? containing : [...containing, exact]
  const occupants = [
    reads.plan.useOf(vrfId, address).occupant,
    ...networks.flatMap(({ id }) => reads.occupants(id, value, value, 1)),
  ]
  const version = (entity: Entity['entity'], image: Image): Version => {
    return { entity, entityId: Number(image.id), image, vrfId, homeId: vrfId }
  }
  return [
    ...networks.map(network => version('network', imageOf(Network, network))),
    ...occupants.flatMap(occupant => {
      if (occupant === null || occupant.kind === 'gateway') return []
      return occupant.kind === 'reservation'
        ? version('reservation', imageOf(Reservation, occupant.reservation))
        : version('allocation', allocationImage(occupant.allocation))
    }),
  ]
}

/** The address's changes, oldest first. They may be in any VRF, as history goes with a network that is moved. */
async function readSteps(
  access: Access,
  { address }: Question,
  signal: AbortSignal,
): Promise<Step[]> {
  const { view } = access
  const vrfIds = await view.searchIndex.vrfsWithChanges(address, signal)
  const slicer = new TimeSlicer(access.service.internal.clock, signal)
  const steps: Step[] = []
  for (const homeId of vrfIds) {
    const changes = await readChanges(view, { address, vrfId: homeId }, signal)
    const formerVrfIds = new Map<string, number>()
    for (const change of changes) {
      await slicer.pauseIfDue()
      const { entity, entityId } = change
      const version = (image: Image | null, vrfId: number): Version => {
        return { entity, entityId, image, vrfId: Number(image?.vrf_id ?? vrfId), homeId }
      }
      const after = version(change.after, formerVrfIds.get(keyOf(change)) ?? homeId)
      const before = version(change.before, vrfLeftBy(access, change) ?? after.vrfId)
      formerVrfIds.set(keyOf(change), before.vrfId)
      steps.push({ change, before, after })
    }
  }
  return steps.sort((a, b) => a.change.revision - b.change.revision || a.change.n - b.change.n)
}

/** Newest first. */
async function readChanges(
  view: View,
  filter: Pick<ChangeQuery, 'address' | 'vrfId'>,
  signal: AbortSignal,
): Promise<Change[]> {
  const changes: Change[] = []
  for (;;) {
    const last = changes.at(-1)
    const rest = last && { olderThan: { revision: last.revision, n: last.n } }
    const query = { ...ANY_CHANGE, ...filter, ...rest, skip: 0, limit: CHANGES_PER_READ }
    const { rows } = await view.searchIndex.changes(query, signal)
    changes.push(...rows)
    if (rows.length < CHANGES_PER_READ) return changes
  }
}

/** A reservation's images name no VRF, but its network's change in the same revision does. */
function vrfLeftBy({ service }: Access, { action, revision, before }: Change): number | null {
  if (action !== 'reservation.moved') return null
  // From the whole history, but only for an image that the caller is shown.
  const ofNetwork = retainedChangesOf(service.internal.store, revision).find(
    ({ entity, entityId }) => entity === 'network' && entityId === before?.network_id,
  )
  return ofNetwork?.before ? Number(ofNetwork.before.vrf_id) : null
}

/** Whoever was in the VRF, else whoever came to it later. Versions that occupy nothing are dropped on the way. */
function occupantAmong(versions: Map<string, Version>, question: Question): PastOccupant | null {
  const ip = formatAddress(question.address.family, question.address.value)
  const occupants: PastOccupant[] = []
  for (const [key, { entity, entityId: id, image, vrfId, homeId }] of versions) {
    const kind = image && kindOf(entity, image, ip)
    if (image === null || kind === null) versions.delete(key)
    else if ([vrfId, homeId].includes(question.vrfId)) occupants.push({ kind, id, vrfId, image })
  }
  const isAway = ({ vrfId }: PastOccupant) => Number(vrfId !== question.vrfId)
  return occupants.sort((a, b) => isAway(a) - isAway(b) || rankOf(a) - rankOf(b))[0] ?? null
}

function kindOf(entity: Entity['entity'], image: Image, ip: string): Occupant['kind'] | null {
  if (entity === 'network') return image.gateway === ip ? 'gateway' : null
  if (entity === 'reservation') return image.status === 'active' ? 'reservation' : null
  if (image.status === 'allocated') return 'allocation'
  return typeof image.held_until === 'string' ? 'hold' : null
}

/** Lowest for the most specific. A block can have networks inside, and a reserved CIDR reserved addresses. */
function rankOf({ kind, image }: PastOccupant): number {
  const order = ['allocation', 'hold', 'reservation', 'gateway']
  const cidr = kind === 'gateway' ? null : (image.allocated_cidr ?? image.cidr)
  if (typeof cidr !== 'string') return order.indexOf(kind)
  const hostBits = addressBits(6) - Number(cidr.split('/')[1])
  return (hostBits + 1) * order.length + order.indexOf(kind)
}

/** When it began by its own account, for one that is older than the history. */
function startOf({ kind, image }: PastOccupant): number | null {
  const { allocated_at, released_at, created_at } = image
  const starts = { allocation: allocated_at, hold: released_at, reservation: created_at }
  return kind === 'gateway' ? null : Date.parse(String(starts[kind]))
}

/** A gateway stays the same one when another network takes it over. */
function identityOf(occupant: PastOccupant | null): string {
  return occupant?.kind === 'gateway' ? 'gateway' : `${occupant?.kind} ${occupant?.id}`
}

function keyOf({ entity, entityId }: Entity): string {
  return `${entity} ${entityId}`
}
