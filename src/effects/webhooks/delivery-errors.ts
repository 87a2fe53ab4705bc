// Error texts for a webhook's delivery log: short phrases that help the receiver's operator and contain no secrets.

/** Longest error text, in code points. */
const ERROR_LENGTH_MAX = 200

/** Nothing was sent: webhooks may not go to this address. */
export class RefusedTargetError extends Error {
  override readonly name = 'RefusedTargetError'
}

/** The response was incomplete or invalid; the message says why. */
export class NoAnswerError extends Error {
  override readonly name = 'NoAnswerError'
}

export class DeadlineError extends Error {
  override readonly name = 'DeadlineError'
  constructor(timeoutMs: number) {
    super(`no whole answer within ${timeoutMs / 1000} s`)
  }
}

const textByCode: { readonly [code: string]: string } = {
  ECONNREFUSED: 'connection refused',
  ECONNRESET: 'the connection was closed before the answer',
  EHOSTUNREACH: 'the host cannot be reached',
  ENETUNREACH: 'the network cannot be reached',
  ENOTFOUND: 'the name does not resolve',
  EAI_AGAIN: 'the name did not resolve just now',
  ETIMEDOUT: 'the connection timed out',
  HPE_INVALID_CONSTANT: 'the answer is not HTTP',
}

/** @param isForwarded whether a proxy carried the request without a tunnel @returns null for a 2xx status */
export function describeAnswer(statusCode: number, isForwarded = false): string | null {
  if (statusCode >= 200 && statusCode < 300) return null
  if (isForwarded && statusCode >= 400)
    return `answered with status ${statusCode}; with plain HTTP, that may be the proxy's answer`
  const isRedirect = statusCode >= 300 && statusCode < 400
  return `answered with status ${statusCode}${isRedirect ? '; redirects are not followed' : ''}`
}

export function describeError(error: unknown, advice: string | null = null): string {
  const { code = '', message = String(error) } = error as { code?: string; message?: string }
  // Node leaves the message empty when connecting to several addresses failed.
  const text = textByCode[code] ?? (message === '' ? code : message)
  return sanitize(advice === null ? text : `${text} (${advice})`)
}

/** The text may come from the receiver (its certificate, say), and only well-formed Unicode can be stored. */
function sanitize(text: string): string {
  return Array.from(text.replace(/\p{Surrogate}/gu, '\uFFFD'))
    .slice(0, ERROR_LENGTH_MAX)
    .join('')
}
