// `Access` submits commands and reads the state on behalf of one caller, for one request. The caller is checked on
// arrival, and again against the current state at each read and when its command is applied.

import type { Authenticated } from '../auth/index.js'
import { GatewayError, type SubmitContext } from '../gateway/index.js'
import {
  type Command,
  type IdempotencyKey,
  type Origin,
  type Outcome,
  type Permission,
  type Principal,
  type Refusal,
  type Rights,
  refusePrincipal,
  rightsOfPrincipal,
  WARNINGS_MAX,
  type Warning,
} from '../ledger/index.js'
import { activities } from '../lib/index.js'
import type { ChangePosition, Reads } from '../store/index.js'
import { SearchIndexBusyError } from '../store/index.js'
import { isSessionOver } from './access/stored-password.js'
import { type ImportRun, runsImport } from './addresses/hosts/import-steps.js'
import { MemberImports } from './addresses/hosts/member-imports.js'
import { LINEARIZABLE, LOCAL_READ } from './consistency.js'
import type { DryRun } from './dry-run.js'
import type { OpenSink } from './history/changes/watch-hub.js'
import { RequestAction } from './history/request-action.js'
import type { MemoryReservation } from './memory-budget.js'
import { Refused, replayedFrom } from './refusals.js'
import type { Service } from './service.js'
import type { View } from './view.js'
import { refusalSeenBy } from './visibility/refusals.js'
import { scopedView } from './visibility/view.js'
import { Visibility } from './visibility/visibility.js'

/** The holder of a valid token. */
export type Caller = Authenticated

/** The other end of a request. */
export type Client = {
  readonly address: string | null
  readonly userAgent: string | null
  /** Calls the listener when nobody waits for the answer any more. Returns a function that unsubscribes. */
  onGone(listener: (reason: Error) => void): () => void
  /** Told before work on up to `count` rows like `sample` pauses. @throws ServiceRefused memory-budget-used */
  keepsRows?(sample: unknown, count: number): void
}

const USER_AGENT_CHARS_MAX = 256
/** The actor recorded in history for unauthenticated requests. */
const ANONYMOUS = 'system'

export class Access {
  /** The signed-in user, or null if the request is anonymous or has not been authenticated yet. */
  caller: Caller | null = null
  /** The revision (Raft log index) of the last read or command; -1 before the first. */
  revision = -1
  /** Whether the route respects scopes. If it does not, confined callers are refused and grants are ignored. */
  isScoped = false
  /** The warnings from this request's commands and dry runs; null if there are none. */
  warnings: Warning[] | null = null
  /** Names the request if it stalls the process. Code that resumes after a wait switches back to it. */
  activity: string | null = null
  /** Set while a dry run has its turn. */
  rehearsal: DryRun | null = null
  readonly action: RequestAction
  /** Caches the filtered view until the caller's rights change or a snapshot replaces the store's `reads`. */
  #scope: { readonly visibility: Visibility; readonly view: View; readonly reads: Reads } | null =
    null
  /** The permissions other than `read` that were passed to `require`, in order. */
  readonly #required: Permission[] = []

  constructor(
    readonly service: Service,
    readonly client: Client,
    /** How long each read or command may take. */
    public timeoutMs: number,
  ) {
    this.action = new RequestAction(service)
  }

  /** This node's current state, filtered for the caller. It may be stale unless `read` has just been awaited. */
  get view(): View {
    return this.#currentScope()?.view ?? this.service.internal.store
  }

  /** The caller's rights in this node's current state; null if the request is anonymous. */
  get rights(): Rights | null {
    if (this.caller === null) return null
    const { reads } = this.service.internal.store
    return rightsOfPrincipal(reads.identities(), { permission: 'read', ...this.caller.principal })
  }

  /** Decides which entities the caller may see; null if the caller may see everything. */
  get visibility(): Visibility | null {
    return this.#currentScope()?.visibility ?? null
  }

  /** The caller as the ledger gets it with a command. */
  get principal(): Principal | null {
    return this.#principal(this.#permissionToSend())
  }

