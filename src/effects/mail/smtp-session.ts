// One connection to a mail server. nodemailer speaks the protocol. This class owns the socket, so that it can abort any
// step at once, and tracks the step, so that it knows whether a failed mail may have been delivered.
import { connect, type Socket } from 'node:net'
import { Readable } from 'node:stream'
import type SMTPConnection from 'nodemailer/lib/smtp-connection'
import { greetingName } from './greeting-name.js'
import { explainSmtpError, MailError, type SmtpError, type SmtpStep } from './mail-failure.js'
import type { Mail } from './mail-text.js'

export type SmtpServer = {
  readonly host: string
  readonly port: number
  /** null: no login. */
  readonly user: string | null
  readonly password: string | null
}

export type MailTimeouts = {
  /** For the name lookup and the TCP connection. */
  readonly connectMs: number
  /** For the server's greeting, and for the TLS handshake. */
  readonly greetingMs: number
  /** For each reply, including the one that confirms the mail. */
  readonly replyMs: number
  /** For the whole mail, because a server may answer a little at a time. */
  readonly totalMs: number
}

export type SessionOptions = {
  readonly timeouts: MailTimeouts
  /** If true, STARTTLS is tried even if the server does not offer it, and the session fails without it. */
  readonly requireTls: boolean
  /** The names with which this node may greet, in order of preference. */
  readonly hostNames: readonly string[]
}

/** The port for implicit TLS (RFC 8314). Other ports use STARTTLS if the server offers it. */
const IMPLICIT_TLS_PORT = 465
/** How long one address of the server is tried before the next. */
const ADDRESS_ATTEMPT_MS = 3_000

/** A part before the `@` that is already in quotes, or is valid without them (RFC 5322, 3.4.1). */
const VALID_LOCAL_PART = /^(".*"|[^"(),.:;<>[\\\]]+(\.[^"(),.:;<>[\\\]]+)*)$/

type Done = (error?: SmtpError | null) => void

export class SmtpSession {
  readonly #server: SmtpServer
  readonly #options: SessionOptions
  #socket: Socket | null = null
  #connection: SMTPConnection | null = null
  #step: SmtpStep = 'connect'
  /** Ends the step that is under way. */
  #finishStep: Done = () => {}

  constructor(server: SmtpServer, options: SessionOptions) {
    this.#server = server
    this.#options = options
  }

  get isEncrypted(): boolean {
    return this.#connection?.secure === true
  }

  /** Connects, greets and starts TLS. @throws MailError */
  async open(signal: AbortSignal): Promise<void> {
    // nodemailer is loaded for the first mail, as many clusters never send one.
    const { default: Connection } = await import('nodemailer/lib/smtp-connection')
    await this.#run('connect', signal, done => this.#connect(done))
    await this.#run('handshake', signal, done => {
      const connection = new Connection(this.#connectionOptions())
      this.#connection = connection
      connection.on('error', error => this.#finishStep(error))
      // nodemailer reports a more precise error, if it has one, directly after this event.
      connection.on('end', () => queueMicrotask(() => this.#finishStep(connectionClosed())))
      connection.connect(done)
    })
  }

  /**
   * @returns false if no login is configured, or the server offers none
   * @throws MailError
   */
  async logIn(signal: AbortSignal): Promise<boolean> {
    const { user, password } = this.#server
    if (user === null || !this.#connection?.allowsAuth) return false
    if (password === null) {
      const reason = 'smtp_user is set, but smtp_password is not'
      throw new MailError({ kind: 'server', code: 'EAUTH', responseCode: null, reason })
    }
    await this.#run('login', signal, done =>
      this.#connection?.login({ user, pass: password }, done),
    )
    return true
  }

  /** Resolves when the server has accepted the mail. @throws MailError */
  async send({ dateMs, from, to, ...otherFields }: Mail, signal: AbortSignal): Promise<void> {
    const { default: Composer } = await import('nodemailer/lib/mail-composer')
    const message = new Composer({
      ...otherFields,
      // Objects, so that an address is not parsed as a list.
      from: { name: '', address: withQuotedLocalPart(from) },
      to: { name: '', address: withQuotedLocalPart(to) },
      date: new Date(dateMs),
    }).compile()
    const content = Readable.from([await message.build()])
    // nodemailer reads the content only after the server has accepted the envelope.
    content.once('end', () => {
      this.#step = 'confirmation'
    })
    await this.#run('envelope', signal, done =>
      this.#connection?.send(message.getEnvelope(), content, done),
    )
  }

  /** Prepares the session for another mail. @returns false if the connection no longer works */
  reset(signal: AbortSignal): Promise<boolean> {
    return this.#run('handshake', signal, done => this.#connection?.reset(done)).then(
      () => true,
      () => false,
    )
  }

