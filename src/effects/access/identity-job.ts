// On the leader: creates and rotates token signing keys, creates the first admin, and deletes expired records. Unlike
// other jobs it also runs while background effects are off after a restore, because someone must be able to sign in to
// turn them on.

import type { GatewayView } from '../../gateway/index.js'
import type { Command, IdentityView, Outcome, SigningKey } from '../../ledger/index.js'
import { activities } from '../../lib/index.js'
import { runLoggingErrors, STEP_TIMEOUT_MS, submitJobCommand } from '../job-commands.js'
import { type FirstAdminDependencies, FirstAdminMaker } from './first-admin-maker.js'

export type IdentityJobOptions = {
  /** Polling interval, ms. */
  readonly everyMs: number
  /** Polling interval while waiting for the cluster's first command, ms. */
  readonly bootstrapPollMs: number
  /** How long a key is used for signing, ms. */
  readonly rotationMs: number
  /** How long a retired key still verifies tokens, ms. Must exceed the token lifetime. */
  readonly keepMs: number
  /** How long failed logins are kept, ms. Must exceed both the counting window and the lockout. */
  readonly failuresKeptMs: number
}

export const identityJobDefaults = { everyMs: 5_000, bootstrapPollMs: 50 } as const

export type IdentityJobDependencies = Omit<FirstAdminDependencies, 'submit'> & {
  readonly gateway: Pick<GatewayView, 'submit' | 'read'>
  readonly raft: {
    isLeader(): boolean
    /**
     * The listener fires when this node becomes leader, and possibly at other times. Returns an unsubscribe function.
     */
    onStatus(listener: () => void): () => void
  }
  /** null before the cluster's first command. */
  readonly state: () => IdentityView | null
  /** The cluster's current time, ms since 1970. */
  readonly entryTimeMs: () => number
  readonly keys: {
    /** Generates a signing key, encrypted if the cluster has a secret. */
    make(): Pick<SigningKey, 'id' | 'secret'>
    /** Whether this node's secret can decrypt the key. */
    canOpen(key: SigningKey): boolean
    /** Whether the key must give way to one that is encrypted with the main secret. */
    needsSealing(key: SigningKey): boolean
  }
  /** The next value to re-encrypt with the current secret; null if there is none or it is not possible yet. */
  readonly secretToSeal: () => Command<'secret.seal'> | null
  readonly clock: { after(delayMs: number, callback: () => void): () => void }
}

type Task = {
  isDue(state: IdentityView): boolean
  run(state: IdentityView): Promise<unknown>
}

const DELETE_ROWS_MAX = 250
const LOST_KEY_WARNING =
  'the cluster secret cannot decrypt the login signing key; a new key was created, and everyone must sign in again'

export class IdentityJob {
  readonly #options: IdentityJobOptions
  readonly #dependencies: IdentityJobDependencies
  readonly #firstAdmin: FirstAdminMaker
  readonly #tasks: readonly Task[]
  readonly #unsubscribe: () => void
  #cancelTimer: () => void = () => {}
  #busy = false
  /** This node became leader during a check, which may have seen stale follower state. */
  #needsRecheck = false
  #closed = false