  /** The caller's name in the audit log. */
  get actor(): string {
    return this.caller?.user.username ?? ANONYMOUS
  }

  /** Whose share of the node's budgets this request uses: the user's, or the address's if there is none. */
  get callerKey(): string {
    return this.caller === null ? (this.client.address ?? '') : `#${this.caller.user.id}`
  }

  /** The namespace of the caller's idempotency keys. Uses the id, as names get reused; `#` avoids name clashes. */
  get idempotencyScope(): string {
    if (this.caller === null) return ANONYMOUS
    const { user, principal } = this.caller
    // A scoped token has its own namespace, so that it cannot replay responses that its user got with wider rights.
    const isNarrowed = principal.kind === 'api' && this.rights?.narrowing
    return isNarrowed ? `#${user.id}/${principal.apiTokenId}` : `#${user.id}`
  }

  /**
   * Waits until this node's state is as recent as `consistency` requires, and checks the caller against that state. Do
   * not keep the view across an await, because a snapshot may replace the state.
   * @throws GatewayError, Refused
   */
  async read(consistency = LINEARIZABLE, timeoutMs = this.timeoutMs): Promise<View> {
    // A dry run has made a linearizable read before its turn began.
    const { level, freshnessMs, minRevision } = this.rehearsal === null ? consistency : LOCAL_READ
    if (this.caller !== null && consistency.level === 'none') await this.#awaitLeaderAfterStartup()
    const context = { level, freshnessMs, minRevision, timeoutMs }
    this.revision = await this.service.internal.gateway.read(context)
    activities.switchTo(this.activity)
    this.requireStillAuthorized()
    return this.view
  }

  /**
   * Streams every change after `position` that the caller may see, until the caller is no longer authorized. All checks
   * run before `open` is called, so that a refusal can still be sent as an ordinary error response.
   * @param position null to start at the current revision
   * @returns a function to call when the connection closes
   * @throws ServiceRefused history-pruned, too-many-watchers; GatewayError stopping
   */
  watch(position: ChangePosition | null, open: OpenSink): () => void {
    return this.service.watchHub.begin(this, position, open)
  }

  /** An empty reservation in the node's memory budget. */
  openReservation(): MemoryReservation {
    return this.service.memory.open(this.callerKey)
  }

  /** Runs `work` while it holds bytes of the memory budget. @throws ServiceRefused memory-budget-used */
  async withMemory<T>(bytes: number, work: () => Promise<T> | T): Promise<T> {
    const reservation = this.openReservation()
    try {
      await reservation.waitToResize(bytes, this.client)
      return await work()
    } finally {
      reservation.release()
    }
  }

  /** A promise to await before any read if the ledger is reloading its state after a rule threw; otherwise null. */
  whenLoaded(): Promise<unknown> | null {
    const { store, gateway } = this.service.internal
    return store.isLoading ? gateway.read({ ...LOCAL_READ, timeoutMs: this.timeoutMs }) : null
  }

