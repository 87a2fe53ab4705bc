// Sends signed updates, and turns a failed authentication into one error instead of a refusal for each name.
import type { Credentials } from './credentials.js'
import { ServerUnreachableError } from './errors.js'
import { kerberosFailure } from './kerberos.js'
import { rejectedSignature } from './key-file.js'
import { NsupdateProcess, type Reply } from './nsupdate-process.js'
import { Pool } from './pool.js'
import type { Server } from './server-records.js'

/** After this many updates in a row without a response, the problem is not that of single names. */
const UNANSWERED_MAX = 32
/** nsupdate negotiates a key before each update, so after these complaints the update was not sent. */
const NEGOTIATION_FAILED = /GSS|tkey|kerberos/i

export class Updater {
  readonly #server: Server
  readonly #credentials: Credentials
  readonly #processes: Pool<NsupdateProcess>
  #ticket: Promise<void> | null = null
  #unansweredCount = 0

  constructor(server: Server, credentials: Credentials) {
    this.#server = server
    this.#credentials = credentials
    this.#processes = new Pool(() => new NsupdateProcess(credentials))
  }

  get usesKerberos(): boolean {
    return this.#credentials.renew !== undefined
  }

  /** Gets a Kerberos ticket unless there is one. @throws PushError, ServerUnreachableError */
  signIn(): Promise<void> {
    this.#ticket ??= (this.#credentials.renew?.() ?? Promise.resolve()).catch(error => {
      this.#ticket = null
      throw error
    })
    return this.#ticket
  }

  /** @throws PushError or ServerUnreachableError, and only if the update was not applied */
  async send(address: string, script: string): Promise<Reply> {
    const { label, port } = this.#server
    if (this.#unansweredCount >= UNANSWERED_MAX) {
      this.#unansweredCount = 0
      throw new ServerUnreachableError(`the DNS server ${label} does not respond to updates`)
    }
    const reply = await this.#sendSignedIn(`server ${address} ${port}\n${script}`)
    this.#unansweredCount = reply.rcode === null ? this.#unansweredCount + 1 : 0
    if (reply.rcode === null || reply.rcode === 'NOERROR' || reply.tsigError === null) return reply
    throw rejectedSignature(label, reply.tsigError)
  }

  closeIdle(): void {
    this.#processes.closeIdle()
  }

  async close(): Promise<void> {
    this.#processes.close()
    await this.#credentials.discard?.()
  }

  async #sendSignedIn(script: string, isRetry = false): Promise<Reply> {
    const ticket = this.signIn()
    await ticket
    const reply = await this.#processes.use(process => process.send(script))
    if (!this.usesKerberos || reply.rcode !== null || !NEGOTIATION_FAILED.test(reply.complaint))
      return reply
    const { label } = this.#server
    // The ticket has probably expired. Names that notice this at the same time share one renewal.
    if (this.#ticket === ticket) this.#ticket = null
    if (!isRetry) return this.#sendSignedIn(script, true)
    if (/Cannot contact any KDC|Communication with/.test(reply.complaint))
      throw new ServerUnreachableError(`cannot negotiate with ${label}: ${reply.complaint}`)
    throw kerberosFailure(`Kerberos authentication to ${label} failed`, reply.complaint)
  }
}
