// Undoes a resize, move, split or merge by the opposite command, which takes the networks' contents back with it.

import {
  type Image,
  type Merge,
  mergeIn,
  networkRange,
  parseCidr,
  rangeContains,
  type TransactionStep,
} from '../../../ledger/index.js'
import { because, isFailure, type Reason, type Why } from '../../../lib/index.js'
import type { Reads } from '../../../store/index.js'
import { occupantPages } from '../../addresses/addresses.js'
import { Refused, ServiceRefused } from '../../refusals.js'
import { createdKindOf, inRemovalOrder } from './creations.js'
import { undoDefinition } from './definitions.js'
import { aroundShrinking } from './dhcp.js'
import { changedFields, SOURCE_FIELDS, undoNetworkEdit, wasMarkedByImport } from './edits.js'
import { undoGrant } from './grants.js'
import { keepAgain } from './reservations.js'
import type { NetChange } from './steps.js'

type Opposite = Extract<
  TransactionStep,
  { type: 'network.resize' | 'network.move' | 'network.merge' }
>

type PartialPlan = {
  readonly steps: readonly TransactionStep[]
  readonly rest: readonly NetChange[]
}

const PLACE_FIELDS: ReadonlySet<string> = new Set([
  'network_id',
  'vrf_id',
  'kept_mask',
  'revision',
  ...SOURCE_FIELDS,
])

/**
 * @returns the opposite commands, and the changes that they do not undo
 * @throws ServiceRefused
 */
export function undoReshaping(reads: Reads, changes: readonly NetChange[]): PartialPlan {
  const networks = changes.filter(({ entity }) => entity === 'network')
  const merge = mergeIn(networks)
  if (merge !== null) return undoMerge(changes, merge)
  const deleted = networks.find(({ before, after }) => before !== null && after === null)
  if (deleted !== undefined) throw notUndoable(whyNotRestored(deleted, networks))
  const reshaped = networks.filter(change => differs(change, 'cidr') || differs(change, 'vrf_id'))
  if (reshaped.length === 0) return aroundCreations(changes)
  const parts = networks.filter(
    ({ before, after }) => before === null && reshaped.some(whole => contains(whole.before, after)),
  )
  const ids = new Set([...reshaped, ...parts].map(({ id }) => id))
  for (const { id, revision } of [...reshaped, ...parts])
    if (reads.network(id)?.revision !== revision) throw changedSince(revision)
  const moved = new Set(changes.filter(hasOnlyMoved))
  for (const { before } of moved)
    if (!ids.has(Number(before?.network_id)))
      throw notUndoable(
        `the network adopted ${before?.cidr ?? before?.ip ?? before?.first}, which was not its own`,
      )
  const steps = reshaped.flatMap(change => {
    const others = parts.filter(part => contains(change.before, part.after))
    return others.length > 0
      ? undoSplit(reads, change, others)
      : undoResizeAndMove(reads, change, reshaped)
  })
  const isUndone = (change: NetChange) =>
    moved.has(change) ||
    change.entity === 'grant' ||
    (change.entity === 'network' && ids.has(change.id))
  const grants = changes.filter(({ entity }) => entity === 'grant').map(undoGrant)
  return { steps: [...grants, ...steps], rest: changes.filter(change => !isUndone(change)) }
}

/** The ledger restores the networks, and gives them their contents. */
function undoMerge(changes: readonly NetChange[], { id, formers }: Merge): PartialPlan {
  const { revision } = changes[0] as NetChange
  const ids = new Set(formers.map(image => image.id))
  const grants = changes.filter(({ entity }) => entity === 'grant')
  const others = changes.filter(
    change => change.entity !== 'grant' && !(change.entity === 'network' && ids.has(change.id)),
  )
  const { steps, rest } = withoutArrivals(others, new Set([id]))
  const merge = { type: 'merge.undo', id, ifRevision: revision, revision } as const
  return { steps: [...grants.map(undoGrant), merge, ...steps], rest }
}

/** The step that removes a new network also gives back what the network adopted. */
function aroundCreations(changes: readonly NetChange[]): PartialPlan {
  const created = changes.filter(change => createdKindOf(change) === 'network')
  const { steps, rest } = withoutArrivals(changes, new Set(created.map(({ id }) => id)))
  return { steps, rest: inRemovalOrder(rest) }
}

/**
 * Leaves out what only moved into these networks.
 * @returns with the steps that keep the addresses again which the networks displaced, each in its former network
 */
function withoutArrivals(changes: readonly NetChange[], ids: ReadonlySet<unknown>): PartialPlan {
  if (ids.size === 0) return { steps: [], rest: changes }
  const isDisplaced = ({ entity, before, after }: NetChange): boolean =>
    entity === 'reservation' &&
    before?.status === 'active' &&
    after?.status === 'cancelled' &&
    Boolean(after.kept && !after.discovered)
  const hasArrived = (change: NetChange): boolean =>
    ids.has(change.after?.network_id) && hasOnlyMoved(change)
  return {
    steps: changes
      .filter(isDisplaced)
      .map(({ before }) => keepAgain(before as Image, Number(before?.network_id))),
    rest: changes.filter(change => !isDisplaced(change) && !hasArrived(change)),
  }
}

function whyNotRestored({ before }: NetChange, networks: readonly NetChange[]): Reason {
  const merged = networks.find(other => other.before !== null && contains(other.after, before))
  return merged === undefined
    ? because('undo-deleted', { cidr: String(before?.cidr) })
    : because('undo-merged', { cidr: String(before?.cidr), merged: String(merged.after?.cidr) })
}