  /**
   * Submits a command with the caller's identity, which the ledger checks when it applies the command.
   * @param version the lowest command version to apply it under @throws GatewayError, Refused
   */
  async submit(
    command: Command,
    idempotency: IdempotencyKey | null,
    version = 1,
  ): Promise<Outcome> {
    // The ledger protects the Ansible inventory step by step, so only this check can refuse a whole import.
    const isImport = runsImport(command)
    const checks = isImport && MemberImports.ofCommand(this, command)
    if (isImport && checks) {
      await this.read()
      const isRetry = idempotency !== null && this.storedOutcome(idempotency) !== null
      const refusal = isRetry ? null : await checks.checkCommand(command)
      const { revision } = this
      if (refusal !== null) return { ok: false, refusal, revision, originalRevision: revision }
    }
    const { timeoutMs } = this
    const permission = this.#permissionToSend()
    const [origin, principal] = [this.#origin(), this.#principal(permission)]
    const context = { origin, principal, idempotency, timeoutMs, version, action: this.action.link }
    const outcome = this.#record(await this.#propose(command, context))
    if (this.rehearsal === null) this.action.note(outcome)
    activities.switchTo(this.activity)
    return this.#redactOutcome(outcome, replayedFrom(outcome) !== null)
  }

  /** For an import's preview: predicts whether a member's command is refused to protect the inventory. Call `read` first. @throws Refused */
  async requireSafeForInventory(command: ImportRun): Promise<void> {
    const refusal = await MemberImports.ofCommand(this, command)?.checkCommand(command)
    if (refusal) throw new Refused(refusal)
  }

  /** Adds warnings to the response. They need no filtering, as a warning names only what its command touches. */
  warn(warnings: readonly Warning[] | undefined): void {
    if (warnings === undefined || warnings.length === 0) return
    this.warnings = [...(this.warnings ?? []), ...warnings].slice(0, WARNINGS_MAX)
  }

  /** Removes from a refusal the entities that the caller may not see. `submit` does this for its own refusals. */
  refusalAsSeen(refusal: Refusal): Refusal {
    const { visibility } = this
    return visibility === null ? refusal : refusalSeenBy(visibility, refusal)
  }

  /**
   * Submits a command on the server's own behalf, with no check of permission.
   * @param actor the name recorded in history; default: the caller
   * @throws GatewayError
   */
  async submitUnchecked(
    command: Command,
    actor?: string,
    idempotency: IdempotencyKey | null = null,
  ): Promise<Outcome> {
    const { timeoutMs } = this
    const context = { origin: this.#origin(actor), principal: null, idempotency, timeoutMs }
    return this.#record(await this.#propose(command, context))
  }

  /**
   * The outcome that `submit` would replay for the key, or a refusal if the key was used for another request; null if
   * the key is new. Call `read` first: it updates the stored outcomes, and refuses a caller who is no longer
   * authorized.
   */
  storedOutcome(key: IdempotencyKey): Outcome | null {
    if (this.rehearsal !== null) return null
    const { plan } = this.service.internal.store.reads
    const outcome = plan.storedOutcome(key, this.principal, this.revision)
    return outcome && this.#redactOutcome(outcome, true)
  }

  /** Requires a permission now and at every later read of this request. @throws GatewayError, Refused not-permitted */
  async require(permission: Permission): Promise<void> {
    if (permission !== 'read' && !this.#required.includes(permission))
      this.#required.push(permission)
    // The role may be stale. A read catches up with the leader, and throws if the permission is still missing.
    if (!this.#mayAttempt(permission)) await this.read()
  }

  /** Checks that this node's current state still allows the request. @throws Refused not-signed-in, not-permitted */
  requireStillAuthorized(): void {
    const refusal = this.#authorizationRefusal()
    if (refusal !== null) throw new Refused(refusal)
  }

  /** Whether a stream may continue: its user and token are still valid. */
  isStillAuthorized(): boolean {
    const expiresMs = this.caller?.expiresMs ?? null
    if (expiresMs !== null && expiresMs <= this.service.nowMs()) return false
    return this.#authorizationRefusal() === null
  }

  /**
   * @param run receives a signal that aborts when the client is gone or the time is up
   * @throws the reason why the client is gone, GatewayError timeout, or whatever `run` throws
   */
  async withSignal<T>(run: (signal: AbortSignal) => Promise<T>): Promise<T> {
    const controller = new AbortController()
    const { signal } = controller
    // 'known' tells the client that the request had no effect.
    const onTimeout = () =>
      controller.abort(new GatewayError('timeout', 'known', 'this took too long'))
    const cancelTimer = this.service.internal.clock.after(this.timeoutMs, onTimeout)
    const unsubscribe = this.client.onGone(reason => controller.abort(reason))
    try {
      return await run(signal)
    } catch (error) {
      // SearchIndexBusyError (the search index is not ready) explains more than a timeout would.
      throw signal.aborted && !(error instanceof SearchIndexBusyError) ? signal.reason : error
    } finally {
      cancelTimer()
      unsubscribe()
    }
  }

  /** Only refusals need filtering: the ledger returns or replays a result only to a caller who may see its entity. */
  #redactOutcome(outcome: Outcome, isReplay: boolean): Outcome {
    const visibility = outcome.ok ? null : this.visibility
    if (outcome.ok || visibility === null) return outcome
    return { ...outcome, refusal: refusalSeenBy(visibility, outcome.refusal, isReplay) }
  }

  #propose(command: Command, context: SubmitContext): Promise<Outcome> {
    return (
      this.rehearsal?.submit(command, context) ??
      this.service.internal.gateway.submit(command, context)
    )
  }

  #record(outcome: Outcome): Outcome {
    this.revision = outcome.revision
    if (outcome.ok) this.warn(outcome.warnings)
    return outcome
  }

  /** Who made the request and from where, for the history. */
  #origin(actor = this.actor): Origin {
    const { address, userAgent } = this.client
    return {
      actor,
      clientAddress: address,
      userAgent: userAgent?.slice(0, USER_AGENT_CHARS_MAX) ?? null,
    }
  }

