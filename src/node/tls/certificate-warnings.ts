// Tells the log and Prometheus when certificates and CAs end.
import type { Registry } from '@prometheus-io/client'
import {
  CERTIFICATE_WARNING_MS,
  type CertificateEnd,
  certificateEndWords,
} from '../../lib/index.js'
import { addLabelledGauge } from '../../observe/index.js'
import type { Clock, Log } from '../../raft/index.js'

const POLL_MS = 10_000

/** Logs each end once when it is near, and once when it has come. @returns a function that stops it */
export function warnOfEnds(
  ends: () => readonly CertificateEnd[],
  { clock, log }: { readonly clock: Pick<Clock, 'after' | 'wallMs'>; readonly log: Log },
): () => void {
  let logged = new Set<string>()
  let cancel: () => void
  const look = (): void => {
    cancel = clock.after(POLL_MS, look)
    const earlier = logged
    logged = new Set()
    for (const { kind, file, endMs } of ends()) {
      const leftMs = endMs - clock.wallMs()
      // The node renews its own certificate, and logs it if that fails.
      if (file === null || leftMs >= CERTIFICATE_WARNING_MS) continue
      const key = `${file} ${endMs} ${leftMs > 0}`
      logged.add(key)
      if (earlier.has(key)) continue
      const { advice } = certificateEndWords(kind)
      const fields = { file, kind, ends: new Date(endMs).toISOString(), advice }
      if (leftMs > 0) log.warn(fields, 'certificate expires soon')
      else log.error(fields, 'certificate has expired: it will be refused')
    }
  }
  look()
  return () => cancel()
}

export function addCertificateGauge(
  registry: Registry,
  ends: () => readonly CertificateEnd[],
): void {
  const name = 'ipam_certificate_end_timestamp_seconds'
  const help = 'When a file of certificates or CAs stops being of use'
  addLabelledGauge(registry, { name, help, labels: ['file'] }, () =>
    ends().flatMap(({ file, endMs }) =>
      file === null ? [] : [{ labels: { file }, value: endMs / 1000 }],
    ),
  )
}
