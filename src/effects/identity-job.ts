// On the leader: makes and replaces the keys that sign logins, makes the first admin, and forgets what has expired.
// It runs with effects off too: people must be able to sign in to switch them on.
import type { GatewayView } from '../gateway/index.js'
import type { Command, IdentityView, Outcome, SigningKey } from '../ledger/index.js'
import { type FirstAdminDependencies, FirstAdminMaker } from './first-admin-maker.js'
import { attempt, STEP_TIMEOUT_MS, submitStep } from './step.js'

export type IdentityJobOptions = {
  /** Polling interval, ms. */
  readonly everyMs: number
  /** The same while the cluster's first command is awaited, ms. */
  readonly foundingMs: number
  /** How long a key signs, ms. */
  readonly rotationMs: number
  /** How long it verifies after that, ms: longer than a token lives. */
  readonly keepMs: number
  /** Older failed logins are forgotten, ms: longer than they count or lock a name. */
  readonly failuresKeptMs: number
}

export const identityJobDefaults = { everyMs: 5_000, foundingMs: 50 } as const

export type IdentityJobDependencies = Omit<FirstAdminDependencies, 'submit'> & {
  readonly gateway: Pick<GatewayView, 'submit' | 'read'>
  readonly raft: {
    isLeader(): boolean
    /** Called after this node began to lead, and possibly at other times. Returns a function that unsubscribes. */
    onStatus(listener: () => void): () => void
  }
  /** null before the cluster's first command. */
  readonly state: () => IdentityView | null
  /** Time stamp that the next entry would get. */
  readonly entryTimeMs: () => number
  readonly keys: {
    /** Encrypted if there is a secret. */
    make(): Pick<SigningKey, 'id' | 'secret'>
    /** Whether nodes with this node's secret can use it. */
    canOpen(key: SigningKey): boolean
    /** It is not encrypted, although there is a secret. */
    isBare(key: SigningKey): boolean
  }
  /** A value to encrypt again, with the current secret; null: none, or not yet. */
  readonly secretToSeal: () => Command<'secret.seal'> | null
  readonly clock: { after(delayMs: number, callback: () => void): () => void }
}

/** A task, and how to see that it is due. */
type Chore = {
  isDue(state: IdentityView): boolean
  do(state: IdentityView): Promise<unknown>
}

const TIDY_ROWS_MAX = 250
const LOST_KEY =
  'the cluster secret does not open the key that signed logins; a new one was made, and everybody signs in anew'

export class IdentityJob {
  readonly #options: IdentityJobOptions
  readonly #dependencies: IdentityJobDependencies
  readonly #firstAdmin: FirstAdminMaker
  readonly #chores: readonly Chore[]
  readonly #unsubscribe: () => void
  #cancel: () => void = () => {}
  #busy = false
  /** It began to lead while a check was running, which may have seen a follower's state. */
  #isAskedAgain = false
  #closed = false

  constructor(options: IdentityJobOptions, dependencies: IdentityJobDependencies) {
    this.#options = options
    this.#dependencies = dependencies
    const submit = (command: Command) => submitStep(dependencies.gateway, command)
    this.#firstAdmin = new FirstAdminMaker({ ...dependencies, submit })
    this.#chores = [
      { isDue: state => this.#keyIsMissing(state), do: state => this.#rotate(state) },
      { isDue: state => state.userCount === 0, do: () => this.#firstAdmin.make() },
      { isDue: state => state.hasOver(this.#over()), do: () => this.#tidy() },
      // Last, as it waits while some member's program cannot use encrypted keys.
      { isDue: state => this.#keyIsDue(state), do: state => this.#rotate(state) },
      { isDue: () => dependencies.secretToSeal() !== null, do: () => this.#seal() },
    ]
    this.#unsubscribe = dependencies.raft.onStatus(() => {
      if (dependencies.raft.isLeader()) void this.#look()
    })
    void this.#look()
  }

  close(): void {
    this.#closed = true
    this.#cancel()
    this.#unsubscribe()
  }

  async #look(): Promise<void> {
    if (this.#busy) {
      this.#isAskedAgain = true
      return
    }
    this.#busy = true
    this.#isAskedAgain = false
    this.#cancel()
    const warning = 'a job of identity was given up and is tried again'
    await attempt(() => this.#doWhatIsDue(), this.#dependencies.log, warning)
    this.#busy = false
    if (!this.#closed) this.#cancel = this.#later()
  }

  #later(): () => void {
    const { raft, state, clock } = this.#dependencies
    const { everyMs, foundingMs } = this.#options
    const isFounding = raft.isLeader() && state() === null
    const delayMs = this.#isAskedAgain ? 0 : isFounding ? foundingMs : everyMs
    return clock.after(delayMs, () => void this.#look())
  }

  /** Checks the state here, and again once everything decided so far is applied: a new leader may be behind. */
  async #doWhatIsDue(): Promise<void> {
    const { gateway, raft, state } = this.#dependencies
    // A leader's state can be read; a node whose state failed does not lead.
    if (!raft.isLeader() && !this.#firstAdmin.waits) return
    const known = state()
    if (known === null) return
    this.#firstAdmin.tell(known)
    if (!raft.isLeader() || !this.#chores.some(({ isDue }) => isDue(known))) return
    await gateway.read({
      ...{ level: 'linearizable', freshnessMs: null },
      ...{ minRevision: 0, timeoutMs: STEP_TIMEOUT_MS },
    })
    for (const chore of this.#chores) {
      const now = state()
      if (now !== null && chore.isDue(now)) await chore.do(now)
    }
    this.#firstAdmin.tell(state() ?? known)
  }

  /** Without a key nobody can sign in. */
  #keyIsMissing(state: IdentityView): boolean {
    const newest = state.signingKeys().at(-1)
    return newest === undefined || !this.#dependencies.keys.canOpen(newest)
  }

  #keyIsDue(state: IdentityView): boolean {
    const { keys, entryTimeMs } = this.#dependencies
    const newest = state.signingKeys().at(-1)
    if (newest === undefined) return false
    return keys.isBare(newest) || newest.createdMs + this.#options.rotationMs <= entryTimeMs()
  }

  async #rotate(state: IdentityView): Promise<void> {
    const { gateway, keys, log } = this.#dependencies
    const newest = state.signingKeys().at(-1)
    const { keepMs } = this.#options
    const key = keys.make()
    await submitStep(gateway, {
      ...{ type: 'signing-key.rotate', ...key, keepMs },
      onlyFirst: newest === undefined,
    })
    if (newest !== undefined && !keys.canOpen(newest)) log.warn({ keyId: key.id }, LOST_KEY)
  }

  async #seal(): Promise<void> {
    const { gateway, secretToSeal } = this.#dependencies
    for (let next = secretToSeal(); next !== null; next = secretToSeal())
      await submitStep(gateway, next)
  }

  #over(): { readonly timeMs: number; readonly failuresBeforeMs: number } {
    const timeMs = this.#dependencies.entryTimeMs()
    return { timeMs, failuresBeforeMs: Math.max(0, timeMs - this.#options.failuresKeptMs) }
  }

  /** One slice; the next check finds the rest. */
  #tidy(): Promise<Outcome> {
    const { gateway } = this.#dependencies
    const { failuresBeforeMs } = this.#over()
    return submitStep(gateway, { type: 'identity.tidy', failuresBeforeMs, rowsMax: TIDY_ROWS_MAX })
  }
}
