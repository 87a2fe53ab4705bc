// The context for applying one command: the state it can read and write, and the history it records.
// A "claim" is an allocation, and a `Change` is one record in the history.

import { assert } from '../../lib/index.js'
import {
  ACCESS_VERSION,
  CLUSTER_ROLLBACK_VERSION,
  HOST_GUARD_VERSION,
  PROMISE_VERSION,
} from '../declarations/command-versions.js'
import type { Image } from '../declarations/image.js'
import { TRANSACTION_ROWS_MAX } from '../declarations/limits.js'
import type { Catalogue } from '../features/catalogue/catalogue.js'
import type { TagUses } from '../features/catalogue/tag-uses.js'
import type { ZoneTable } from '../features/dns/zone-table.js'
import type { ChangeAction, EntityKind } from '../features/kinds.js'
import type { CountryTable } from '../features/regions/country-table.js'
import type { EndedClaim } from '../space/free-space/block-choice.js'
import type { AddressSpace } from '../space/networks/address-space.js'
import type { VrfTable } from '../space/networks/vrf-table.js'
import type { NumberSpaces } from '../space/numbers/number-spaces.js'
import type { UndoList } from '../space/undo-list.js'
import type { Grant } from './access/entities.js'
import type { Holdings } from './access/holdings.js'
import type { Identities } from './access/identities.js'
import type { Principal } from './access/identity.js'
import type { Rights } from './access/rights.js'
import { type ChangeSize, RuleInterruptedError } from './change-size.js'
import { type FreedAddresses, noteFreedAddresses } from './choice/freed-addresses.js'
import type { DeletionTable } from './claims/deletion-table.js'
import { indexHolders } from './claims/holder-index.js'
import { INDEXED_HOST_FIELDS, indexHost } from './dhcp/host-index.js'
import type { NameCache } from './dns/name-cache.js'
import type { Allocation, Origin } from './entities.js'
import { expiryCutoffAt } from './expiry-grace.js'
import type { CommandTable } from './feature.js'
import type { Change } from './history/change.js'
import { outdateGroups } from './history/outdated-groups.js'
import type { BackgroundAction } from './history/record-action.js'
import type { HostChanges } from './hosts/host-changes.js'
import type { ClusterIdentity, LedgerRows } from './ports.js'
import type { ReadBudget } from './read-budget.js'
import { indexRecord, indexZone, type ReferenceIndex } from './references/reference-index.js'
import type { Taken } from './taken.js'
import type { Trial } from './trial.js'
import { WARNINGS_MAX, type Warning } from './warnings.js'

/** The ledger's in-memory state, apart from sessions. */
export type LedgerState = {
  cluster: ClusterIdentity | null
  readonly vrfs: VrfTable
  readonly space: AddressSpace
  readonly identities: Identities
  readonly catalogue: Catalogue
  readonly tagUses: TagUses
  readonly numbers: NumberSpaces
  readonly countries: CountryTable
  readonly deletions: DeletionTable
  readonly holdings: Holdings
  readonly zones: ZoneTable
  readonly references: ReferenceIndex
  /** Rolls back what the steps changed in memory when a bulk or transaction is refused partway. */
  readonly undo: UndoList
}

/**
 * `revision` is the command's log index and `timeMs` the cluster time. `version` is the highest command version
 * applied, including this command. A changed rule keeps its old behaviour at lower versions, so old logs replay
 * identically.
 */
