// Judges from history alone whether a caller changed only what their grants cover. Shares no code with the ledger's
// check, and knows nothing of commands.
import { isDeepStrictEqual } from 'node:util'
import {
  type Allocation,
  type Change,
  formatAddress,
  formatCidr,
  type Grant,
  type Image,
  type LedgerRows,
  type Level,
  type Narrowing,
  type Network,
  networkRange,
  parseAddress,
  parseCidr,
  type Scope,
  type User,
} from '../../../src/ledger/index.js'
import type { Reads } from '../../../src/store/index.js'
import type { Step } from './episode.js'
import { fieldsOf } from './undo/effects.js'

export type Spot =
  | { readonly pool: number }
  | { readonly zone: number }
  | { readonly vrf: number; readonly text: string }
export type Term = Pick<Grant, 'level' | 'ownOnly'> & { readonly scope: Scope | null }
export type LimitedTerm = Term & Pick<Grant, 'addressesMax' | 'prefixLengthMin'>
/** What the caller had before the step. */
export type Caller = {
  readonly id: number
  /** An admin or manager, who depends only on the narrowing of a token. */
  readonly isManager: boolean
  readonly terms: readonly LimitedTerm[]
  readonly narrowing: Narrowing | null
}

const UNLIMITED = { scope: null, ownOnly: false, addressesMax: null, prefixLengthMin: null }
const LEVELS = ['view', 'allocate', 'manage']
/** Of the caller's own account, or raised by the ledger itself. */
const PERSONAL = /^(user|api-token|webhook|preferences|filter|notification|rule|share)$/

export class ScopeJudge {
  /** Whether the last step changed the plan by grants. */
  wasByGrants = false
  /** The caller of the last step; null if their role allows every change. */
  lastCaller: Caller | null = null
  readonly #networks = new Map<number, Spot>()
  readonly #creators = new Map<string, number | undefined>()
  /** What an import creates belongs to the member who wrote it, whoever applies it. */
  readonly #authorsOfImports = new Map<string, number>()
  readonly #narrowingsOfImports = new Map<string, Narrowing | null>()

  constructor(private readonly rows: LedgerRows) {}

