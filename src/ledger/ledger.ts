// Entry point of the replicated state machine. Pure and synchronous: no clock, randomness or await.
// It keeps the address space (networks, their nesting and free space) in memory and everything else in rows.
// A "claim" is an allocation of addresses or of a number; "rows" is the interface to the database.

import { checkPrincipal } from './check-principal.js'
import { refuseUngranted } from './core/access/command-scopes.js'
import type { IdentityView } from './core/access/identities.js'
import { actAs, originOf } from './core/access/principal.js'
import { replayFor } from './core/access/replays.js'
import {
  type HolderFilter,
  type HolderPageRequest,
  holderPage,
} from './core/claims/holder-index.js'
import { noteReplay } from './core/claims/holder-requests.js'
import { CommandContext, type LedgerState } from './core/command-context.js'
import type { Request } from './core/commands.js'
import { momentOf } from './core/dhcp/passed-over.js'
import type {
  Network,
  NetworkStatistics,
  NumberFigures,
  NumberPool,
  PoolFigures,
  Vrf,
} from './core/entities.js'
import { recordAction } from './core/history/record-action.js'
import { storeIdempotentOutcome } from './core/idempotency.js'
import type { Outcome } from './core/outcomes.js'
import type { ClusterIdentity, LedgerImage, LedgerRows } from './core/ports.js'
import { runWithVersion } from './core/raise-version.js'
import { rolledBack } from './core/rolled-back.js'
import { Sessions } from './core/sessions.js'
import { TRIAL_LIMITS, Trial } from './core/trial.js'
import type { CatalogueView } from './features/catalogue/catalogue.js'
import type { TagUsesView } from './features/catalogue/tag-uses.js'
import type { ZoneView } from './features/dns/zone-table.js'
import { PendingRows } from './features/failures/pending-rows.js'
import { freeNumbersOf } from './features/numbers/free-numbers.js'
import { admitToTrial, nextBlock } from './features/previews.js'
import { RegionView } from './features/regions/region-view.js'
import type { PruneScanRange } from './features/upkeep/commands.js'
import { type PrunableClaimSearch, searchPast } from './features/upkeep/prune-ended.js'
import { ImportRehearsal, type ImportTrial, type Surprise } from './import-rehearsal.js'
import { emptyState, loadState } from './ledger-memory.js'
import { PlanView } from './plan-view.js'
import { commandTable, runRule } from './registry.js'
import type { Address } from './space/address/address-text.js'
import type { AddressRange, Cidr } from './space/address/range.js'
import { type AddressCounts, figuresOf } from './space/networks/network-figures.js'
import { countHeld } from './space/networks/outside-networks.js'
import { freeAddresses, ownAddresses } from './space/networks/own-addresses.js'
import { statisticsOf } from './space/networks/statistics.js'
import {
  type Nesting,
  nestingOf,
  networksInTreeOrder,
  nodeAtAddress,
  type RelatedNetworks,
  relatedNetworksOf,
} from './space/networks/tree-queries.js'
import { freeHostRanges, poolFigures } from './space/networks/usable-space.js'
import { utilizationOf } from './space/networks/utilization.js'

/** The log index and timestamp of a request's entry. */
export type LogEntryStamp = { readonly revision: number; readonly timeMs: number }

export class Ledger {
  readonly plan: PlanView
  private state: LedgerState
  private readonly sessions: Sessions
  private regionView: RegionView

  constructor(readonly rows: LedgerRows) {
    this.state = emptyState(rows)
    this.plan = new PlanView(rows, () => this.state)
    this.sessions = new Sessions(rows)
    this.regionView = new RegionView(this.state, rows)
  }

  /**
   * Replaces the in-memory state with one built from the stored data (`image`), yielding about every thousand claims so
   * other work can run. Until the generator is done, queries see the old state and no command may be executed.
   */
  *load(image: LedgerImage): Generator<void, void, void> {
    this.state = yield* loadState(this.rows, image)
    this.sessions.load(image.sessions)
    this.regionView = new RegionView(this.state, this.rows)
  }

