// The end of a certificate file is that of its chain. Real handshakes confirm which CAs count.
import { writeFileSync } from 'node:fs'
import { Registry } from '@prometheus-io/client'
import type { Test } from 'tap'
import { checkCertificates } from '../../../src/cli/local/check-certificates.js'
import { type ConfigSources, loadConfig } from '../../../src/config/index.js'
import { peerCertificateFault } from '../../../src/lib/index.js'
import { addCertificateGauge } from '../../../src/node/tls/certificate-warnings.js'
import { openCertificates } from '../../../src/node/tls/node-certificates.js'
import { Party } from '../../support/certificates.js'
import { SimClock } from '../../support/sim-clock.js'
import { t } from '../../support/tap.js'
import { until } from '../../system/until.js'

const DAY_MS = 24 * 3_600_000
const NOW_MS = Math.floor(Date.now() / 1000) * 1000
const ENDED_MS = NOW_MS - 3_600_000
const SOON_MS = NOW_MS + 3 * DAY_MS
const FAR_MS = NOW_MS + 800 * DAY_MS

const root = new Party('root')
const middle = new Party('middle')
const node = new Party('node')
const other = new Party('other')
const namesake = new Party('root')
const selfSigned = (party: Party, endMs: number): string => party.sign(party, 'ca', endMs)
const rootUntil = (endMs: number): string => selfSigned(root, endMs)
const middleUntil = (endMs: number): string => root.sign(middle, 'ca', endMs)
const leaf = middle.sign(node, 'node', FAR_MS)
const chain = leaf + middleUntil(FAR_MS)
const farRoot = rootUntil(FAR_MS)

type Files = { readonly cert: string; readonly ca: string; readonly key?: string }
type Flags = (paths: Required<Files>) => ConfigSources['flags']

const forPeers: Flags = ({ cert, key, ca }) => ({
  'tls.peer_cert': cert,
  'tls.peer_key': key,
  'tls.peer_ca': ca,
})
const forClients: Flags = ({ cert, key, ca }) => ({
  'http.tls.cert': cert,
  'http.tls.key': key,
  'http.tls.client_ca': ca,
})
const asAuthority: Flags = ({ cert, key }) => ({ 'tls.ca_cert': cert, 'tls.ca_key': key })
const forLdap: Flags = ({ ca }) => ({
  'auth.ldap.url': 'ldaps://127.0.0.1',
  'auth.ldap.user_base': 'dc=example',
  'auth.ldap.ca_file': ca,
  'auth.default_role': 'user',
})
const forWorkloads: Flags = ({ ca }) => ({
  'auth.workloads': [
    {
      issuer: 'ci',
      keys_url: 'https://127.0.0.1/keys',
      ca_file: ca,
      audience: 'ipam',
      claims: { sub: 'job' },
      service_account: 'ci',
    },
  ],
})

async function open(t: Test, flagsOf: Flags, files: Files) {
  const directory = t.testdir({ secret: 'x'.repeat(32), key: node.key, ...files })
  const paths = { cert: `${directory}/cert`, key: `${directory}/key`, ca: `${directory}/ca` }
  const nodes = [{ node_id: 1, raft_addr: '127.0.0.1:5001', api_addr: '127.0.0.1:8080' }]
  const flags = { nodes, node: 1, secret_file: `${directory}/secret`, ...flagsOf(paths) }
  const { config } = loadConfig({ file: null, environment: {}, flags })
  const sim = new SimClock()
  const timers = sim.node()
  const time = { nowMs: NOW_MS }
  const clock = { after: timers.after.bind(timers), wallMs: () => time.nowMs }
  const logged: object[] = []
  const record = (fields: object, message: string) => void logged.push({ message, ...fields })
  const log = { debug: record, info: record, warn: record, error: record }
  const certificates = await openCertificates(config, { clock, log }, { add: () => {} })
  const ended = (): string[] =>
    certificates
      .ends()
      .filter(({ endMs }) => endMs <= NOW_MS)
      .map(({ kind, file }) => `${kind} in ${file?.replace(`${directory}/`, '')}`)
  return { config, paths, certificates, ended, logged, sim, time }
}

