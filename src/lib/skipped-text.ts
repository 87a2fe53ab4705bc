// Explains why automatic choice skipped free addresses. The APIs and the command line use the same words.

const REASONS: Readonly<Record<string, string>> = {
  referenced: 'referenced by a DNS record or DHCP setting',
  equipment: 'used by a node, router or server',
  seen: 'seen by a recent scan',
  freed: 'freed by the same request',
}

/** @param skipped the number of addresses for each reason @returns sentences with a leading space, or nothing */
export function skippedText(skipped: unknown): string {
  const counts = Object.entries(skipped ?? {})
  if (counts.length === 0) return ''
  const parts = counts.map(([reason, count]) => `${count} ${REASONS[reason] ?? reason}`)
  return ` Addresses that are unallocated but may be in use were skipped: ${parts.join(', ')}. To use one anyway, request it explicitly.`
}
