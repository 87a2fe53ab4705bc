// Lists the history by action. An action is everything that one request changed, which is one revision.
import {
  type Change,
  type Cidr,
  DELETED_WITH_NETWORK,
  networkRange,
  parseCidr,
  type SiteChange,
} from '../../../ledger/index.js'
import { assert, isFailure, tagValue, valueAt } from '../../../lib/index.js'
import type { ChangeQuery, SampledChange } from '../../../store/index.js'
import type { Access } from '../../access.js'
import { ANY_CHANGE } from './search-changes.js'

export type ActionChange = SampledChange & {
  /** The name of the site that the action deleted or restored. Only one change of an action has it. */
  readonly site?: string
}

export type ActionPage = {
  /** Each action is a sample of its changes. Both are newest first. */
  readonly actions: readonly (readonly ActionChange[])[]
  readonly hasMore: boolean
}

/** Limits a search to the changes of one revision. */
export function inRevision(revision: number): Pick<ChangeQuery, 'fromRevision' | 'olderThan'> {
  return { fromRevision: revision, olderThan: { revision: revision + 1, n: 0 } }
}

/**
 * Reads up to `query.limit` actions, or fewer if they are very large.
 * @throws the errors of the search index
 */
export async function readActions(
  access: Access,
  query: Omit<ChangeQuery, 'skip'>,
  signal: AbortSignal,
): Promise<ActionPage> {
  const { store } = access.service.internal
  const sampled = { skip: 0, byRevision: true }
  const found = await access.view.searchIndex.changes({ ...query, ...sampled }, signal)
  const byRevision = new Map<number, ActionChange[]>()
  for (const change of found.rows) valueAt(byRevision, change.revision, []).push(change)
  let recorded: ReadonlySet<number> | undefined
  for (const [revision, changes] of byRevision) {
    // The name comes from a change that the caller sees. The outermost network of a site always has the label.
    const named = changes.find(change => siteLabelOf(change) !== null)
    if (named === undefined) continue
    recorded ??= revisionsOfDeletions(store.reads.rows.siteChanges.all())
    if (!recorded.has(revision)) {
      if (!mayBeOfDeletion(named)) continue
      // A part of a network's deletion can look like a site's, so this ignores the caller's filters and scope.
      const whole = { ...ANY_CHANGE, ...inRevision(revision), ...sampled }
      if (!provesSiteDeletion((await store.searchIndex.changes(whole, signal)).rows)) continue
    }
    const label = siteLabelOf(named) as string
    const site = store.reads.catalogue().tagNamed(`site=${label}`)?.details?.title ?? label
    changes[changes.indexOf(named)] = { ...named, site }
  }
  return { actions: [...byRevision.values()], hasMore: !found.totalIsExact }
}

/** Only the undo of a deletion creates a network that is older than the change. */
export function restoresNetwork({ action, after, timeMs }: Change): boolean {
  return action === 'network.created' && Date.parse(String(after?.created_at)) < timeMs
}

function mayBeOfDeletion(change: Change): boolean {
  return change.action === 'network.deleted' || restoresNetwork(change)
}

/** The site label of the network that the change deletes or creates. */
function siteLabelOf({ action, before, after }: Change): string | null {
  if (action !== 'network.deleted' && action !== 'network.created') return null
  const tags = (after ?? before)?.tags
  return Array.isArray(tags) ? tagValue(tags, 'site') : null
}

/** The revisions that deleted a site, and those that undid such a deletion. */
function revisionsOfDeletions(changes: readonly SiteChange[]): ReadonlySet<number> {
  const deletions = changes.filter(({ newName }) => newName === null)
  return new Set(deletions.flatMap(({ id, undoneBy }) => [id, undoneBy ?? id]))
}

/**
 * Recognizes a site's deletion, or its undo, that the ledger has no record of, as before command version 20. Only
 * the deletions of a site and of a network with its contents end hosts and reservations with `DELETED_WITH_NETWORK`.
 * The latter never touches a VLAN, or a network outside the one that it names, which comes last.
 * @param changes a sample of one revision, newest first
 */
function provesSiteDeletion(changes: readonly Change[]): boolean {
  const hasContents = changes.some(({ action, before, after }) => {
    const ended = /\.(released|cancelled)$/.test(action) ? after : before
    return (ended?.release_reason ?? ended?.cancel_reason) === DELETED_WITH_NETWORK
  })
  const [outermost, ...others] = changes.filter(mayBeOfDeletion)
  if (!hasContents || outermost === undefined) return false
  const hasVlans = changes.some(({ entity }) => entity === 'number' || entity === 'number-pool')
  return hasVlans || others.some(other => !contains(outermost, other))
}

function contains(outer: Change, inner: Change): boolean {
  const [around, within] = [placeOf(outer), placeOf(inner)]
  const { first, last } = networkRange(around)
  const isSameSpace = around.vrfId === within.vrfId && around.family === within.family
  return isSameSpace && first <= within.first && within.first <= last
}

function placeOf({ before, after }: Change): Cidr & { readonly vrfId: unknown } {
  const image = after ?? before
  const cidr = parseCidr(String(image?.cidr))
  assert(!isFailure(cidr), "a network's change has its CIDR")
  return { ...cidr, vrfId: image?.vrf_id }
}
