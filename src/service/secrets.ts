// Makes and protects the secrets that go into commands: a command holds only their hash, or their sealed text.
import {
  type MadeApiToken,
  makeApiToken,
  type RandomBytes,
  randomText,
  SMTP_PASSWORD_PURPOSE,
  TSIG_SECRET_PURPOSE,
  WEBHOOK_SECRET_PURPOSE,
} from '../auth/index.js'
import type { IdentityTools } from './ports.js'

const purposes = {
  webhook: WEBHOOK_SECRET_PURPOSE,
  smtp: SMTP_PASSWORD_PURPOSE,
  tsig: TSIG_SECRET_PURPOSE,
} as const

export class Secrets {
  readonly #tools: IdentityTools
  readonly random: RandomBytes

  constructor(tools: IdentityTools) {
    this.#tools = tools
    this.random = tools.random
  }

  /** @throws TooBusyError */
  hashPassword(password: string): Promise<string> {
    return this.#tools.hasher.hash(password)
  }

  newApiToken(): MadeApiToken {
    return makeApiToken(this.random)
  }

  randomText(alphabet: string, length: number): string {
    return randomText(this.random, alphabet, length)
  }

  seal(text: string, purpose: keyof typeof purposes): string {
    return this.#tools.sealer.seal(text, purposes[purpose])
  }

  /** null if it was sealed with a cluster secret that this node does not have. */
  open(sealed: string, purpose: keyof typeof purposes): string | null {
    return this.#tools.sealer.open(sealed, purposes[purpose])
  }
}
