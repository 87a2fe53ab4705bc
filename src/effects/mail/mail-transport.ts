// Sends mail through one server: reuses connections, applies the password policy and chooses the sender.
import { classifyMailFailure, MailError, type MailFailure } from './mail-failure.js'
import type { Mail } from './mail-text.js'
import { type MailTimeouts, type SmtpServer, SmtpSession } from './smtp-session.js'

export type MailServer = SmtpServer & {
  /** The address to send from if the server refuses a mail's own sender. */
  readonly fallbackSender?: string
}

export interface Mailer {
  /**
   * Resolves when the server has accepted the mail, and rejects at once when `signal` is aborted. Mails that are sent
   * at the same time use separate connections.
   * @param timeouts default: those that RFC 5321 recommends
   * @throws MailError
   */
  send(mail: Mail, signal: AbortSignal, timeouts?: MailTimeouts): Promise<void>
  /** Closes the connections that are not in use, and the others when their mails end. */
  close(): void
}

export type MailerOptions = {
  /** Never send the password without TLS. */
  readonly needsTls: boolean
  /** Called the first time that the password was sent without TLS. */
  readonly onPlaintextLogin: () => void
  /** Called when the server has accepted the fallback sender after it refused the mail's own. */
  readonly onFallbackSender?: (refusal: MailFailure) => void
  /** This node's names for the greeting, in order of preference. The sender's domain is the last resort. */
  readonly hostNames?: readonly string[]
}

const MINUTE_MS = 60_000
/**
 * RFC 5321, 4.5.3.2 asks for at least 5 minutes for the greeting, 2 to 5 for each command, and 10 for the confirmation.
 * A client that gives up sooner sends duplicates. The total exceeds the sum of these times.
 */
const RFC_TIMEOUTS: MailTimeouts = {
  connectMs: 30_000,
  greetingMs: 5 * MINUTE_MS,
  replyMs: 10 * MINUTE_MS,
  totalMs: 60 * MINUTE_MS,
}
/** Alerts come in bursts, so a connection is kept open, but for less than a server's idle timeout. */
const IDLE_MS = 5_000
/** The enhanced status codes with which a server defers a sender whose address or domain it cannot verify. */
const SENDER_DEFERRED = /\b4\.1\.[78]\b/

/** What all steps of one mail share. `signal` is also aborted when the total time is up. */
type Attempt = { readonly signal: AbortSignal; readonly timeouts: MailTimeouts }

/** Connects when the first mail is sent. */
export function openMailer(server: MailServer, options: MailerOptions): Mailer {
  return new SmtpMailer(server, options)
}

class SmtpMailer implements Mailer {
  readonly #server: MailServer
  readonly #options: MailerOptions
  #idle: { readonly session: SmtpSession; readonly timer: NodeJS.Timeout } | null = null
  #isClosed = false
  #hasLoggedInWithoutTls = false
  /** The sender that last worked is tried first, so that not every mail is refused once. */
  #prefersFallbackSender = false

  constructor(server: MailServer, options: MailerOptions) {
    this.#server = server
    this.#options = options
  }

  send(mail: Mail, signal: AbortSignal, timeouts: MailTimeouts = RFC_TIMEOUTS): Promise<void> {
    return withDeadline(signal, timeouts.totalMs, deadline =>
      this.#sendFromEitherSender(mail, { signal: deadline, timeouts }),
    )
  }

  close(): void {
    this.#isClosed = true
    this.#takeIdle()?.quit()
  }

