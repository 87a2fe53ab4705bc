// Certificates are replaced while the node runs: the new one comes into use, and what cannot be used changes nothing.
import { rmSync, symlinkSync, writeFileSync } from 'node:fs'
import t, { type Test } from 'tap'
import { CertificateFiles } from '../../src/node/certificate-files.js'
import { newAuthority, writeCertificates } from '../support/certificates.js'
import { SimClock } from '../support/sim-clock.js'

const HOUR_MS = 3_600_000
/** More than what lies between two looks at the files. */
const LOOK_MS = 11_000
const issue = newAuthority('an authority')

function watched(t: Test, endsMs?: number) {
  const directory = t.testdir()
  const first = issue(endsMs)
  const paths = writeCertificates(directory, first)
  const sim = new SimClock()
  const said: { readonly level: string; readonly message: string; readonly reason?: string }[] = []
  const say = (level: string) => (fields: object, message: string) => {
    said.push({ level, message, ...fields })
  }
  const log = { debug: say('debug'), info: say('info'), warn: say('warn'), error: say('error') }
  const node = sim.node()
  const clock = {
    after: (delayMs: number, callback: () => void) => node.after(delayMs, callback),
    wallMs: Date.now,
  }
  const files = new CertificateFiles(paths, { clock, log })
  let changes = 0
  files.onChange(() => changes++)
  return { directory, first, paths, sim, said, files, changes: () => changes }
}

t.test('replaced files come into use by themselves', async t => {
  const { directory, paths, sim, files, changes } = watched(t)
  const next = issue()
  writeFileSync(paths.cert, next.cert)
  await sim.run(LOOK_MS)
  t.not(files.cert, next.cert, 'not while the key is still the old one')
  writeCertificates(directory, next)
  await sim.run(LOOK_MS)
  t.same([files.cert, files.key], [next.cert, next.key])
  t.equal(changes(), 1)
  await sim.run(LOOK_MS)
  t.equal(changes(), 1, 'once')
})

t.test('what cannot be used changes nothing, and the log says why, once', async t => {
  const other = issue()
  for (const [name, spoil, reason] of [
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
      'ended',
      p => {
        const ended = issue(Date.now() - HOUR_MS)
        writeFileSync(p.cert, ended.cert)
        writeFileSync(p.key, ended.key)
      },
      /the certificate expired at 20/,
    ],
  ] as const satisfies readonly (readonly [
    string,
    (paths: { cert: string; key: string }) => void,
    RegExp,
  ])[]) {
    const { first, paths, sim, said, files, changes } = watched(t)
    spoil(paths)
    await sim.run(3 * LOOK_MS)
    t.equal(files.cert, first.cert, name)
    t.equal(changes(), 0, name)
    const why = said.filter(({ message }) => /the old one stays in use/.test(message))
    t.equal(why.length, 1, name)
    t.match(why[0]?.reason, reason, name)
  }
})

t.test('a certificate that ends soon or has ended is told', async t => {
  t.match(watched(t, Date.now() + HOUR_MS).said, [{ level: 'warn', message: /expires soon/ }])
  t.match(watched(t, Date.now() - HOUR_MS).said, [{ level: 'error', message: /has expired/ }])
  t.same(watched(t, Date.now() + 1000 * HOUR_MS).said, [])
})