t.test('between nodes, a CA counts exactly if its end makes the handshake fail', async t => {
  const endedRoot = rootUntil(ENDED_MS)
  const endedMiddle = middleUntil(ENDED_MS)
  const rows: readonly (readonly [name: string, cert: string, ca: string, ...ended: string[]])[] = [
    ['nothing has ended', chain, farRoot],
    ['the root', chain, endedRoot, 'ca in ca'],
    ['a shown intermediate', leaf + endedMiddle, farRoot, 'chain in cert'],
    ['a trusted intermediate', leaf, endedMiddle + farRoot, 'ca in ca'],
    ['a trusted intermediate hides a shown one', chain, endedMiddle + farRoot, 'ca in ca'],
    ['both files', leaf + endedMiddle, endedRoot, 'chain in cert', 'ca in ca'],
    ['an unrelated CA', chain, selfSigned(other, ENDED_MS) + farRoot],
    ['the old root beside the next', chain, selfSigned(other, FAR_MS) + endedRoot, 'ca in ca'],
    [
      'the next root has the same name',
      chain,
      endedRoot + selfSigned(namesake, FAR_MS),
      'ca in ca',
    ],
    ['a renewed root after the old', chain, endedRoot + farRoot],
    ['a renewed root before the old', chain, farRoot + endedRoot],
    ['the old root is still shown', chain + endedRoot, farRoot],
    ['a renewed intermediate', leaf + endedMiddle + middleUntil(FAR_MS), farRoot],
    ['a cross-signed root', chain + other.sign(root, 'ca', ENDED_MS), farRoot],
  ]
  for (const [name, cert, ca, ...expected] of rows) {
    t.strictSame((await open(t, forPeers, { cert, ca })).ended(), expected, name)
    const fault = await peerCertificateFault({ cert, ca, key: node.key }, null)
    t.equal(fault !== null, expected.length > 0, `${name}: the handshake`)
  }
})

t.test('every other configured CA counts, and the check names it', async t => {
  const ended = selfSigned(other, ENDED_MS)
  const signer = { key: middle.key, ca: '' }
  const circle = leaf + other.sign(middle, 'ca', FAR_MS) + middle.sign(other, 'ca', FAR_MS)
  const damaged = '-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n'
  const rows: readonly (readonly [Flags, Files, 'passes' | 'warns' | 'refuses', ...string[]])[] = [
    [forPeers, { cert: chain, ca: rootUntil(ENDED_MS) }, 'refuses', 'ca in ca'],
    [forClients, { cert: leaf + middleUntil(ENDED_MS), ca: farRoot }, 'refuses', 'chain in cert'],
    [forClients, { cert: chain + ended, ca: ended + farRoot }, 'passes'],
    [forClients, { cert: circle, ca: farRoot + damaged }, 'passes'],
    [forClients, { cert: chain, ca: ended }, 'warns', 'client-ca in ca'],
    [asAuthority, { ...signer, cert: middleUntil(FAR_MS) + farRoot + ended }, 'passes'],
    [
      asAuthority,
      { ...signer, cert: middleUntil(FAR_MS) + rootUntil(ENDED_MS) },
      'refuses',
      'ca in cert',
    ],
    [forLdap, { cert: '', ca: ended }, 'warns', 'provider-ca in auth.ldap.ca_file'],
    [forLdap, { cert: '', ca: ended + farRoot }, 'passes'],
    [forWorkloads, { cert: '', ca: ended }, 'warns', 'provider-ca in ca_file of ci'],
  ]
  for (const [row, [flags, files, verdict, ...expected]] of rows.entries()) {
    const { ended, config, certificates } = await open(t, flags, files)
    t.strictSame(ended(), expected, `row ${row}`)
    let said = 'passes'
    const warn = (text: string): void => {
      said = `warns ${text}`
    }
    await checkCertificates(config, { isStrict: true, warn }).catch((error: Error) => {
      said = `refuses ${error.message}`
    })
    t.ok(said.startsWith(verdict), `row ${row}: ${said}`)
    if (verdict !== 'passes') t.match(said, `(${certificates.ends()[0]?.file}) expired at`)
  }
})

t.test('the log and the metric name the CA until it is renewed', async t => {
  const files = { cert: chain, ca: rootUntil(SOON_MS) }
  const { paths, certificates, logged, sim, time } = await open(t, forPeers, files)
  const registry = new Registry()
  addCertificateGauge(registry, certificates.ends)
  t.match(await registry.metrics(), `{file="${paths.ca}"} ${SOON_MS / 1000}`)
  await sim.run(30_000)
  time.nowMs = SOON_MS
  await sim.run(30_000)
  t.match(logged, [
    { message: /expires soon/, file: paths.ca, advice: /on every node/ },
    { message: /has expired/, file: paths.ca },
  ])
  t.equal(logged.length, 2, 'each once')
  writeFileSync(paths.ca, farRoot)
  certificates.reload()
  await until('the renewed CA is in use', () => certificates.peers?.ca === farRoot)
  t.match(await registry.metrics(), `{file="${paths.ca}"} ${FAR_MS / 1000}`)
})

t.test('a chain with an ended intermediate does not replace a good one', async t => {
  const { paths, certificates, logged } = await open(t, forClients, { cert: chain, ca: farRoot })
  writeFileSync(paths.cert, leaf + middleUntil(ENDED_MS))
  certificates.reload()
  await until('the files are judged', () => logged.length > 0)
  t.match(logged, [{ reason: 'a CA in its chain has expired' }])
  t.equal(certificates.http?.cert, chain)
})