export class CommandContext {
  readonly space: AddressSpace
  readonly vrfs: VrfTable
  readonly identities: Identities
  readonly catalogue: Catalogue
  readonly tagUses: TagUses
  readonly numbers: NumberSpaces
  /**
   * Claims that ended in this log entry. A pool created later in the same entry must take them into account, to end up
   * in the same state as when it is reloaded after a restart.
   */
  private endedClaims: (EndedClaim & { readonly networkId: number })[] = []
  private changeCount = 0
  /** True while a refusal would roll back earlier writes, as it does in a step of a transaction. */
  isAtomic = false
  /**
   * True while custom fields are being restored to former values, which may predate the fields' current definitions.
   */
  isReverting = false
  /** The revision that the running transaction undoes, if any. */
  undoes: number | null = null
  /** Set by a batch of an import or a job, whose revisions form one action. */
  backgroundAction: BackgroundAction | null = null
  /** Set in an undo: whether the grant is part of the state to which the undo returns, and so must not be cut. */
  isSparedByUndo: ((grant: Grant) => boolean) | null = null
  /** Cache of earlier entries: revision → allocation id → its last Change in that entry. */
  private changesByRevision: Map<number, ReadonlyMap<number, Change>> | null = null
  /** Cache of `networkChangesOf`, by revision. */
  private networkChanges: Map<number, readonly Change[]> | null = null
  /** The log entry's own timestamp: `timeMs` without the offset from clock corrections. It never decreases. */
  readonly stampMs: number
  /** null for the nodes' own commands, and for anonymous callers. */
  principal: Principal | null = null
  /**
   * The rights against which grant checks run. null means that no grant check is needed, because the caller's role
   * allows every command that a grant could allow, or because there is no caller.
   */
  rights: Rights | null = null
  /** The id of the caller's API token, but only if that token is narrowed (restricted to certain scopes or a level). */
  apiTokenId: number | null = null
  /** The id of the caller's API token, whether or not it is narrowed. It is set from command version 13. */
  callerTokenId: number | null = null
  /** The member who wrote an import, while somebody else applies it. What the import creates belongs to that member. */
  authorId: number | null = null
  /** The source whose import step is running, which owns what the step creates; null outside such a step. */
  sourceId: number | null = null
  /** The warnings for the caller; null until the first one is added. */
  warnings: Warning[] | null = null
  /** Caches DNS name queries for later steps. It is null until the command finds a host name that many hosts share. */
  nameCache: NameCache | null = null
  /** The DNS names that have lost a record, and whether one of those led to an address; null until the first. */
  lostNames: Map<string, boolean> | null = null
  /**
   * Collects what the running step of an import displaces, so that an undo can restore it; null outside such a step.
   */
  taken: Taken[] | null = null
  /** Collects what a team member's command or import step writes; null for other callers. */
  hostChanges: HostChanges | null = null
  /** Measures what the command records; null unless `runMeasured` limits its size. */
  size: ChangeSize | null = null
  /** Limits the work of a preview on the node's own ledger; null for a real command. */
  trial: Trial | null = null
  /** The addresses that the command has freed so far; null until the first. */
  freed: FreedAddresses | null = null
  /** How many rows the command has read for each purpose; null until the first. */
  readBudget: ReadBudget | null = null

  constructor(
    readonly rows: LedgerRows,
    readonly state: LedgerState,
    readonly revision: number,
    readonly timeMs: number,
    private currentOrigin: Origin,
    readonly version: number,
    /** For rules that run other commands as their steps. */
    readonly commands: CommandTable,
  ) {
    this.space = state.space
    this.vrfs = state.vrfs
    this.identities = state.identities
    this.catalogue = state.catalogue
    this.tagUses = state.tagUses
    this.numbers = state.numbers
    this.stampMs = timeMs - (state.cluster?.time?.addedMs ?? 0)
  }

  /**
   * Leases and reservations that end by this time have expired. Normally this is `timeMs`. For a grace period after an
   * outage it is earlier, so that clients have time to renew.
   */
  get expiryCutoffMs(): number {
    return expiryCutoffAt(this.state.cluster?.time, this.timeMs)
  }

  /**
   * The time at which `lossOf` checks whether a user must sign in at the identity provider again. It is null before
   * command version 13, when that deadline applied only to API tokens.
   */
  get standingMs(): number | null {
    return this.version >= PROMISE_VERSION ? this.timeMs : null
  }

  get isUndo(): boolean {
    return this.undoes !== null
  }

  /** Whether the running step writes values that were recorded elsewhere: in the history, or in an imported file. */
  get isUndoOrImport(): boolean {
    return this.isUndo || this.isReverting || this.taken !== null
  }

  /** Who changes are attributed to in history. */
  get origin(): Origin {
    return this.currentOrigin
  }

  /** The user who is recorded as the creator of new allocations, numbers and networks. */
  get creatorId(): number | null {
    return this.version >= ACCESS_VERSION ? (this.authorId ?? this.origin.userId ?? null) : null
  }

  /** Attributes the command's remaining changes to another origin, such as the user for whom a job runs. */
  actFor(origin: Origin): void {
    this.currentOrigin = origin
  }

  /** Adds a warning, which the caller receives if the command succeeds. There are none before command version 13. */
  warn(warning: Warning): void {
    if (this.version < PROMISE_VERSION) return
    this.warnings ??= []
    if (this.warnings.length < WARNINGS_MAX) this.warnings.push(warning)
  }

  /** How many changes the command has recorded. */
  get changesMade(): number {
    return this.changeCount
  }