function undoSplit(
  reads: Reads,
  { id, revision }: NetChange,
  parts: readonly NetChange[],
): TransactionStep[] {
  const others = parts.map(part => part.id)
  const merge = { type: 'network.merge', id, ifRevision: revision, others } as const
  checkAdoptsNothing(reads, merge, revision)
  // A merge checks only the first part's revision; these empty edits check the others'.
  const checks = others.map(
    id => ({ type: 'network.update', id, ifRevision: revision, set: {} }) as const,
  )
  return [...checks, merge]
}

/** One request may resize, move and edit a network, or resize and edit a pool. */
function undoResizeAndMove(
  reads: Reads,
  change: NetChange,
  reshaped: readonly NetChange[],
): TransactionStep[] {
  const { id, revision, before, after } = change
  const [cidr, vrfId] = [String(before?.cidr), Number(before?.vrf_id)]
  const marks = Object.fromEntries(SOURCE_FIELDS.map(field => [field, before?.[field] ?? null]))
  const edit = { ...change, after: { ...after, ...marks, cidr, vrf_id: vrfId } }
  const poolEdit = undoDefinition(edit)
  const edits = poolEdit === null ? undoNetworkEdit(edit) : [poolEdit]
  if (typeof edits === 'string') throw notUndoable(edits)
  const target = { id, ifRevision: revision }
  const opposites: Opposite[] = differs(change, 'cidr')
    ? [{ type: 'network.resize', ...target, cidr }]
    : []
  if (differs(change, 'vrf_id')) {
    if (hasNewContents(reads, change)) throw changedSince(revision)
    const vrf = reads.vrf(vrfId)?.name
    if (vrf === undefined) throw notUndoable(`the VRF that ${cidr} came from was deleted`)
    const goesAlong = reshaped.some(
      outer => outer !== change && outer.before?.vrf_id === vrfId && contains(outer.after, after),
    )
    if (!goesAlong) opposites.push({ type: 'network.move', ...target, vrf })
  }
  for (const command of opposites) checkAdoptsNothing(reads, command, revision)
  const steps = [
    ...edits.filter(step => 'set' in step && Object.keys(step.set).length > 0),
    ...opposites,
  ]
  // The network is edited while it is large, so that both gateways fit, and moved while it is small.
  if (!contains(after, { ...after, cidr })) steps.reverse()
  // Only the first step checks the revision, as that step changes it.
  return steps
    .flatMap(step => aroundShrinking(reads, step))
    .map((step, index) => (index === 0 ? step : { ...step, ifRevision: null }))
}

/** Whatever came since, into the network or into the space that it left, is not the undo's to take along. */
function checkAdoptsNothing(reads: Reads, command: Opposite, revision: number): void {
  const effects = reads.plan.effectsOf(command)
  if (isFailure(effects)) {
    if (effects.refusal.code === 'too-many-bytes') throw new Refused(effects.refusal)
    // The transaction reports any other refusal, unless an earlier step removes its cause.
    return
  }
  const { allocations, reservations, ranges } = effects.adopted
  const isNewer = ({ id }: { readonly id: number }) => reads.network(id)?.revision !== revision
  if (allocations + reservations + ranges > 0 || effects.changed.some(isNewer))
    throw changedSince(revision)
}

/** It stops at the first newer row. The older ones were moved, so they fitted into one change. */
function hasNewContents(reads: Reads, { id, revision, after }: NetChange): boolean {
  const isNewer = (row: { readonly revision: number }): boolean => row.revision > revision
  const range = rangeOf(after)
  for (const page of range === null ? [] : occupantPages(reads, id, range))
    for (const occupant of page) {
      if ('allocation' in occupant && isNewer(occupant.allocation)) return true
      if ('reservation' in occupant && isNewer(occupant.reservation)) return true
    }
  return reads.plan.rangesOf(id).some(isNewer)
}

function hasOnlyMoved({ entity, before, after }: NetChange): boolean {
  if (entity === 'network' || entity === 'zone' || before === null || after === null) return false
  // An address whose only detail is its kept mask shows its other details as empty instead of omitting them.
  const staysEmpty = (field: string): boolean => isEmpty(before[field]) && isEmpty(after[field])
  return (
    !wasMarkedByImport({ before, after }) &&
    changedFields(before, after).every(field => PLACE_FIELDS.has(field) || staysEmpty(field))
  )
}

function isEmpty(value: unknown = null): boolean {
  return value === null || (typeof value === 'object' && Object.keys(value).length === 0)
}

function differs({ before, after }: NetChange, field: string): boolean {
  return before !== null && after !== null && before[field] !== after[field]
}

function contains(outer: Image | null, inner: Image | null): boolean {
  const [around, within] = [rangeOf(outer), rangeOf(inner)]
  if (around === null || within === null || outer?.vrf_id !== inner?.vrf_id) return false
  return around.family === within.family && rangeContains(around, within)
}

function rangeOf(network: Image | null) {
  const cidr = parseCidr(String(network?.cidr))
  return isFailure(cidr) ? null : { family: cidr.family, ...networkRange(cidr) }
}

const notUndoable = (why: Why) => new ServiceRefused({ code: 'not-undoable', why })
const changedSince = (revision: number) => new ServiceRefused({ code: 'changed-since', revision })