  /** Call before the step. @returns what to call after it, which throws if the step went too far */
  watch(step: Step): () => void {
    const caller = this.#callerOf(step)
    this.lastCaller = caller
    const { command, revision } = step
    return () => {
      this.wasByGrants = false
      if (command.type === 'import.create' && !this.#narrowingsOfImports.has(command.uid)) {
        this.#narrowingsOfImports.set(command.uid, caller?.narrowing ?? null)
        if (caller?.isManager === false) this.#authorsOfImports.set(command.uid, caller.id)
      }
      const author =
        command.type === 'import.advance' ? this.#authorsOfImports.get(command.uid) : undefined
      const changes = [...this.rows.changesOf(revision)]
      for (const change of changes) {
        const { action, entity, entityId, before, after, origin } = change
        if (command.type === 'deletion.undo' && action === 'network.created') {
          this.#creators.set(
            `network ${entityId}`,
            this.#restoredCreator(command.revision, entityId),
          )
        } else if (before === null) {
          const source =
            command.type === 'network.split' ? `network ${command.id}` : movedFrom(change, changes)
          const creator = source === null ? (author ?? origin.userId) : this.#creators.get(source)
          this.#creators.set(`${entity} ${entityId}`, creator)
        }
        const isSideEffect =
          dropsClientsName(change) ||
          keepsInheritedLabel(change, changes) ||
          onlyTakesBackContents(change, changes)
        if (caller !== null && !PERSONAL.test(entity) && !isSideEffect)
          this.#judge(caller, change, changes)
        if (action === 'network.deleted') this.#networks.delete(entityId)
        else if (entity === 'network' && after !== null)
          this.#networks.set(entityId, spotOfNetwork(after))
      }
    }
  }

  /** The creator that the deletion recorded, or else the user who deleted the network. */
  #restoredCreator(revision: number, id: number): number | undefined {
    const deletion = this.rows
      .changesOf(revision)
      .find(({ action, entityId }) => action === 'network.deleted' && entityId === id)
    return (deletion?.before?.creator_id as number | undefined) ?? deletion?.origin.userId
  }

  /** Whether the caller of the last step has nothing that lets them allocate at this address. */
  isOutOfReach({ vrfId: vrf, family, first }: Allocation): boolean {
    if (this.lastCaller === null) return false
    const { terms, narrowing } = this.lastCaller
    const ip = formatAddress(family, first)
    const isCovered = (scope: Scope | null) => covers(scope, { vrf, text: `${ip}-${ip}` })
    const isKept = !narrowing?.scopes.length || narrowing.scopes.some(isCovered)
    return !isKept || !terms.some(({ level, scope }) => level !== 'view' && isCovered(scope))
  }

  /** Whether the caller of the last step has nothing that lets them manage the zone. */
  isUnmanaged(zone: number): boolean {
    if (this.lastCaller === null) return false
    const { terms } = this.lastCaller
    return !terms.some(({ level, scope }) => level === 'manage' && covers(scope, { zone }))
  }

  /** null if the role allows every change. */
  #callerOf({ command, principal }: Step): Caller | null {
    const { users, apiTokens, imports } = this.rows
    let id = principal?.permission === 'open' ? null : principal?.userId
    let narrowing =
      principal?.kind === 'api' ? apiTokens.byKey(principal.apiTokenId)?.narrowing : null
    if (command.type === 'import.advance') {
      id = imports.imports.byKey(command.uid)?.actorId
      narrowing = this.#narrowingsOfImports.get(command.uid)
    }
    const user = users.byKey(id ?? 0)
    if (user === null) return null
    const isManager = user.role === 'admin' || user.role === 'manager'
    if (isManager && !narrowing) return null
    const terms: LimitedTerm[] = grantsOf(this.rows, user)
    if (isManager) terms.push({ level: 'manage', ...UNLIMITED })
    if (user.role === 'user') terms.push({ level: 'view', ...UNLIMITED })
    return { id: user.id, isManager, terms, narrowing: narrowing ?? null }
  }

  #judge(caller: Caller, change: Change, changes: readonly Change[]): void {
    const { id, narrowing } = caller
    const { action, entity, entityId, before, after } = change
    // The event only summarizes the changes before it, each of which is judged.
    if (action === 'site.renamed') return
    // The grant judge checks the grants that end, shrink or return with a network.
    if (entity === 'grant' && (before ?? after)?.with_network) return
    // An owner may revoke a key even in a zone that they no longer manage.
    if (action === 'zone-key.deleted' && before?.user_id === id && narrowing === null) return
    // A source has no place in the plan, and is its owner's to change.
    if (entity === 'source' && (after ?? before)?.user_id === id) return
    if (this.#followsHost(change)) return
    const hasNoCreator = /^(range|record|zone-key)$/.test(entity)
    const needsManage = entity === 'network' || entity === 'number-pool' || hasNoCreator
    const level = needsManage ? 'manage' : 'allocate'
    const creator =
      entity === 'reservation' ? after?.holder_id : this.#creators.get(`${entity} ${entityId}`)
    const endsWithNetwork = after?.cancel_reason && (after.cloud ?? after.source_id)
    // A split's parts are their source's. What was discovered or kept is anybody's.
    const isNobodys = after?.discovered || after?.kept || endsWithNetwork
    const isOwn = creator === id || hasNoCreator || isNobodys
    const images = passesHoldOn(change, changes) ? [before] : [before, after]
    const spots = images.flatMap(image => (image ? this.#spotOf(change, image) : []))
    for (const spot of [...spots, ...placesNewlyShared(change)]) {
      if (!termsAt(caller, level, spot).some(({ ownOnly }) => isOwn || !ownOnly))
        throw new Error(
          `${action} went beyond the caller's grants\n  ${JSON.stringify({ spot, after })}`,
        )
    }
    this.wasByGrants = true
  }

  /** A move and its undo take the host's NAT links along, wherever their outside addresses lie. */
  #followsHost({ entity, before, after, revision }: Change): boolean {
    if (entity !== 'allocation' || before === null || after === null) return false
    const [former, host] = [before, after].map(image =>
      this.rows.allocation(Number(fieldsOf(image).nat_inside ?? 0)),
    )
    if (!former || !host || this.isOutOfReach(former) || this.isOutOfReach(host)) return false
    const hasLeft = former.status !== 'allocated' || former.revision === revision
    const custom_fields = { ...fieldsOf(before), nat_inside: host.id }
    const relinked = { ...before, custom_fields, revision: after.revision }
    return former.id !== host.id && hasLeft && isDeepStrictEqual(after, relinked)
  }

  #spotOf({ action, entity, entityId, revision }: Change, image: Image): Spot {
    if (entity === 'network') return spotOfNetwork(image)
    const isRenamed = () => this.rows.changesOf(revision).at(-1)?.action === 'site.renamed'
    if (entity === 'number-pool' && isRenamed()) return { pool: entityId }
    if (entity === 'number') return { pool: Number(image.pool_id) }
    if (entity === 'record' || entity === 'zone-key') return { zone: Number(image.zone_id) }
    if (!/^(allocation|range|reservation)$/.test(entity))
      throw new Error(`no grant allows ${action}`)
    const vrf = Number(image.vrf_id ?? this.rows.reservation(entityId)?.vrfId)
    const text =
      image.cidr ?? `${image.ip ?? image.first}-${image.end_ip ?? image.last ?? image.ip}`
    return this.#networks.get(Number(image.network_id)) ?? { vrf, text: String(text) }
  }
}

