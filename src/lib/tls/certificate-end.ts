// When a certificate file stops being of use, and what to tell the administrator: the same in the log and the status.

/** What ends, with its cure. */
const WORDS = {
  certificate: {
    subject: 'A certificate',
    advice: 'Replace its files; the node needs no restart.',
  },
  chain: {
    subject: 'A CA in the chain of a certificate',
    advice: 'Get a new chain, or a new certificate, from its issuer; the node needs no restart.',
  },
  ca: {
    subject: 'The CA',
    advice:
      'Renew or replace the CA on every node; a new certificate from the old CA does not help. See docs/operate/tls.md#renew-a-ca-that-expires',
  },
  'client-ca': {
    subject: 'The CA for the clients',
    advice: 'Add the renewed or new CA to that file; the node needs no restart.',
  },
  'provider-ca': {
    subject: 'The CA for a sign-in provider',
    advice: "Put the provider's current CA into that file, and restart the node.",
  },
} as const

export type CertificateEnd = {
  readonly kind: keyof typeof WORDS
  /** The path, or the option that has it. null for a certificate that the node made itself. */
  readonly file: string | null
  /** In ms since 1970. */
  readonly endMs: number
  /** Whether the nodes refuse each other from then on. */
  readonly isForPeers: boolean
}

export const CERTIFICATE_WARNING_MS = 14 * 24 * 3_600_000

export function certificateEndWords(kind: CertificateEnd['kind']): {
  readonly subject: string
  readonly advice: string
} {
  return WORDS[kind]
}

export function isCertificateEnd(value: unknown): value is CertificateEnd {
  const { kind, file, endMs, isForPeers } = (value ?? {}) as Record<string, unknown>
  return (
    typeof kind === 'string' &&
    Object.hasOwn(WORDS, kind) &&
    (file === null || typeof file === 'string') &&
    Number.isSafeInteger(endMs) &&
    typeof isForPeers === 'boolean'
  )
}
