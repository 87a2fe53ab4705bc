// Replacing TLS certificate files while the node runs: valid ones are picked up, unusable ones are ignored.
import { rmSync, symlinkSync, writeFileSync } from 'node:fs'
import type { Test } from 'tap'
import { peerEnds } from '../../../src/config/index.js'
import { peerCertificateFault } from '../../../src/lib/index.js'
import { CertificateFiles, type FindFault } from '../../../src/node/tls/certificate-files.js'
import { warnOfEnds } from '../../../src/node/tls/certificate-warnings.js'
import { newAuthority, usages, writeCertificates } from '../../support/certificates.js'
import { SimClock } from '../../support/sim-clock.js'
import { t } from '../../support/tap.js'
import { until } from '../../system/until.js'

const HOUR_MS = 3_600_000
/** Longer than the interval at which the files are checked. */
const POLL_MS = 11_000
const issueCertificate = newAuthority('an authority')

function startWatching(t: Test, first = issueCertificate()) {
  const directory = t.testdir()
  const paths = writeCertificates(directory, first)
  const sim = new SimClock()
  const logged: { readonly level: string; readonly message: string; readonly reason?: string }[] =
    []
  const logAt = (level: string) => (fields: object, message: string) => {
    logged.push({ level, message, ...fields })
  }
  const log = {
    debug: logAt('debug'),
    info: logAt('info'),
    warn: logAt('warn'),
    error: logAt('error'),
  }
  const node = sim.node()
  const clock = {
    after: (delayMs: number, callback: () => void) => node.after(delayMs, callback),
    wallMs: Date.now,
  }
  const findFault: FindFault = pems => peerCertificateFault(pems, '127.0.0.1:5001')
  const files = new CertificateFiles(paths, { findFault, findEnds: peerEnds }, { clock, log })
  warnOfEnds(() => files.ends, { clock, log })
  let changes = 0
  files.onChange(() => changes++)
  return { directory, first, paths, sim, logged, files, changes: () => changes }
}

t.test('replaced files are picked up automatically', async t => {
  const { directory, paths, sim, files, changes } = startWatching(t)
  const next = issueCertificate()
  writeFileSync(paths.cert, next.cert)
  await sim.run(POLL_MS)
  t.not(files.cert, next.cert, 'not while the key is still the old one')
  writeCertificates(directory, next)
  await sim.run(POLL_MS)
  await until('the new certificate is in use', () => changes() > 0)
  t.same([files.cert, files.key], [next.cert, next.key])
  t.equal(changes(), 1)
  await sim.run(POLL_MS)
  await files.reload()
  t.equal(changes(), 1, 'once')
})

t.test('unusable files are ignored, and the reason is logged once', async t => {
  const other = issueCertificate()
  for (const [name, damage, reason] of [
    ['key of another certificate', p => writeFileSync(p.key, other.key), /is not the key of/],
    ['no certificate', p => writeFileSync(p.cert, 'hello'), /contains no PEM certificate/],
    [
      'a link to itself',
      p => {
        rmSync(p.cert)
        symlinkSync(p.cert, p.cert)
      },
      /cannot read .*tls\.pem/,
    ],
    ['file gone', p => rmSync(p.cert), /cannot read .*tls\.pem/],
    [
      'expired',
      p => {
        const outdated = issueCertificate(Date.now() - HOUR_MS)
        writeFileSync(p.cert, outdated.cert)
        writeFileSync(p.key, outdated.key)
      },
      /the certificate expired at 20/,
    ],
  ] as const satisfies readonly (readonly [
    string,
    (paths: { cert: string; key: string }) => void,
    RegExp,
  ])[]) {
    const { first, paths, sim, logged, files, changes } = startWatching(t)
    damage(paths)
    await sim.run(3 * POLL_MS)
    await files.reload()
    t.equal(files.cert, first.cert, name)
    t.equal(changes(), 0, name)
    const warnings = logged.filter(({ message }) => /the old one stays in use/.test(message))
    t.equal(warnings.length, 1, name)
    t.match(warnings[0]?.reason, reason, name)
  }
})

t.test('a certificate that peers would refuse does not replace a better one', async t => {
  const good = issueCertificate()
  const expired = issueCertificate(Date.now() - HOUR_MS)
  const forServers = issueCertificate(undefined, usages.servers)
  const issueElsewhere = newAuthority('another authority')
  const foreign = () => ({ ...issueElsewhere(), ca: good.ca })
  for (const [name, first, next, reason] of [
    ['for servers only', good, forServers, /clientAuth/],
    ['for servers only, after an expired one', expired, forServers, /clientAuth/],
    ['of another CA', good, foreign(), /tls\.peer_ca/],
    ['of another CA, like the one in use', foreign(), foreign(), null],
    ['of another CA, after an expired one', expired, foreign(), null],
    ['of another CA, with that CA', good, issueElsewhere(), null],
  ] as const) {
    const { directory, logged, files } = startWatching(t, first)
    writeCertificates(directory, next)
    await files.reload()
    t.equal(files.cert, (reason === null ? next : first).cert, name)
    if (reason !== null) t.match(logged.at(-1)?.reason, reason, name)
  }
})

t.test('a certificate that expires soon or has expired is logged', async t => {
  t.match(startWatching(t, issueCertificate(Date.now() + HOUR_MS)).logged, [
    { level: 'warn', message: /expires soon/ },
  ])
  t.match(startWatching(t, issueCertificate(Date.now() - HOUR_MS)).logged, [
    { level: 'error', message: /has expired/ },
  ])
  t.same(startWatching(t, issueCertificate(Date.now() + 1000 * HOUR_MS)).logged, [])
})
