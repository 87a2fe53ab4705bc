// Finds the change that expresses an action's purpose, and those that only follow from it. Every list of changes here
// is a sample of one action, newest first.
import type { Change, ChangeAction, Image } from '../../../ledger/index.js'
import { isMarkedHidden } from '../../../lib/index.js'
import { type ActionChange, restoresNetwork } from '../../../service/index.js'
import { imageOf } from './names.js'

/** These deletions also end or edit what belongs to the object. The first that an action has names it. */
const CASCADING_DELETIONS: readonly ChangeAction[] = [
  'vrf.deleted',
  'network.deleted',
  'number-pool.deleted',
  'zone.deleted',
  'source.deleted',
  'user.deleted',
  'team.deleted',
]

/** These usually only make way for another change, or report it. */
const SUPPORTING: ReadonlySet<ChangeAction> = new Set([
  'tag.created',
  'allocation.hold-ended',
  'reservation.converted',
  'notification.created',
  'alert.raised',
  'alert.changed',
  'alert.resolved',
  'job.completed',
])

/** The number of changes that a sample stands for. */
export function countOf(changes: readonly ActionChange[]): number {
  return changes.reduce((sum, { omitted = 0 }) => sum + 1 + omitted, 0)
}

/** @param changes not empty */
export function mainChangeOf(changes: readonly ActionChange[]): ActionChange {
  const newest = (wanted: ChangeAction) => changes.find(({ action }) => action === wanted)
  const own = changes.filter(change => !isSupporting(change))
  return (
    changes.find(({ site }) => site !== undefined) ??
    newest('site.renamed') ??
    newest('cluster.created') ??
    changes.findLast(isReshaping) ??
    // Nested networks are deleted and restored first, so the newest change is that of the outermost.
    changes.find(restoresNetwork) ??
    CASCADING_DELETIONS.flatMap(wanted => own.find(({ action }) => action === wanted) ?? [])[0] ??
    changes.findLast(({ action }) => action === 'network.created') ??
    changes.findLast(({ entity }) => entity === 'vrf') ??
    changes.findLast(changesScope) ??
    changes.findLast(change => isArrival(change) && renumberingOf(change, changes) !== null) ??
    own.findLast(({ entity }) => entity === 'user' || entity === 'zone') ??
    mostFrequentOf(own.length > 0 ? own : changes)
  )
}

/** The oldest change of the most frequent kind. */
function mostFrequentOf(changes: readonly ActionChange[]): ActionChange {
  const frequencyOf = (change: ActionChange): number =>
    countOf(changes.filter(({ action }) => action === change.action))
  return changes.reduceRight((best, each) => (frequencyOf(each) > frequencyOf(best) ? each : best))
}

function isSupporting(change: Change): boolean {
  const isHiddenPool =
    change.entity === 'number-pool' &&
    isMarkedHidden(imageOf(change).custom_fields as Image | undefined)
  return SUPPORTING.has(change.action) || isHiddenPool || isReverseZone(change)
}

/** Whether the change only follows from the main one, so that the title covers it. */
export function followsFrom(
  main: ActionChange,
  change: ActionChange,
  changes: readonly Change[],
): boolean {
  if (change === main) return false
  const coversAll = main.action === 'site.renamed' || main.action === 'cluster.created'
  if (coversAll || main.site !== undefined) return true
  if (isReshaping(main)) return !isReshaping(change)
  if (isSupporting(change)) return !isSupporting(main)
  if (main.entity === 'vrf') return change.entity === 'number'
  if (main.entity !== 'network')
    return isArrival(main) && !isArrival(change) && renumberingOf(change, changes) !== null
  if (change.entity !== 'network') return change.action.endsWith('.moved')
  // Creating or deleting a network also updates its pool or its parent.
  return !isEdit(main) && isEdit(change)
}

/** Whether a network got another CIDR or VRF: by a resize, split, merge or move. */
export function isReshaping({ entity, before, after }: Change): boolean {
  if (entity !== 'network' || before === null || after === null) return false
  return before.cidr !== after.cidr || before.vrf_id !== after.vrf_id
}

export function isReverseZone(change: Change): boolean {
  return change.entity === 'zone' && /\.(in-addr|ip6)\.arpa$/.test(String(imageOf(change).name))
}

/** A DHCP scope is stored as a part of its network. */
export function changesScope({ action, before, after }: Change): boolean {
  if (action !== 'network.updated' || before === null || after === null) return false
  return Object.keys({ ...before, ...after }).some(
    name =>
      name.startsWith('dhcp_') && JSON.stringify(before[name]) !== JSON.stringify(after[name]),
  )
}

/**
 * A host gets another address, or by an undo its former one, through a release and an allocation.
 * @returns null unless the change is one of the two
 */
export function renumberingOf(
  change: Change,
  changes: readonly Change[],
): { readonly from: string; readonly to: string } | null {
  const { action, revision, before, after } = change
  const ip = String(after?.ip)
  // An allocation keeps its `moved_from`, so a plain release has it too. Only an undo also restores that address.
  const ifAlso = (other: ChangeAction, address: unknown): unknown =>
    changes.some(each => each.revision === revision && each.action === other) && address
  if (action === 'allocation.released') {
    const to = after?.moved_to ?? ifAlso('allocation.restored', before?.moved_from)
    return to ? { from: ip, to: String(to) } : null
  }
  if (!isArrival(change)) return null
  const from = before ? ifAlso('allocation.released', before.moved_to) : after?.moved_from
  return from ? { from: String(from), to: ip } : null
}

function isArrival({ action }: Change): boolean {
  return action === 'allocation.created' || action === 'allocation.restored'
}

function isEdit({ before, after }: Change): boolean {
  return before !== null && after !== null
}
