// Creates the first admin, on the leader. Successive leaders may each propose one; the stored password hash shows whose
// proposal won. So exactly one node prints a generated password, once, even if the response was lost.

import type { Command, IdentityView } from '../../ledger/index.js'
import type { Log } from '../../lib/index.js'

const USERNAME = 'admin'
/** A placeholder; no mail is ever sent to it. */
const EMAIL = 'admin@localhost'

export type FirstAdminDependencies = {
  /** @throws if the configured password is invalid; the message names its source but never its value */
  readonly firstPassword: () => {
    readonly password: string
    /** The password was generated, so nobody knows it yet. */
    readonly generated: boolean
    /** A full sentence for the log. */
    readonly warning: string | null
  }
  readonly hash: (password: string) => Promise<string>
  readonly submit: (command: Command) => Promise<unknown>
  /** Standard output, not the log. */
  readonly print: (text: string) => void
  readonly log: Pick<Log, 'info' | 'warn' | 'error'>
}

type Proposal = {
  /** The generated password; null if the operator supplied one. */
  readonly generatedPassword: string | null
  /** Salted, so every proposal is different. */
  readonly hash: string
}

export class FirstAdminMaker {
  readonly #dependencies: FirstAdminDependencies
  /** Kept until the state has a user, as the outcome may be unknown for a while. */
  #proposal: Proposal | null = null
  /** What was last logged about an unusable password. */
  #lastLogged = ''

  constructor(dependencies: FirstAdminDependencies) {
    this.#dependencies = dependencies
  }

  /** Whether a proposal is still awaiting its outcome. */
  get hasPendingProposal(): boolean {
    return this.#proposal !== null
  }

  /**
   * If there is no usable password, logs that once and does nothing else.
   * @throws whatever `submit` throws
   */
  async create(): Promise<void> {
    this.#proposal ??= await this.#propose()
    if (this.#proposal === null) return
    const { hash: passwordHash } = this.#proposal
    const admin = { username: USERNAME, email: EMAIL, passwordHash }
    await this.#dependencies.submit({ type: 'user.bootstrap', ...admin })
  }

  /** Prints the password once, if the first user is the one that this node proposed. */
  announceIfCreated(state: IdentityView): void {
    if (this.#proposal === null || state.userCount === 0) return
    const { hash, generatedPassword } = this.#proposal
    this.#proposal = null
    if (state.userNamed(USERNAME)?.passwordHash !== hash) return
    const { log, print } = this.#dependencies
    log.info({ username: USERNAME }, 'the first admin was created')
    if (generatedPassword !== null) print(firstPasswordText(generatedPassword))
  }

  async #propose(): Promise<Proposal | null> {
    const { hash, log } = this.#dependencies
    const firstPassword = this.#readPassword()
    if (firstPassword === null) return null
    const { password, generated, warning } = firstPassword
    if (warning !== null) log.warn({}, warning)
    return { generatedPassword: generated ? password : null, hash: await hash(password) }
  }

  #readPassword(): ReturnType<FirstAdminDependencies['firstPassword']> | null {
    try {
      return this.#dependencies.firstPassword()
    } catch (error) {
      const reason = (error as Error).message
      if (reason !== this.#lastLogged)
        this.#dependencies.log.error({ reason }, 'nobody can sign in: there is no first admin yet')
      this.#lastLogged = reason
      return null
    }
  }
}

function firstPasswordText(generatedPassword: string): string {
  return [
    `ipam: sign in as ${USERNAME} with the password ${generatedPassword}`,
    '      It is shown only once and is not stored. Sign in and set one of your own.',
    '',
  ].join('\n')
}