  constructor(options: IdentityJobOptions, dependencies: IdentityJobDependencies) {
    this.#options = options
    this.#dependencies = dependencies
    const submit = (command: Command) => submitJobCommand(dependencies.gateway, command)
    this.#firstAdmin = new FirstAdminMaker({ ...dependencies, submit })
    this.#tasks = [
      { isDue: state => this.#isKeyMissing(state), run: state => this.#rotate(state) },
      { isDue: state => state.userCount === 0, run: () => this.#firstAdmin.create() },
      { isDue: state => state.hasExpired(this.#cutoffs()), run: () => this.#deleteExpired() },
      // Comes after the tasks above, as it fails while any member runs a version that does not support encrypted keys.
      { isDue: state => this.#isRotationDue(state), run: state => this.#rotate(state) },
      { isDue: () => dependencies.secretToSeal() !== null, run: () => this.#reencryptSecrets() },
    ]
    this.#unsubscribe = dependencies.raft.onStatus(() => {
      if (dependencies.raft.isLeader()) void this.#poll()
    })
    void this.#poll()
  }

  close(): void {
    this.#closed = true
    this.#cancelTimer()
    this.#unsubscribe()
  }

  async #poll(): Promise<void> {
    if (this.#busy) {
      this.#needsRecheck = true
      return
    }
    this.#busy = true
    this.#needsRecheck = false
    this.#cancelTimer()
    const warning = 'a sign-in maintenance job failed; will retry'
    const { raft, state, log } = this.#dependencies
    let isBootstrapping = false
    // Both may read the state, which throws once the disk has failed.
    activities.switchTo('job identities')
    await runLoggingErrors(() => this.#runDueTasks(), log, warning)
    await runLoggingErrors(
      async () => {
        isBootstrapping = !this.#closed && raft.isLeader() && state() === null
      },
      log,
      warning,
    )
    this.#busy = false
    if (!this.#closed) this.#cancelTimer = this.#schedule(isBootstrapping)
  }

  #schedule(isBootstrapping: boolean): () => void {
    const { clock } = this.#dependencies
    const { everyMs, bootstrapPollMs } = this.#options
    const delayMs = this.#needsRecheck ? 0 : isBootstrapping ? bootstrapPollMs : everyMs
    return clock.after(delayMs, () => void this.#poll())
  }

  /** Checks local state first, then again after a linearizable read, since a new leader may be behind. */
  async #runDueTasks(): Promise<void> {
    const { gateway, raft, state } = this.#dependencies
    // The state is safe to read on a leader, since a node whose store has failed does not lead.
    if (!raft.isLeader() && !this.#firstAdmin.hasPendingProposal) return
    const localState = state()
    if (localState === null) return
    this.#firstAdmin.announceIfCreated(localState)
    if (!raft.isLeader() || !this.#tasks.some(({ isDue }) => isDue(localState))) return
    await gateway.read({
      level: 'linearizable',
      freshnessMs: null,
      minRevision: 0,
      timeoutMs: STEP_TIMEOUT_MS,
    })
    for (const task of this.#tasks) {
      const current = state()
      if (current !== null && task.isDue(current)) await task.run(current)
    }
    this.#firstAdmin.announceIfCreated(state() ?? localState)
  }

  /** Without a key nobody can sign in. */
  #isKeyMissing(state: IdentityView): boolean {
    const newest = state.signingKeys().at(-1)
    return newest === undefined || !this.#dependencies.keys.canOpen(newest)
  }

  #isRotationDue(state: IdentityView): boolean {
    const { keys, entryTimeMs } = this.#dependencies
    const newest = state.signingKeys().at(-1)
    if (newest === undefined) return false
    return keys.needsSealing(newest) || newest.createdMs + this.#options.rotationMs <= entryTimeMs()
  }

  async #rotate(state: IdentityView): Promise<void> {
    const { gateway, keys, log } = this.#dependencies
    const newest = state.signingKeys().at(-1)
    const { keepMs } = this.#options
    const key = keys.make()
    await submitJobCommand(gateway, {
      type: 'signing-key.rotate',
      ...key,
      keepMs,
      // The first key is added only if there is still none when the command is applied.
      onlyFirst: newest === undefined,
    })
    if (newest !== undefined && !keys.canOpen(newest)) log.warn({ keyId: key.id }, LOST_KEY_WARNING)
  }

  async #reencryptSecrets(): Promise<void> {
    const { gateway, secretToSeal } = this.#dependencies
    for (let next = secretToSeal(); next !== null; next = secretToSeal())
      await submitJobCommand(gateway, next)
  }

  #cutoffs(): { readonly timeMs: number; readonly failuresBeforeMs: number } {
    const timeMs = this.#dependencies.entryTimeMs()
    return { timeMs, failuresBeforeMs: Math.max(0, timeMs - this.#options.failuresKeptMs) }
  }

  /** Deletes one batch; the next check picks up the rest. */
  #deleteExpired(): Promise<Outcome> {
    const { gateway } = this.#dependencies
    const { failuresBeforeMs } = this.#cutoffs()
    return submitJobCommand(gateway, {
      type: 'identity.tidy',
      failuresBeforeMs,
      rowsMax: DELETE_ROWS_MAX,
    })
  }
}
