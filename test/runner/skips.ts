// The only tests that CI may skip. Any other skip there means that a program is missing, and fails the run.

export type Skip = {
  /** As in `npm test -- NAME`. */
  readonly file: string
  readonly reason: string
}

const OUTSIDE = 'It reads files that are not part of the repository.'

const ALLOWED: readonly (Skip & { readonly why: string })[] = [
  {
    file: 'dhcp/slow-clients.release',
    reason: 'DHCP_SLOW is not set',
    why: 'Real clients wait for minutes before they renew.',
  },
  {
    file: 'import/completeness/every-cell.long',
    reason: 'the sample files are not available',
    why: OUTSIDE,
  },
  { file: 'import/samples', reason: 'the sample files are not available', why: OUTSIDE },
  {
    file: 'raft/core/conformance',
    reason: "etcd's cases are not here; name their folder in ETCD_RAFT_TESTDATA",
    why: OUTSIDE,
  },
  {
    file: 'system/first-minute.release',
    reason: 'the specification is not available to compare with',
    why: OUTSIDE,
  },
]

export function isAllowedInCi({ file, reason }: Skip): boolean {
  return ALLOWED.some(allowed => allowed.file === file && allowed.reason === reason)
}
