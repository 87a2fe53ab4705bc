// Classifies a mail failure as a problem with the server or with the message.

/**
 * `refused`: this mail was rejected permanently, but others may succeed. `server`: the server is unreachable or accepts
 * no mail right now.
 */
export type MailFailure = {
  readonly kind: 'refused' | 'server'
  /** nodemailer's error code, such as ECONNECTION or EENVELOPE. */
  readonly code: string
  /** The SMTP reply code; null if there was no reply. */
  readonly responseCode: number | null
  /** For the log: short and without secrets. */
  readonly reason: string
}

const REASON_CHARACTERS_MAX = 200
/** Errors about one mail: its sender, recipient or text. */
const MESSAGE_ERROR_CODES: readonly string[] = ['EENVELOPE', 'EMESSAGE']
/** Errors about the login; the server's text may repeat the password. */
const LOGIN_ERROR_CODES: readonly string[] = ['EAUTH', 'ENOAUTH']

/** Classifies a nodemailer error. 4xx replies are transient and 5xx replies permanent (RFC 5321, 4.2.1). */
export function classifyMailFailure(error: unknown): MailFailure {
  const {
    code: rawCode,
    responseCode: rawResponseCode,
    message = '',
  } = (error ?? {}) as Partial<SmtpError>
  const code = typeof rawCode === 'string' ? rawCode : 'EUNKNOWN'
  const responseCode = typeof rawResponseCode === 'number' ? rawResponseCode : null
  const isTransient = responseCode !== null && responseCode < 500
  const kind = MESSAGE_ERROR_CODES.includes(code) && !isTransient ? 'refused' : 'server'
  return { kind, code, responseCode, reason: loggableReason(code, message) }
}

type SmtpError = {
  readonly code: string
  readonly responseCode: number
  readonly message: string
}

function loggableReason(code: string, message: string): string {
  if (LOGIN_ERROR_CODES.includes(code)) return 'the server refused the user name or the password'
  return message.slice(0, REASON_CHARACTERS_MAX)
}
