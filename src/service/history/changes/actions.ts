// Lists the history by action or by revision. An action is what a user did in one step, and may have many revisions.
import {
  type ActionRevision,
  type Change,
  type Cidr,
  DELETED_WITH_NETWORK,
  networkRange,
  parseCidr,
  type SiteChange,
} from '../../../ledger/index.js'
import { assert, isFailure, lazy, tagValue, valueAt } from '../../../lib/index.js'
import type { ActionQuery, ActionSample, ChangeQuery, SampledChange } from '../../../store/index.js'
import { isOwnImport } from '../../access/ownership.js'
import type { Access } from '../../access.js'
import { ANY_CHANGE } from './search-changes.js'

export type ActionChange = SampledChange & {
  /** The name of the site that the action deleted or restored. Only one change of an action has it. */
  readonly site?: string
}

export type RevisionPage = {
  /** Each revision is a sample of its changes. Both are newest first. */
  readonly revisions: readonly (readonly ActionChange[])[]
  readonly hasMore: boolean
}

/** What the caller may know about the import that an action applied or undid. The other values are null. */
export type ActionImport = Pick<
  ActionRevision,
  'uid' | 'name' | 'rowCount' | 'sourceName' | 'isCopy'
> & { readonly isUndo: boolean }

/** An action as far as the caller may see it. `ActionSample` documents the shared fields. */
export type Action = {
  readonly changes: readonly ActionChange[]
  /** The oldest change. */
  readonly first: Change
  readonly isCut: boolean
  readonly import: ActionImport | null
  readonly undone: Action | null
}

const SAMPLED = { skip: 0, byRevision: true } as const

/** Limits a search to the changes of one revision. */
export function inRevision(revision: number): Pick<ChangeQuery, 'fromRevision' | 'olderThan'> {
  return { fromRevision: revision, olderThan: { revision: revision + 1, n: 0 } }
}

/**
 * Reads up to `query.limit` revisions, or fewer if they are very large.
 * @throws the errors of the search index
 */
export async function readRevisions(
  access: Access,
  query: Omit<ChangeQuery, 'skip'>,
  signal: AbortSignal,
): Promise<RevisionPage> {
  const found = await access.view.searchIndex.changes({ ...query, ...SAMPLED }, signal)
  const byRevision = new Map<number, SampledChange[]>()
  for (const change of found.rows) valueAt(byRevision, change.revision, []).push(change)
  const withSite = siteNamer(access, signal)
  const revisions: (readonly ActionChange[])[] = []
  for (const changes of byRevision.values()) revisions.push(await withSite(changes))
  return { revisions, hasMore: !found.totalIsExact }
}

/**
 * Reads up to `query.limit` actions, or fewer if they are very large.
 * @throws the errors of the search index
 */
export async function readActions(
  access: Access,
  query: ActionQuery,
  signal: AbortSignal,
): Promise<{ readonly actions: readonly Action[]; readonly nextBefore: number | null }> {
  const found = await access.view.searchIndex.actions(query, signal)
  const withSite = siteNamer(access, signal)
  const describe = async ({ changes, isCut, undone }: ActionSample): Promise<Action> => {
    const first = changes.at(-1) as SampledChange
    return {
      first,
      isCut,
      changes: await withSite(changes),
      import: importOf(access, first),
      undone: undone === undefined ? null : await describe(undone),
    }
  }
  const actions: Action[] = []
  for (const sample of found.actions) actions.push(await describe(sample))
  return { actions, nextBefore: found.nextBefore }
}

/**
 * The file's name and size are shown to those who may open the import. A confined caller does not even learn that
 * somebody else's changes came from an import.
 */
function importOf(access: Access, { revision, origin }: Change): ActionImport | null {
  const { reads } = access.service.internal.store
  const record = reads.actions.of(revision)
  if (record === null || (record.kind !== 'import' && record.kind !== 'import-undo')) return null
  const stored = reads.imports.import(record.uid ?? '')
  // The history outlives the import's record, which names its owner.
  const owner = stored ?? { userId: origin.userId ?? null, apiTokenId: null }
  const isOwn = isOwnImport(access, owner)
  if (!isOwn && access.visibility !== null) return null
  const { name, rowCount, sourceName, isCopy } = record
  return {
    isUndo: record.kind === 'import-undo',
    uid: isOwn ? (stored?.uid ?? null) : null,
    name: isOwn || isCopy ? name : null,
    rowCount: isOwn ? rowCount : null,
    sourceName,
    isCopy,
  }
}

/** @returns a function that sets `site` in a sample, which is newest first, if it deleted or restored a site */
function siteNamer(
  access: Access,
  signal: AbortSignal,
): (changes: readonly SampledChange[]) => Promise<readonly ActionChange[]> {
  const { store } = access.service.internal
  const recorded = lazy(() => revisionsOfDeletions(store.reads.rows.siteChanges.all()))
  return async changes => {
    // The name comes from a change that the caller sees. The outermost network of a site always has the label.
    const named = changes.find(change => siteLabelOf(change) !== null)
    if (named === undefined) return changes
    if (!recorded().has(named.revision)) {
      if (!mayBeOfDeletion(named)) return changes
      // A part of a network's deletion can look like a site's, so this ignores the caller's filters and scope.
      const whole = { ...ANY_CHANGE, ...inRevision(named.revision), ...SAMPLED }
      if (!provesSiteDeletion((await store.searchIndex.changes(whole, signal)).rows)) return changes
    }
    const label = siteLabelOf(named) as string
    const site = store.reads.catalogue().tagNamed(`site=${label}`)?.details?.title ?? label
    return changes.map(change => (change === named ? { ...named, site } : change))
  }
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
  return hasVlans || others.some(other => !containsNetwork(outermost, other))
}

/** Whether the network of one change contains that of another. */
export function containsNetwork(outer: Change, inner: Change): boolean {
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
