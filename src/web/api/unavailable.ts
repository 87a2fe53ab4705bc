// Tells a cluster that is unavailable for now, whose requests are retried, from a refusal that a retry would not change.

/** Statuses that a node or a proxy returns when temporarily unavailable. */
const STATUSES = new Set([502, 503, 504])
const PASSING_REASONS = new Set([
  'no-leader',
  'timeout',
  'overloaded',
  'no-room-for-dry-run',
  'stale-request',
  'disk-stalled',
  'too-stale',
  'stopping',
  'waiting',
  'not-in-service',
  'no-users-yet',
  'search-not-ready',
])

/** An answer without a reason is a proxy's, whose node does not answer. */
export function isUnavailable({ status, headers }: Response): boolean {
  const reason = headers.get('IPAM-Reason')
  return STATUSES.has(status) && (reason === null || PASSING_REASONS.has(reason))
}

type Unavailable = { readonly reason: string | undefined; readonly outcome?: string }

/** @returns no reason if the answer is not the node's own */
export async function readUnavailable(
  response: Response | null,
  signal?: AbortSignal,
): Promise<Unavailable> {
  const body = await response?.json().catch(() => null)
  // Cancelling a request cuts off its body, which says nothing about the node.
  signal?.throwIfAborted()
  const { outcome } = body?.error?.details ?? body?.details ?? body ?? {}
  return { ...body, outcome, reason: response?.headers.get('IPAM-Reason') ?? body?.reason }
}
