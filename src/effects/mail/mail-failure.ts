// Explains why a mail was not sent, and whether the server or only this mail is affected.

/**
 * - `server`: the server failed before it saw the mail, so any other mail would have failed too.
 * - `refused`: the server rejected this mail permanently.
 * - `deferred`: the server did not take this mail, but may do so soon.
 * - `unconfirmed`: the server received the whole mail and did not reply, so it may have delivered it.
 */
export type MailFailureKind = 'server' | 'refused' | 'deferred' | 'unconfirmed'

export type MailFailure = {
  readonly kind: MailFailureKind
  /** nodemailer's error code, such as ECONNECTION or EENVELOPE. */
  readonly code: string
  /** The SMTP reply code; null if there was no reply. */
  readonly responseCode: number | null
  /** For the log and the test mail: short and without secrets. */
  readonly reason: string
}

export class MailError extends Error {
  readonly failure: MailFailure

  constructor(failure: MailFailure) {
    super(failure.reason)
    this.failure = failure
  }
}

/** The steps of an SMTP session. `handshake` covers the greeting, EHLO and TLS. */
export type SmtpStep = 'connect' | 'handshake' | 'login' | 'envelope' | 'confirmation'

/** An error of nodemailer or of the socket. */
export type SmtpError = Error & {
  readonly code?: string | undefined
  /** Node's error code, which nodemailer replaces with its own. */
  readonly originalCode?: string | undefined
  readonly command?: string | undefined
  readonly response?: string | undefined
}

export type FailureContext = {
  readonly step: SmtpStep
  readonly password: string | null
}

const TEXT_CHARACTERS_MAX = 200
/** The reply code and, if there is one, the enhanced status code (RFC 3463). */
const STATUS = /^\d{3}(?:[ -][245]\.\d{1,3}\.\d{1,3}\b)?/
const UNKNOWN_ISSUER = /SELF_SIGNED|UNABLE_TO_(GET_ISSUER|VERIFY_LEAF)/

const stepPhrases: Readonly<Record<SmtpStep, string>> = {
  connect: 'cannot connect to the mail server',
  handshake: 'the mail server did not complete the greeting',
  login: 'the mail server did not complete the login',
  envelope: 'the mail server did not take the mail',
  confirmation: 'the mail server received the mail but did not confirm it, so it may still arrive',
}

/** The first match explains a refused login. */
const loginHints: readonly (readonly [status: RegExp, hint: string])[] = [
  [/^4/, 'it cannot check passwords at the moment'],
  [/5\.7\.139$/, 'Microsoft 365 may have password sign-in turned off; send through a connector'],
  [/^538|5\.7\.11$/, 'it accepts a password only over TLS'],
  [/^534|5\.7\.9$/, 'it requires an app password or another sign-in method'],
  [/^50[24]/, 'it does not support sign-in with a password'],
  [/^535/, 'check the user name and the password'],
]

/** An error that does not come from the SMTP session counts against its mail only, so that the others still go out. */
export function classifyMailFailure(error: unknown): MailFailure {
  if (error instanceof MailError) return error.failure
  const reason = shorten(error instanceof Error ? error.message : String(error))
  return { kind: 'deferred', code: 'EUNKNOWN', responseCode: null, reason }
}

export function explainSmtpError(error: SmtpError, context: FailureContext): MailError {
  const status = STATUS.exec(error.response ?? '')?.[0].replace('-', ' ') ?? null
  const responseCode = status === null ? null : Number.parseInt(status, 10)
  return new MailError({
    kind: kindOf(context.step, responseCode),
    code: error.code ?? 'EUNKNOWN',
    responseCode,
    reason:
      error.response === undefined
        ? explainWithoutReply(error, context.step)
        : explainReply(error, status ?? 'no status code', context),
  })
}

/** 4xx replies are transient and 5xx replies permanent (RFC 5321, 4.2.1). */
function kindOf(step: SmtpStep, responseCode: number | null): MailFailureKind {
  if (step !== 'envelope' && step !== 'confirmation') return 'server'
  if (responseCode !== null) return responseCode >= 500 ? 'refused' : 'deferred'
  return step === 'confirmation' ? 'unconfirmed' : 'deferred'
}

function explainReply(
  { command, response = '' }: SmtpError,
  status: string,
  { step, password }: FailureContext,
): string {
  if (step === 'login') {
    // The reply may repeat the password in any encoding, so only its status codes are shown.
    const hint = loginHints.find(([pattern]) => pattern.test(status))?.[1]
    return `the mail server refused the login (${status})${hint === undefined ? '' : `: ${hint}`}`
  }
  const revealsPassword = step !== 'handshake' && password !== null && response.includes(password)
  const reply = revealsPassword ? status : shorten(response)
  if (command === 'STARTTLS') return `the mail server offers no TLS (${reply})`
  if (step === 'handshake') return `the mail server refused the connection: ${reply}`
  return `the mail server refused the mail: ${reply}`
}

function explainWithoutReply(error: SmtpError, step: SmtpStep): string {
  const cause = error.originalCode ?? ''
  // If a host has several addresses, Node reports one error for each, and no message of its own.
  const errors: readonly Error[] = error instanceof AggregateError ? error.errors : [error]
  const text = shorten(errors.map(({ message }) => message).join(', '))
  if (UNKNOWN_ISSUER.test(cause))
    return `the mail server's certificate is not trusted (${text}); for a private CA, set NODE_EXTRA_CA_CERTS on every node`
  if (cause === 'ERR_TLS_CERT_ALTNAME_INVALID')
    return `the mail server's certificate is not valid for smtp_host (${text})`
  if (cause.includes('CERT')) return `the mail server's certificate is not valid (${text})`
  if (cause.startsWith('ERR_SSL_')) return `TLS with the mail server failed (${cause})`
  return `${stepPhrases[step]}: ${text}`
}

/** Also joins the lines of a multi-line reply. */
function shorten(text: string): string {
  return text
    .replace(/[\s\p{Cc}]+/gu, ' ')
    .trim()
    .slice(0, TEXT_CHARACTERS_MAX)
}