export function grantsOf({ teams, grants }: Reads['rows'] | LedgerRows, user: User): Grant[] {
  const teamIds = teams
    .all()
    .filter(
      ({ userIds, groups }) =>
        userIds.includes(user.id) || groups.some(one => user.groups.includes(one)),
    )
    .map(team => team.id)
  return grants.all().filter(one => one.userId === user.id || teamIds.includes(one.teamId ?? 0))
}

/** The allocation whose move made this one, and whose creator it keeps. */
function movedFrom({ after }: Change, changes: readonly Change[]): string | null {
  if (!after?.moved_from) return null
  const old = changes.find(
    one =>
      one.after?.moved_to === after.ip &&
      one.after?.ip === after.moved_from &&
      one.after?.vrf_id === after.moved_from_vrf_id,
  )
  return old === undefined ? null : `allocation ${old.entityId}`
}

/** A name that somebody gives wins over a DHCP client's choice, wherever that client is. */
function dropsClientsName({ before, after }: Change): boolean {
  if (!before?.dhcp || before.is_named || !before.hostname || after === null) return false
  return isDeepStrictEqual(after, { ...before, hostname: null, revision: after.revision })
}

/** An inner network keeps the labels of a deleted or reshaped one, whoever created it, so that its hosts keep theirs. */
function keepsInheritedLabel(change: Change, changes: readonly Change[]): boolean {
  const { entity, before, after } = change
  if (entity !== 'network' || before === null || after === null) return false
  const tagsOf = (image: Image | null) => (image?.tags ?? []) as readonly string[]
  const formerTags = changes.flatMap(one => (one.entity === 'network' ? tagsOf(one.before) : []))
  const added = tagsOf(after).slice(tagsOf(before).length)
  const isInherited = (tag: string): boolean =>
    /^(site|tenant)=/.test(tag) && formerTags.includes(tag)
  const { updated_at, revision } = after
  const expected = { ...before, tags: [...tagsOf(before), ...added], updated_at, revision }
  return added.length > 0 && added.every(isInherited) && isDeepStrictEqual(after, expected)
}

