// One command under decision: what it may read and write, and the history it leaves.
import type { AddressSpace } from '../address-space/address-space.js'
import type { VrfTable } from '../address-space/vrf-table.js'
import type { Catalogue } from '../catalogue/catalogue.js'
import type { TagUses } from '../catalogue/tag-uses.js'
import type { DeletionTable } from '../deletion-table.js'
import type { Allocation, Change, Image, Origin } from '../entities.js'
import type { Identities } from '../identity/identities.js'
import type { ChangeAction, EntityKind } from '../kinds.js'
import type { NumberSpaces } from '../number-space/number-spaces.js'
import type { ClusterIdentity, EndedClaim, LedgerRows } from '../ports.js'
import type { CountryTable } from '../regions/country-table.js'
import type { UndoList } from '../undo-list.js'

/** What the ledger keeps in memory beside the sessions. */
export type LedgerState = {
  cluster: ClusterIdentity | null
  readonly vrfs: VrfTable
  readonly space: AddressSpace
  readonly identities: Identities
  readonly catalogue: Catalogue
  readonly tagUses: TagUses
  readonly numbers: NumberSpaces
  /** Needs no undo: no bulk or transaction changes it. */
  readonly countries: CountryTable
  readonly deletions: DeletionTable
  /** Takes back changes of `space`, `numbers` and `tagUses` when a bulk or transaction is refused halfway. */
  readonly undo: UndoList
}

/**
 * `revision` and `timeMs`: log index of the command, and the cluster's time as it is decided. `version`: the highest command version that was applied,
 * this command's included. A rule that changed decides as before below the version of its change, so that old logs replay.
 */
export class CommandContext {
  readonly space: AddressSpace
  readonly vrfs: VrfTable
  readonly identities: Identities
  readonly catalogue: Catalogue
  readonly tagUses: TagUses
  readonly numbers: NumberSpaces
  /** Claims that ended in this entry. A pool that is made later in it counts them as released, as after a restart. */
  private ended: (EndedClaim & { readonly networkId: number })[] = []
  private changeCount = 0
  /** Earlier entries that were read: allocation → its last Change there. */
  private readonly earlier = new Map<number, ReadonlyMap<number, Change>>()
  /** The entry's own time, which never falls. */
  readonly stampMs: number

  constructor(
    readonly rows: LedgerRows,
    readonly state: LedgerState,
    readonly revision: number,
    readonly timeMs: number,
    private doer: Origin,
    readonly version: number,
  ) {
    this.space = state.space
    this.vrfs = state.vrfs
    this.identities = state.identities
    this.catalogue = state.catalogue
    this.tagUses = state.tagUses
    this.numbers = state.numbers
    this.stampMs = timeMs - (state.cluster?.time?.addedMs ?? 0)
  }

  /** Leases and reservations that end by this time are over. It stands still for a while after the whole cluster was off. */
  get overMs(): number {
    return this.timeMs - (this.state.cluster?.time?.waitingMs ?? 0)
  }

  /** Whom history names. */
  get origin(): Origin {
    return this.doer
  }

  /** From now on the command acts in the name of that user. */
  actFor(origin: Origin): void {
    this.doer = origin
  }

  /** How many changes the command has recorded. */
  get changesMade(): number {
    return this.changeCount
  }

  /**
   * Every effect is recorded, in the order of the effects. `before` null: created; `after` null: deleted.
   * @param regionId of an address allocation the region that it lies in, if any
   */
  record(
    action: ChangeAction,
    entity: EntityKind,
    entityId: number,
    before: Image | null,
    after: Image | null,
    regionId: number | null = null,
  ): void {
    const { revision, timeMs, origin } = this
    const n = this.changeCount
    const change = { revision, n, timeMs, origin, action, entity, entityId, before, after }
    this.rows.addChange(regionId === null ? change : { regionId, ...change })
    this.changeCount += 1
    this.state.tagUses.changed(entity, before, after)
  }

  /** What happened to an allocation last; null: history has forgotten it. */
  lastChangeOf({ id, revision }: Allocation): Change | null {
    let changes = this.earlier.get(revision)
    if (changes === undefined) {
      const ofAllocations = this.rows
        .changesOf(revision)
        .filter(({ entity }) => entity === 'allocation')
      changes = new Map(ofAllocations.map(change => [change.entityId, change]))
      this.earlier.set(revision, changes)
    }
    return changes.get(id) ?? null
  }

  /** A claim directly in a network ended, and is not held back. */
  noteEnded(claim: EndedClaim & { readonly networkId: number }): void {
    this.ended.push(claim)
  }

  /** Takes back `noteEnded`, as the claim was restored. */
  forgetEnded(id: number): void {
    this.ended = this.ended.filter(claim => claim.id !== id)
  }

  /** Those of that network, in (revision, id) order. */
  endedIn(networkId: number): readonly EndedClaim[] {
    return this.ended.filter(claim => claim.networkId === networkId).sort((a, b) => a.id - b.id)
  }

  /** Runs effects that are kept when `run` returns true, and leave no trace in rows, memory and history otherwise. */
  atomically(run: () => boolean): void {
    const changeCount = this.changeCount
    this.rows.atomically(() => {
      let kept = false
      this.state.undo.attempt(() => {
        kept = run()
        return kept
      })
      if (!kept) this.changeCount = changeCount
      return kept
    })
  }
}
