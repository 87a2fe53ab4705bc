// Decides whether the SMTP password may be sent without TLS.
import type { Config } from '../../config/index.js'
import type { Reads } from '../../store/index.js'

export function passwordNeedsTls(
  { mailTls }: Pick<Config, 'mailTls'>,
  { reads }: { readonly reads: Pick<Reads, 'cluster' | 'catalogue'> },
): boolean {
  if (mailTls !== 'auto') return mailTls === 'required'
  // `mailTlsSince` is the revision at which the cluster began to require TLS. A password saved before then is exempt.
  const tlsRequiredSince = reads.cluster()?.mailTlsSince ?? Number.POSITIVE_INFINITY
  return (reads.catalogue().settings().smtpPasswordRevision ?? 0) >= tlsRequiredSince
}