  /** Says goodbye without waiting for the server. */
  quit(): void {
    this.#connection?.quit()
    this.#connection?.close()
    this.#socket?.unref()
  }

  destroy(): void {
    this.#connection?.close()
    this.#socket?.destroy()
  }

  #connect(done: Done): void {
    const { host, port } = this.#server
    const socket = connect({
      host,
      port,
      autoSelectFamily: true,
      autoSelectFamilyAttemptTimeout: ADDRESS_ATTEMPT_MS,
    })
    this.#socket = socket
    const { connectMs } = this.#options.timeouts
    const timer = setTimeout(() => done(noAnswer(connectMs)), connectMs)
    socket.once('close', () => clearTimeout(timer))
    socket.on('error', error => done(Object.assign(error, { code: 'ESOCKET' })))
    socket.once('connect', () => {
      clearTimeout(timer)
      done()
    })
  }

  #connectionOptions(): SMTPConnection.Options {
    const { host, port, user } = this.#server
    const { timeouts, requireTls, hostNames } = this.#options
    const secure = port === IMPLICIT_TLS_PORT
    return {
      connection: this.#socket ?? undefined,
      host,
      port,
      secure,
      requireTLS: requireTls && !secure,
      name: greetingName(hostNames, this.#socket?.localAddress ?? ''),
      // Without a password, opportunistic TLS with any certificate still stops passive eavesdropping (RFC 7435). With a
      // password, the server's certificate must be verified.
      tls: { rejectUnauthorized: secure || user !== null },
      // nodemailer applies this limit to all steps up to the TLS handshake together, so it must not be the shortest.
      connectionTimeout: timeouts.totalMs,
      greetingTimeout: timeouts.greetingMs,
      socketTimeout: timeouts.replyMs,
    }
  }

  async #run(step: SmtpStep, signal: AbortSignal, start: (done: Done) => void): Promise<void> {
    const abort = (): void => this.#finishStep(signal.reason)
    this.#step = step
    signal.addEventListener('abort', abort)
    try {
      signal.throwIfAborted()
      await new Promise<void>((resolve, reject) => {
        this.#finishStep = error => (error ? reject(error) : resolve())
        start(this.#finishStep)
      })
    } catch (error) {
      const context = { step: this.#step, password: this.#server.password }
      throw explainSmtpError(this.#withDetails(error as SmtpError), context)
    } finally {
      signal.removeEventListener('abort', abort)
    }
  }

  /** Adds what nodemailer's error leaves out, such as the length of a timeout or a refusal before a hang-up. */
  #withDetails(error: SmtpError): SmtpError {
    const { greetingMs, replyMs } = this.#options.timeouts
    if ('timeoutType' in error && error.timeoutType !== undefined)
      return noAnswer(error.timeoutType === 'SOCKET_TIMEOUT' ? replyMs : greetingMs)
    // nodemailer reports a failed TLS handshake like any other error of the socket.
    const isTlsFailure = this.#connection?.upgrading === true && error.code === 'ESOCKET'
    if (isTlsFailure) return Object.assign(error, { code: 'ETLS' })
    const lastReply = this.#connection?.lastServerResponse || ''
    const hidesRefusal =
      this.#step === 'envelope' && error.response === undefined && /^[45]/.test(lastReply)
    return hidesRefusal
      ? Object.assign(new Error(error.message), { code: 'EENVELOPE', response: lastReply })
      : error
  }
}

/** The settings accept an address such as `a,b@example.com`, which nodemailer refuses without quotes. */
function withQuotedLocalPart(address: string): string {
  return address.replace(/^.*(?=@)/, local =>
    VALID_LOCAL_PART.test(local) ? local : `"${local.replace(/["\\]/g, '\\$&')}"`,
  )
}

function noAnswer(waitedMs: number): SmtpError {
  return Object.assign(new Error(`no answer within ${waitedMs / 1000} s`), { code: 'ETIMEDOUT' })
}

function connectionClosed(): SmtpError {
  return Object.assign(new Error('the connection was closed'), { code: 'ECONNECTION' })
}