  async #sendFromEitherSender(mail: Mail, attempt: Attempt): Promise<void> {
    const { fallbackSender } = this.#server
    if (fallbackSender === undefined) return this.#sendOnce(mail, attempt)
    const startsWithFallback = this.#prefersFallbackSender
    const [first, second] = startsWithFallback
      ? [fallbackSender, mail.from]
      : [mail.from, fallbackSender]
    const sendFrom = (from: string): Promise<MailFailure | null> =>
      this.#sendOnce({ ...mail, from }, attempt).then(() => null, classifyMailFailure)
    const refusal = await sendFrom(first)
    if (refusal === null) return
    if (!mayConcernSender(refusal)) throw new MailError(refusal)
    const failure = await sendFrom(second)
    if (failure?.reason === refusal.reason) throw new MailError(failure)
    if (failure !== null) {
      const reason = `from ${first}, ${refusal.reason}; from ${second}, ${failure.reason}`
      // A sender that was only deferred may work soon, whatever the server said about the other.
      const isDeferred = refusal.kind === 'deferred' && failure.kind === 'refused'
      throw new MailError({ ...(isDeferred ? refusal : failure), reason })
    }
    this.#prefersFallbackSender = !startsWithFallback
    if (!startsWithFallback) this.#options.onFallbackSender?.(refusal)
  }

  async #sendOnce(mail: Mail, attempt: Attempt): Promise<void> {
    const session = (await this.#reuseIdle(attempt)) ?? (await this.#connect(mail, attempt))
    try {
      await session.send(mail, attempt.signal)
    } catch (error) {
      const hasReplied = classifyMailFailure(error).responseCode !== null
      if (hasReplied && !attempt.signal.aborted) this.#keepIdle(session)
      else session.destroy()
      throw error
    }
    this.#keepIdle(session)
  }

  /** With a login, insists on TLS at first. If that fails, tries again without insisting, unless `needsTls` forbids it. */
  async #connect(mail: Mail, attempt: Attempt): Promise<SmtpSession> {
    const requireTls = this.#server.user !== null && !this.#hasLoggedInWithoutTls
    try {
      return await this.#openSession(mail, attempt, requireTls)
    } catch (error) {
      const failure = classifyMailFailure(error)
      if (!requireTls || failure.code !== 'ETLS') throw error
      if (!this.#options.needsTls) return this.#openSession(mail, attempt, false)
      if (failure.responseCode === null) throw error
      const reason = `${failure.reason}, and alerts.smtp_tls forbids sending the password unencrypted`
      throw new MailError({ ...failure, reason })
    }
  }

  async #openSession(
    { from }: Mail,
    { signal, timeouts }: Attempt,
    requireTls: boolean,
  ): Promise<SmtpSession> {
    const senderDomain = from.slice(from.lastIndexOf('@') + 1)
    const hostNames = [...(this.#options.hostNames ?? []), senderDomain]
    const session = new SmtpSession(this.#server, { timeouts, requireTls, hostNames })
    try {
      await session.open(signal)
      const hasLoggedIn = await session.logIn(signal)
      if (hasLoggedIn && !session.isEncrypted && !this.#hasLoggedInWithoutTls) {
        this.#hasLoggedInWithoutTls = true
        this.#options.onPlaintextLogin()
      }
      return session
    } catch (error) {
      session.destroy()
      throw error
    }
  }

  async #reuseIdle({ signal }: Attempt): Promise<SmtpSession | null> {
    const session = this.#takeIdle()
    if (session === null || (await session.reset(signal))) return session
    session.destroy()
    return null
  }

  #keepIdle(session: SmtpSession): void {
    if (this.#isClosed || this.#idle !== null) session.quit()
    else this.#idle = { session, timer: setTimeout(() => this.#takeIdle()?.quit(), IDLE_MS) }
  }

  #takeIdle(): SmtpSession | null {
    const idle = this.#idle
    this.#idle = null
    clearTimeout(idle?.timer)
    return idle?.session ?? null
  }
}

/**
 * Any permanent refusal may be about the sender: Postfix reports one in reply to the recipient, Microsoft 365 after the
 * content, and the wording varies.
 */
function mayConcernSender({ kind, reason }: MailFailure): boolean {
  return kind === 'refused' || (kind === 'deferred' && SENDER_DEFERRED.test(reason))
}

/** Aborts with errors that have a `code`, by which the failure is classified. */
async function withDeadline(
  signal: AbortSignal,
  totalMs: number,
  send: (deadline: AbortSignal) => Promise<void>,
): Promise<void> {
  const deadline = new AbortController()
  const abortWith = (code: string, message: string): void =>
    deadline.abort(Object.assign(new Error(message), { code }))
  const abort = (): void => abortWith('EABORTED', 'stopped waiting')
  const timer = setTimeout(abortWith, totalMs, 'ETIMEDOUT', `gave up after ${totalMs / 1000} s`)
  if (signal.aborted) abort()
  signal.addEventListener('abort', abort)
  try {
    await send(deadline.signal)
  } finally {
    clearTimeout(timer)
    signal.removeEventListener('abort', abort)
  }
}
