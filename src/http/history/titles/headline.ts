// Derives a title from the changes of an action or a revision. Every list of changes here is a sample, newest first.
import type { Change, ChangeAction } from '../../../ledger/index.js'
import type { ActionTitle, TitleVerb } from '../../../lib/index.js'
import { type ActionChange, containsNetwork, restoresNetwork } from '../../../service/index.js'
import { clusterTitleOf } from './cluster-titles.js'
import {
  countOf,
  followsFrom,
  isReshaping,
  isReverseZone,
  mainChangeOf,
  renumberingOf,
} from './main-change.js'
import { imageOf, type Names, textOf } from './names.js'
import { plainKindOf, plainVerbOf, wordsOf } from './words.js'

/** A split or a merge names this many of its networks. */
const PARTS_NAMED_MAX = 4

export type Headline = { readonly main: ActionChange; readonly title: ActionTitle }

/** @param changes not empty @param isCut whether the action has further changes, which the sample does not count */
export function headlineOf(
  changes: readonly ActionChange[],
  names: Names,
  isCut = false,
): Headline {
  const main = mainChangeOf(changes)
  const uncovered = changes.filter(change => !followsFrom(main, change, changes))
  const peers = peersOf(main, uncovered)
  const count = objectCountOf(peers)
  const isPlural = count > 1
  const title = isPlural
    ? pluralTitleOf(peers, changes, { names, count, isCut })
    : singleTitleOf(main, changes, names)
  const moreCount = objectCountOf(uncovered) - count
  if (moreCount === 0) return { main, title }
  const fields = { ...title.fields, more_count: moreCount }
  return { main, title: { ...title, fields } as ActionTitle }
}

/** The changes that did the same as the main one, including it, if a plural title suits them. */
function peersOf(main: ActionChange, changes: readonly ActionChange[]): readonly ActionChange[] {
  const peers = changes.filter(({ action }) => action === main.action)
  const takesNestedAlong = main.action === 'network.deleted' || restoresNetwork(main)
  const isOneTree = takesNestedAlong && peers.every(peer => containsNetwork(main, peer))
  const hasNoPlural =
    main.entity === 'cluster' || main.action.startsWith('user.log') || isReshaping(main)
  return isOneTree || hasNoPlural ? [main] : peers
}

/** An object that the sample shows twice counts once. */
function objectCountOf(changes: readonly ActionChange[]): number {
  const objects = new Set(changes.map(({ entity, entityId }) => `${entity} ${entityId}`))
  return countOf(changes) - changes.length + objects.size
}

function pluralTitleOf(
  peers: readonly Change[],
  changes: readonly Change[],
  {
    names,
    count,
    isCut,
  }: { readonly names: Names; readonly count: number; readonly isCut: boolean },
): ActionTitle {
  const [one] = peers as [Change]
  const verbOf = (peer: Change): TitleVerb =>
    renumberingOf(peer, changes) === null ? wordsOf(peer, names).verb : 'moved'
  const verb = sharedValueOf(peers.map(verbOf)) ?? plainVerbOf(one)
  const kind = sharedValueOf(peers.map(peer => wordsOf(peer, names).kind)) ?? plainKindOf(one)
  // The changes that the sample leaves out need not be leases too.
  const fields = { verb, kind: kind === 'lease' ? 'address' : kind, count } as const
  return { code: 'objects', fields: isCut ? { ...fields, count_is_minimum: true } : fields }
}

function sharedValueOf<Value>(values: readonly Value[]): Value | undefined {
  return new Set(values).size === 1 ? values[0] : undefined
}

function singleTitleOf(
  main: ActionChange,
  changes: readonly ActionChange[],
  names: Names,
): ActionTitle {
  const { action, entity, site } = main
  const image = imageOf(main)
  if (site !== undefined) {
    const verb = main.after === null ? 'deleted' : 'restored'
    return { code: 'object', fields: { verb, kind: 'site', subject: site } }
  }
  if (action === 'user.logged-in') return { code: 'signed-in', fields: {} }
  if (action === 'user.login-failed') return { code: 'sign-in-failed', fields: {} }
  if (isReshaping(main)) return reshapingTitleOf(main, changes, names)
  if (entity === 'grant' && image.scope_kind) return grantTitleOf(main, names)
  const renumbering = renumberingOf(main, changes)
  if (renumbering !== null)
    return { code: 'host-moved', fields: { subject: textOf(image.hostname), ...renumbering } }
  return clusterTitleOf(main) ?? objectTitleOf(main, changes, names)
}