  /**
   * Applies one request. Client input never makes it throw. If it does throw, the request's session is unchanged, but
   * the caller must roll back the database transaction and call `load` again.
   * @throws UnknownCommandError, a disk error, or any error that a bug causes
   */
  execute(request: Request, { revision, timeMs }: LogEntryStamp): Outcome {
    const stamp = { revision, timeMs: this.#clusterTimeMs(timeMs) }
    return this.sessions.once(request, revision, () => this.decide(request, stamp))
  }

  /**
   * The outcome that `execute` would give for a command that `isPreviewable` accepts. The rule really runs, and is then
   * rolled back. After a throw, the memory is left changed.
   * @param stamp its time is the cluster time
   */
  rehearse(request: Request, stamp: LogEntryStamp): Outcome {
    return this.rehearseAll([request], stamp)[0] as Outcome
  }

  /** Like `rehearse`, for requests in consecutive log entries. Each sees the effects of the earlier ones. */
  rehearseAll(requests: readonly Request[], { revision, timeMs }: LogEntryStamp): Outcome[] {
    const run = (): Outcome[] =>
      requests.map((one, index) => this.decide(one, { revision: revision + index, timeMs }))
    return rolledBack(this.rows, this.state, run)
  }

  /** Like `rehearse`, but does only a limited amount of work. @returns null if the command is too large */
  tryToRehearse(request: Request, stamp: LogEntryStamp, limits = TRIAL_LIMITS): Outcome | null {
    const run = (trial: Trial): Outcome => this.decide(request, stamp, trial)
    return rolledBack(this.rows, this.state, () => new Trial(limits, admitToTrial).run(run))
  }

  /** The same for the steps of an import; see `ImportRehearsal.tryOn`. */
  tryImport(trial: ImportTrial, lastRevision: number): Surprise[][] | null {
    return ImportRehearsal.tryOn(this.rows, this.state, trial, lastRevision)
  }

  /** Refuses a request with `internal-error`. Call it instead of `execute` if a bug makes `execute` throw. */
  refuseAsBug(request: Request, { revision, timeMs }: LogEntryStamp): Outcome {
    const stamp = { revision, timeMs: this.#clusterTimeMs(timeMs) }
    return this.sessions.once(request, revision, () => this.#internalError(request, stamp))
  }

  identities(): IdentityView {
    return this.state.identities
  }

  /** Tag definitions, custom field definitions and settings. */
  catalogue(): CatalogueView {
    return this.state.catalogue
  }

  tagUses(): TagUsesView {
    return this.state.tagUses
  }

  /** Countries, regions, and what is in them. */
  regions(): RegionView {
    return this.regionView
  }

  zones(): ZoneView {
    return this.state.zones
  }

  cluster(): ClusterIdentity | null {
    return this.state.cluster
  }

  /** The highest command version applied so far. It selects which version of the rules is in force. */
  version(): number {
    return this.state.cluster?.commandVersion ?? 1
  }

  vrf(id: number): Vrf | null {
    return this.state.vrfs.get(id)
  }

  vrfNamed(name: string): Vrf | null {
    return this.state.vrfs.named(name)
  }

  /** In id order. */
  vrfs(): readonly Vrf[] {
    return this.state.vrfs.all()
  }

  /** Also returns a hidden network, as long as that network contains something. */
  network(id: number): Network | null {
    const node = this.state.space.nodeOfClaims(id)
    return node === null || (node.network.isOutside && countHeld(node) === 0) ? null : node.network
  }

  /** Direct children, in address order. */
  childNetworks(id: number): readonly Network[] {
    return this.state.space.node(id)?.children.map(child => child.network) ?? []
  }

  parentNetwork(id: number): Network | null {
    return this.state.space.node(id)?.parent?.network ?? null
  }

  /**
   * The network's address counts. O(log n), plus one database read for `lastAllocated`. null when there is no such
   * network.
   */
  statistics(networkId: number): NetworkStatistics | null {
    const node = this.state.space.nodeOfClaims(networkId)
    const [next] = this.plan.nextFree(networkId)
    return node === null ? null : statisticsOf(node, this.rows, next?.first ?? null)
  }

  /** The most specific network that contains the address. */
  networkAt(vrfId: number, address: Address): Network | null {
    return nodeAtAddress(this.state.space, vrfId, address)?.network ?? null
  }

  /** The networks that equal or contain the CIDR, and up to `insideMax` that lie directly inside it. */
  surroundings(vrfId: number, cidr: Cidr, insideMax: number): RelatedNetworks {
    return relatedNetworksOf(this.state.space, vrfId, cidr, insideMax)
  }

  /** Counts the live allocations directly in the network: single addresses, or runs of consecutive addresses. */
  claimCount(networkId: number, kind: 'address' | 'run' | 'block'): number {
    const node = this.state.space.nodeOfClaims(networkId)
    if (node === null || kind === 'run') return node?.liveRangeCount ?? 0
    if (kind === 'block') return node.liveBlocks
    return node.liveClaims - node.liveBlocks - node.liveRangeCount
  }

  /** How many ancestors and descendants the network has. */
  nesting(networkId: number): Nesting | null {
    const node = this.state.space.node(networkId)
    return node === null ? null : nestingOf(node)
  }

  /** The network's address counts, from memory alone. O(log n). null when there is no such network. */
  figures(networkId: number): AddressCounts | null {
    const node = this.state.space.node(networkId)
    return node === null ? null : figuresOf(node)
  }

  /** All networks in the VRF, by address and parents first. It is safe to change networks during the iteration. */
  networksInTreeOrder(vrfId: number): Iterable<Network> {
    return networksInTreeOrder(this.state.space, vrfId)
  }

  /**
   * The allocated fraction of the addresses outside child networks, in hundredths of a percent. 0 if there are no such
   * addresses or no such network.
   */
  utilization(networkId: number): number {
    const node = this.state.space.node(networkId)
    return node === null ? 0 : utilizationOf(node, this.version())
  }

  /** Up to `limit` usable addresses outside child networks, skipping the first `skip`. */
  ownAddresses(networkId: number, skip: bigint, limit: number): readonly AddressRange[] {
    const node = this.state.space.node(networkId)
    return node === null ? [] : ownAddresses(node, skip, limit)
  }

  /** Like `ownAddresses`, but only the free ones. */
  freeAddresses(networkId: number, skip: bigint, limit: number): readonly AddressRange[] {
    const node = this.state.space.node(networkId)
    return node === null ? [] : freeAddresses(node, skip, limit)
  }

  /** Free ranges of usable addresses from `from` on, at most `limit`, in address order. */
  freeRanges(
    networkId: number,
    from: bigint,
    limit: number,
  ): { readonly first: bigint; readonly last: bigint }[] {
    const node = this.state.space.node(networkId)
    return node === null ? [] : freeHostRanges(node, from, limit)
  }

  /** The network that has the pool of this name. */
  pool(name: string): Network | null {
    return this.state.space.pool(name)?.network ?? null
  }

  /** Networks with a pool, in order of the pools' ids. */
  poolNetworks(): readonly Network[] {
    const networks = Array.from(this.state.space.poolNodes(), node => node.network)
    return networks.sort((a, b) => (a.pool?.id ?? 0) - (b.pool?.id ?? 0))
  }

  /** null when the network has no pool. O(1). */
  poolFigures(networkId: number): PoolFigures | null {
    const node = this.state.space.node(networkId)
    return node === null || node.network.pool === null ? null : poolFigures(node)
  }

  /** Live blocks directly in the network. O(1). */
  blockCount(networkId: number): number {
    return this.state.space.node(networkId)?.liveBlocks ?? 0
  }

  numberPool(name: string): NumberPool | null {
    return this.state.numbers.poolNamed(name)
  }

  /** In id order. */
  numberPools(): readonly NumberPool[] {
    return this.state.numbers.pools()
  }

  /** null if there is no such pool. The cost does not grow with the number of claims or pools. */
  numberFigures(poolId: number): NumberFigures | null {
    const { numbers } = this.state
    const pool = numbers.pool(poolId)
    return pool === null ? null : numbers.figures(pool, this.version())
  }

  /** The number the pool would allocate next; null if it is exhausted or does not exist. */
  nextNumber(poolId: number): number | null {
    return this.freeNumbers(poolId, 1)[0] ?? null
  }

  /** Up to `limit` free numbers, ascending. */
  freeNumbers(poolId: number, limit: number): readonly number[] {
    const { numbers, space } = this.state
    const lookup = { rows: this.rows, numbers, space, version: this.version() }
    const pool = numbers.pool(poolId)
    return pool === null ? [] : freeNumbersOf(lookup, pool, limit)
  }

  /** The block of that length that the pool's placement strategy would hand out next. */
  nextBlock(networkId: number, prefixLength: number): Cidr | null {
    const node = this.state.space.node(networkId)
    return node === null ? null : nextBlock(momentOf(this.state, this.rows), node, prefixLength)
  }

  holderPage(filter: HolderFilter, page: HolderPageRequest) {
    return holderPage({ ...this.state, rows: this.rows }, filter, page)
  }

  /** Whether a deleted pool still has claims for the `sweep` command to release. */
  hasPendingDeletions(): boolean {
    return this.state.deletions.size > 0
  }

  /** What the commands `expire` and `sweep` have to do. Valid until the next command. */
  pendingRows(): PendingRows {
    return new PendingRows(this.rows, this.state.cluster)
  }

  /** Scans up to `limit` ended allocations for one that the `prune` command may delete. */
  searchPast(range: PruneScanRange, limit: number): PrunableClaimSearch {
    return searchPast({ rows: this.rows, space: this.state.space }, range, limit)
  }

  /** An entry's timestamp plus the clock corrections so far. */
  #clusterTimeMs(entryTimeMs: number): number {
    return entryTimeMs + (this.state.cluster?.time?.addedMs ?? 0)
  }

  /** This refusal is never stored under the Idempotency-Key, so a retry can succeed once the rule is fixed. */
  #internalError({ command }: Request, { revision, timeMs }: LogEntryStamp): Outcome {
    const { rows, state } = this
    if (state.cluster !== null) {
      const lastFailure = { revision, command: command.type, timeMs }
      state.cluster = { ...state.cluster, lastFailure }
      rows.saveCluster(state.cluster)
    }
    return { revision, originalRevision: revision, ok: false, refusal: { code: 'internal-error' } }
  }

  /** Checks the caller. Then replays the outcome of a known Idempotency-Key, or checks her grants and runs the rule. */
  private decide(request: Request, stamp: LogEntryStamp, trial: Trial | null = null): Outcome {
    const unauthorized = checkPrincipal(this.state, request, stamp)
    if (unauthorized !== null) return unauthorized
    const { revision, timeMs } = stamp
    const version = Math.max(request.version, this.version())
    const context = new CommandContext(
      this.rows,
      this.state,
      revision,
      timeMs,
      originOf(request),
      version,
      commandTable,
    )
    context.trial = trial
    actAs(context, request.principal)
    const replayed = request.idempotency && replayFor(context, request.idempotency)
    if (replayed?.ok) noteReplay(context, request.command, replayed.result)
    if (replayed !== null) return replayed
    const ungranted = refuseUngranted(context, request.command)
    if (ungranted === null) trial?.admit(context, request.command)
    const decision =
      ungranted ?? runWithVersion(context, request.version, () => runRule(context, request))
    // After a rule that threw has been fixed, it returns `internal-error` for the old command versions. Replaying the
    // log must then leave the same state as `refuseAsBug` did originally.
    if (!decision.ok && decision.refusal.code === 'internal-error')
      return this.#internalError(request, { revision, timeMs })
    if (decision.ok) recordAction(context, request)
    let outcome: Outcome = decision.ok
      ? { revision, originalRevision: revision, ok: true, result: decision.result }
      : { revision, originalRevision: revision, ok: false, refusal: decision.refusal }
    if (outcome.ok && context.warnings !== null)
      outcome = { ...outcome, warnings: context.warnings }
    if (request.idempotency !== null)
      storeIdempotentOutcome(this.rows, request.idempotency, timeMs, outcome)
    return outcome
  }
}
