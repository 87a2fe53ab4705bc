// What members tell each other of their secrets, and what follows from it for the links between them.
//
// A secret appears as its fingerprint. That travels only beside a proof of the handshake, against which guesses can be
// tried just as well. No client sees one.

export type SecretReport = {
  readonly main: string
  readonly also?: string
  /** The one of the two that has sealed the newest key for logins. */
  readonly inUse?: string
  /** The one that was in use before. It tells the end of a change from its beginning, which have the same files. */
  readonly retired?: string
  /** Why the node does not use what its files hold. */
  readonly refusal?: string
}

export type MemberSecrets = {
  readonly nodeId: number
  readonly isConnected: boolean
  /** As last heard; null if it has not been heard, or its release does not say. */
  readonly report: SecretReport | null
}

export const SECRET_REFUSAL_LENGTH_MAX = 600

export function isSecretReport(value: unknown): value is SecretReport {
  const { main, also, inUse, retired, refusal } = (value ?? {}) as Record<string, unknown>
  const isText = (field: unknown): boolean =>
    typeof field === 'string' && field.length <= SECRET_REFUSAL_LENGTH_MAX
  return (
    isText(main) &&
    [also, inUse, retired, refusal].every(each => each === undefined || isText(each))
  )
}

export function acceptsSecret({ main, also }: SecretReport, fingerprint: string): boolean {
  return fingerprint === main || fingerprint === also
}

/** Each dials with its main secret, and needs both connections. */
export function canLink(left: SecretReport, right: SecretReport): boolean {
  return acceptsSecret(left, right.main) && acceptsSecret(right, left.main)
}

/** Whether values are sealed with a secret that one of the others has, and this node lacks. */
export function lacksSecretInUse(own: SecretReport, others: readonly SecretReport[]): boolean {
  const isLacked = ({ inUse }: SecretReport): boolean =>
    inUse !== undefined && !acceptsSecret(own, inUse)
  return own.inUse === undefined && others.some(isLacked)
}