  /**
   * Writes an audit log entry, and updates the indexes that are derived from changes. Call it for every change, in
   * order. `before` is null on creation, and `after` is null on deletion.
   * @param regionId for an address allocation, its region if any
   * @throws RuleInterruptedError
   */
  record(
    action: ChangeAction,
    entity: EntityKind,
    entityId: number,
    before: Image | null,
    after: Image | null,
    regionId: number | null = null,
  ): void {
    this.size?.add(before, after)
    this.trial?.addChange(before, after)
    const { revision, timeMs, origin } = this
    const n = this.changeCount
    const change = { revision, n, timeMs, origin, action, entity, entityId, before, after }
    // A transaction that exceeds the row limit will be refused, but only after the current step. That step could make
    // more changes than the history can store for one revision, so changes beyond the limit are counted but not
    // written.
    const willRollBack = this.isAtomic && n >= TRANSACTION_ROWS_MAX
    if (!willRollBack) this.rows.addChange(regionId === null ? change : { regionId, ...change })
    this.changeCount += 1
    if (entity === 'network') this.networkChanges?.delete(revision)
    else if (entity === 'record') indexRecord(this, change)
    else if (entity === 'zone') indexZone(this, change)
    else outdateGroups(this.state.space, change)
    if (before !== null || this.freed !== null) noteFreedAddresses(this, change)
    this.state.tagUses.changed(entity, before, after)
    indexHolders(this.rows.holders, change, this.version)
    for (const name of INDEXED_HOST_FIELDS)
      if (before?.[name] || after?.[name]) {
        indexHost(this, change)
        break
      }
  }

  /** The allocation's latest Change; null if it was pruned. */
  lastChangeOf({ id, revision }: Allocation): Change | null {
    this.changesByRevision ??= new Map()
    let changes = this.changesByRevision.get(revision)
    if (changes === undefined) {
      const allocationChanges = this.rows
        .changesOf(revision)
        .filter(({ entity }) => entity === 'allocation')
      changes = new Map(allocationChanges.map(change => [change.entityId, change]))
      this.changesByRevision.set(revision, changes)
    }
    return changes.get(id) ?? null
  }

  /** The changes that one log entry made to networks, in order, except those that have been pruned from history. */
  networkChangesOf(revision: number): readonly Change[] {
    this.networkChanges ??= new Map()
    const changes =
      this.networkChanges.get(revision) ??
      this.rows.changesOf(revision).filter(({ entity }) => entity === 'network')
    this.networkChanges.set(revision, changes)
    return changes
  }

  /** Notes a claim that ended without a hold. */
  noteEndedClaim(claim: EndedClaim & { readonly networkId: number }): void {
    this.endedClaims.push(claim)
  }

  /** Undoes `noteEndedClaim` for a restored claim. */
  forgetEndedClaim(id: number): void {
    this.endedClaims = this.endedClaims.filter(claim => claim.id !== id)
  }

  /** The network's claims that ended in this entry, in (revision, id) order. */
  claimsEndedIn(networkId: number): readonly EndedClaim[] {
    return this.endedClaims
      .filter(claim => claim.networkId === networkId)
      .sort((a, b) => a.id - b.id)
  }

  /** Rolls back rows, memory and history if `run` returns false. `run` must keep to the row limit of a transaction. */
  atomically(run: () => boolean): void {
    const wasAtomic = this.isAtomic
    // Earlier releases threw here, and their log entries must not begin to succeed.
    assert(!wasAtomic || this.version >= HOST_GUARD_VERSION, 'attempts do not nest')
    this.isAtomic = true
    this.#attempt(run)
    this.isAtomic = wasAtomic
  }

  /**
   * Like `atomically`, for a check of what a rule has done. The rule behaves as it does without the check, and a
   * rollback also takes back its warnings.
   */
  tentatively(run: () => boolean): void {
    const warningCount = this.warnings?.length ?? 0
    const endedClaims = [...this.endedClaims]
    if (this.#attempt(run)) return
    this.warnings = warningCount === 0 ? null : (this.warnings?.slice(0, warningCount) ?? null)
    this.endedClaims = endedClaims
    this.changesByRevision?.delete(this.revision)
    this.networkChanges?.delete(this.revision)
  }

  /** @returns whether the writes were kept @throws the `RuleInterruptedError` of `run`, after the rollback */
  #attempt(run: () => boolean): boolean {
    const [changeCount, { cluster }] = [this.changeCount, this.state]
    let committed = false
    let interruption: RuleInterruptedError | undefined
    this.rows.atomically(() => {
      this.state.undo.attempt(() => {
        try {
          committed = run()
        } catch (error) {
          if (!(error instanceof RuleInterruptedError)) throw error
          interruption = error
        }
        return committed
      })
      if (!committed) this.changeCount = changeCount
      if (!committed) this.nameCache = null
      if (!committed && this.version >= CLUSTER_ROLLBACK_VERSION) this.state.cluster = cluster
      return committed
    })
    if (interruption !== undefined) throw interruption
    return committed
  }
}