  /** Sent with a command, so that the ledger can check the user when it is applied. */
  #principal(permission: Principal['permission']): Principal | null {
    return this.caller === null ? null : { permission, ...this.caller.principal }
  }

  /** The permission to send with a command. */
  #permissionToSend(): Principal['permission'] {
    const [first = 'read'] = this.#required
    // If the caller relies on a grant, send only `read`: the ledger checks the grants against the command itself.
    return this.#reliesOnGrants(first) ? 'read' : first
  }

  #authorizationRefusal(): Refusal | null {
    // `open` asks only whether the caller is still signed in.
    const principal = this.#principal('open')
    if (principal === null) return null
    const identities = this.service.internal.store.reads.identities()
    const refusal = refusePrincipal(identities, principal, this.service.nowMs())
    if (refusal !== null) return refusal
    if (
      principal.kind === 'access' &&
      isSessionOver(this.service, identities.user(principal.userId))
    )
      return { code: 'not-signed-in' }
    const required = this.#required.length > 0 ? this.#required : (['read'] as const)
    const permission = required.find(each => !this.#mayAttempt(each))
    if (permission === undefined) return null
    return { code: 'not-permitted', permission, userId: principal.userId }
  }

  #mayAttempt(permission: Permission): boolean {
    return (this.rights?.permits(permission) ?? true) || this.#reliesOnGrants(permission)
  }

  /**
   * Whether the caller's role lacks the permission, but a grant may provide it for some scope. `update` can be granted
   * too, because editing an address requires it.
   */
  #reliesOnGrants(permission: Permission): boolean {
    const { rights } = this
    if (!this.isScoped || rights === null || rights.permits(permission)) return false
    if (permission === 'read') return true
    const isGrantable = ['allocate', 'release', 'update'].includes(permission)
    return isGrantable && (rights.levelMax === 'allocate' || rights.levelMax === 'manage')
  }

  #currentScope(): { readonly visibility: Visibility; readonly view: View } | null {
    const { rights } = this
    if (rights === null || rights.visible === null) return null
    const { store } = this.service.internal
    if (this.#scope?.visibility.rights !== rights || this.#scope.reads !== store.reads) {
      const visibility = new Visibility(rights, store)
      this.#scope = { visibility, view: scopedView(store, visibility), reads: store.reads }
    }
    return this.#scope
  }

  /**
   * At read level `none`, users are checked against local state, so that reads work without a quorum. A node that has
   * just started may have missed a deactivation, so it first waits briefly for the leader.
   */
  async #awaitLeaderAfterStartup(): Promise<void> {
    const { options, raft, startedMs, internal } = this.service
    const remainingMs = startedMs + options.startupLeaderWaitMs - internal.clock.monotonicMs()
    if (remainingMs <= 0 || raft.status().leaderHeardMs !== null) return
    try {
      await this.read(LINEARIZABLE, Math.min(remainingMs, this.timeoutMs))
    } catch (error) {
      if (!(error instanceof GatewayError)) throw error
    }
  }
}
