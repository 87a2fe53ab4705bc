// Sends mail with nodemailer, which is loaded for the first mail, as many clusters never send one.
import type { SendMailOptions, Transporter } from 'nodemailer'
import type { Mail } from './mail-text.js'

export type MailServer = {
  readonly host: string
  readonly port: number
  /** null: no login. */
  readonly user: string | null
  readonly password: string | null
}

export interface Mailer {
  /**
   * Resolves when the server has accepted the mail.
   * @throws nodemailer's errors; `failureOf` in mail-failure.ts classifies them
   */
  send(mail: Mail, signal: AbortSignal): Promise<void>
  close(): void
}

/** The port for implicit TLS (RFC 8314). Other ports use STARTTLS if the server offers it. */
const IMPLICIT_TLS_PORT = 465
/** Applies separately to the DNS lookup, connecting, the greeting and socket inactivity. */
const TIMEOUT_MS = 10_000
/** Overall limit, for servers that answer a little at a time. */
const MAIL_TIMEOUT_MS = 30_000
/** Alerts come in bursts, so the connection is kept open, but for less than a server's idle timeout. */
const IDLE_MS = 5_000

export type PasswordPolicy = {
  /** Never send the password without TLS. */
  readonly needsTls: boolean
  /** Called after the password was sent without TLS. */
  readonly onPlaintextLogin: () => void
}

/** Connects when the first mail is sent, and keeps the connection between mails. */
export function openMailer(
  server: MailServer,
  { needsTls, onPlaintextLogin }: PasswordPolicy,
): Mailer {
  // With a login, insist on STARTTLS at first. If that fails, retry without insisting, unless `needsTls` forbids it.
  let requireTls = server.user !== null && server.port !== IMPLICIT_TLS_PORT
  let transport: Promise<Transporter> | null = null
  const close = () => void transport?.then(transporter => transporter.close())
  const sendOnce = async (mail: Mail, signal: AbortSignal): Promise<void> => {
    transport ??= openTransport(server, requireTls)
    const transporter = await transport
    await withDeadline(signal, deadline =>
      transporter.sendMail(toNodemailerMessage(mail, deadline)),
    )
  }
  return {
    async send(mail, signal) {
      try {
        await sendOnce(mail, signal)
      } catch (error) {
        if (!requireTls || signal.aborted || !isTlsFailure(error)) throw error
        if (needsTls) throw Object.assign(new Error(TLS_REQUIRED_MESSAGE), { code: 'ETLS' })
        close()
        transport = null
        requireTls = false
        await sendOnce(mail, signal)
        onPlaintextLogin()
      }
    },
    close,
  }
}

const TLS_REQUIRED_MESSAGE =
  'it offers no TLS, and alerts.smtp_tls forbids sending the password unencrypted'

/** Whether the server was reached but TLS could not be negotiated. */
function isTlsFailure(error: unknown): boolean {
  const { code, syscall } = (error ?? {}) as { readonly code?: string; readonly syscall?: string }
  return code === 'ETLS' || (code === 'ESOCKET' && syscall === undefined)
}

function toNodemailerMessage(
  { dateMs, from, to, ...otherFields }: Mail,
  signal: AbortSignal,
): SendMailOptions {
  return {
    ...otherFields,
    // Objects, so that an address is not parsed as a list.
    from: { name: '', address: from },
    to: { name: '', address: to },
    date: new Date(dateMs),
    signal,
  }
}

/** Avoids `AbortSignal.any` with `AbortSignal.timeout`, because Node 20 may garbage-collect the timeout signal. */
async function withDeadline(
  signal: AbortSignal,
  send: (deadline: AbortSignal) => Promise<unknown>,
): Promise<void> {
  const deadline = new AbortController()
  const abort = (): void => deadline.abort(signal.reason)
  const timeoutError = new Error(`the mail did not go out within ${MAIL_TIMEOUT_MS} ms`)
  const timer = setTimeout(() => deadline.abort(timeoutError), MAIL_TIMEOUT_MS)
  if (signal.aborted) abort()
  signal.addEventListener('abort', abort)
  try {
    await send(deadline.signal)
  } finally {
    clearTimeout(timer)
    signal.removeEventListener('abort', abort)
  }
}

/** @param requireTLS if true, neither credentials nor mail are sent without TLS */
async function openTransport(
  { host, port, user, password }: MailServer,
  requireTLS: boolean,
): Promise<Transporter> {
  const { createTransport } = await import('nodemailer')
  const secure = port === IMPLICIT_TLS_PORT
  return createTransport({
    host,
    port,
    secure,
    requireTLS,
    pool: true,
    maxConnections: 1,
    idleTimeout: IDLE_MS,
    // The caller does its own retries, since it knows which mails were already delivered.
    maxRequeues: 0,
    ...(user === null ? {} : { auth: { user, pass: password ?? '' } }),
    // Without a password, opportunistic TLS with any certificate still stops passive eavesdropping (RFC 7435). With a
    // password, the server's certificate must be verified.
    tls: { rejectUnauthorized: secure || user !== null },
    connectionTimeout: TIMEOUT_MS,
    greetingTimeout: TIMEOUT_MS,
    dnsTimeout: TIMEOUT_MS,
    socketTimeout: TIMEOUT_MS,
  })
}