/**
 * The undo of an import returns what its network had adopted, whoever created the parent. The parent then gets a new
 * revision, but none of its fields changes. Each address that moves is judged by itself.
 */
function onlyTakesBackContents(change: Change, changes: readonly Change[]): boolean {
  const { action, before, after, origin } = change
  if (action !== 'network.updated' || after === null) return false
  const isImportUndo = origin.userAgent?.startsWith('undo of import ') === true
  const deletesNetwork = changes.some(one => one.action === 'network.deleted')
  const { updated_at, revision } = after
  return (
    isImportUndo && deletesNetwork && isDeepStrictEqual(after, { ...before, updated_at, revision })
  )
}

/** The holds of a deleted network pass to its parent, which needs no grant: they only keep the addresses from reuse. */
function passesHoldOn({ action, before, after }: Change, changes: readonly Change[]): boolean {
  if (action !== 'allocation.moved' || after === null || after.status === 'allocated') return false
  const { network_id, revision } = after
  const leavesDeleted = changes.some(
    one => one.action === 'network.deleted' && one.entityId === before?.network_id,
  )
  return leavesDeleted && isDeepStrictEqual(after, { ...before, network_id, revision })
}

/** A scope answers the clients of the places that it names. A new network has its scope from a split. */
function placesNewlyShared({ before, after }: Change): Spot[] {
  const placesOf = (image: Image | null) =>
    (image?.dhcp_shares_wire_with ?? []) as readonly string[]
  const added = placesOf(after).filter(text => !placesOf(before).includes(text))
  return before?.cidr === after?.cidr ? added.map(text => ({ vrf: 1, text })) : []
}

function spotOfNetwork(image: Image): Spot {
  return { vrf: Number(image.vrf_id), text: String(image.cidr) }
}

/** The terms that give the caller at least this level at the spot, unless their token excludes it. */
export function termsAt({ terms, narrowing }: Caller, level: Level, spot: Spot): LimitedTerm[] {
  const reaches = (other: Level): boolean => LEVELS.indexOf(other) >= LEVELS.indexOf(level)
  const isKept =
    narrowing === null ||
    (reaches(narrowing.level) &&
      (narrowing.scopes.length === 0 || narrowing.scopes.some(scope => covers(scope, spot))))
  return isKept ? terms.filter(term => reaches(term.level) && covers(term.scope, spot)) : []
}

/** What a grant must cover for these addresses: their network, or else the addresses themselves. */
export function spotOf(
  { vrfId: vrf, family, first, last }: Pick<Allocation, 'vrfId' | 'family' | 'first' | 'last'>,
  network: Network | null,
): Spot {
  if (network !== null && !network.isOutside)
    return { vrf: network.vrfId, text: formatCidr(network) }
  return { vrf, text: `${formatAddress(family, first)}-${formatAddress(family, last)}` }
}

export function covers(scope: Scope | null, spot: Spot): boolean {
  if (scope === null) return true
  if ('pool' in spot) return scope.kind === 'number-pool' && scope.id === spot.pool
  if ('zone' in spot) return scope.kind === 'zone' && scope.id === spot.zone
  if (scope.kind === 'number-pool' || scope.kind === 'zone' || scope.id !== spot.vrf) return false
  return scope.cidr === null || isWithin(endsOf(spot.text), endsOf(scope.cidr))
}

export type Ends = { readonly family: number; readonly first: bigint; readonly last: bigint }

export function isWithin(inner: Ends, outer: Ends): boolean {
  return inner.family === outer.family && outer.first <= inner.first && inner.last <= outer.last
}

/** @param text a CIDR, or `first-last` */
export function endsOf(text: string): Ends {
  const cidr = parseCidr(text)
  if (!('reason' in cidr)) return { family: cidr.family, ...networkRange(cidr) }
  const [first, last] = text.split('-').map(parseAddress)
  if (!first || !last) throw new Error(`${text} has no ends`)
  return { family: first.family, first: first.value, last: last.value }
}