function objectTitleOf(main: Change, changes: readonly ActionChange[], names: Names): ActionTitle {
  const { action, entity } = main
  const image = imageOf(main)
  const words = wordsOf(main, names)
  const { verb: _, ...named } = words
  const { subject = '' } = words
  const sourceCode = sourceCodeOf(main)
  if (sourceCode !== null) return { code: sourceCode, fields: named }
  if (entity === 'number')
    return { code: 'number', fields: { ...words, pool: String(image.pool_name) } }
  const to = action.endsWith('.moved') ? names.of('network', image.network_id) : undefined
  if (to !== undefined) return { code: 'moved-to-network', fields: { ...named, to } }
  const heir = action === 'network.deleted' ? heirOf(main, changes, names) : undefined
  if (heir !== undefined) return { code: 'dissolved', fields: { subject, to: heir } }
  const count = countOf(changes.filter(isReverseZone))
  if (action === 'zone.created' && !isReverseZone(main) && count > 0)
    return { code: 'zone-with-reverse', fields: { subject, count } }
  return { code: 'object', fields: words }
}

/** Recognizes an edit by which an import source adopts an object, or sets or clears its missing mark. */
function sourceCodeOf({ action, before, after }: Change) {
  if (!action.endsWith('.updated') || !before || !after?.source_id) return null
  if (before.source_id !== after.source_id) return 'source-adopted'
  if (Boolean(before.missing_since) === Boolean(after.missing_since)) return null
  return after.missing_since ? 'source-missing' : 'source-listed'
}

/** The CIDR of the network to which a deleted one left its contents. */
function heirOf(deleted: Change, changes: readonly Change[], names: Names): string | undefined {
  const moved = changes.find(
    ({ action, before }) => action.endsWith('.moved') && before?.network_id === deleted.entityId,
  )
  return moved?.after ? names.of('network', moved.after.network_id) : undefined
}

function reshapingTitleOf(
  { before, after }: Change,
  changes: readonly ActionChange[],
  names: Names,
): ActionTitle {
  const [from, to] = [String(before?.cidr), String(after?.cidr)]
  const partsOf = (wanted: ChangeAction, own: string) => {
    const others = changes.filter(({ action }) => action === wanted).reverse()
    const networks = [own, ...others.map(other => String(imageOf(other).cidr))]
    return { networks: networks.slice(0, PARTS_NAMED_MAX), count: 1 + countOf(others) }
  }
  const merged = partsOf('network.deleted', from)
  if (merged.count > 1) return { code: 'merged', fields: { subject: to, ...merged } }
  const parts = partsOf('network.created', to)
  if (parts.count > 1) return { code: 'split', fields: { subject: from, ...parts } }
  return before?.vrf_id === after?.vrf_id
    ? { code: 'resized', fields: { subject: from, to } }
    : { code: 'moved-to-vrf', fields: { subject: from, to: names.orId('vrf', after?.vrf_id) } }
}

function grantTitleOf(change: Change, names: Names): ActionTitle {
  const image = imageOf(change)
  const { scope_kind: kind, scope_id: id } = image
  const holder = image.team_id
    ? { team: names.orId('team', image.team_id) }
    : { user: names.orId('user', image.user_id) }
  const scope = {
    ...(kind === 'number-pool' && { pool: names.orId(kind, id) }),
    ...(kind === 'zone' && { zone: names.orId(kind, id) }),
    ...((kind === 'vrf' || kind === 'cidr') && { vrf: names.orId('vrf', id) }),
    cidr: textOf(image.scope_cidr),
  }
  const code = change.action === 'grant.created' ? 'grant-given' : 'grant-revoked'
  return { code, fields: { ...holder, level: String(image.level), ...scope } }
}
