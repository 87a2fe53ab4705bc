// The certificate that a node makes with the cluster's CA: whom it covers, when it is renewed, and what wins over it.
import { X509Certificate } from 'node:crypto'
import { mkdirSync, writeFileSync } from 'node:fs'
import { hostname } from 'node:os'
import type { Test } from 'tap'
import { type ConfigSources, loadConfig } from '../../../src/config/index.js'
import type { ClusterIdentity } from '../../../src/ledger/index.js'
import { JOIN_SERVER_NAME, makeAuthority, peerCertificateFault } from '../../../src/lib/index.js'
import { openCertificates } from '../../../src/node/tls/node-certificates.js'
import { newAuthority, writeCertificates } from '../../support/certificates.js'
import { caLimits, companyAuthority } from '../../support/company-authority.js'
import { writeAuthority } from '../../support/own-authority.js'
import { SimClock } from '../../support/sim-clock.js'
import { t } from '../../support/tap.js'
import { until } from '../../system/until.js'

const DAY_MS = 24 * 3_600_000
/** Longer than the interval at which the certificate is checked. */
const POLL_MS = 11_000
const authority = await makeAuthority()
const nodes = [1, 2].map(id => ({
  node_id: id,
  raft_addr: `10.0.0.${id}:5001`,
  api_addr: `Node${id}.example.com:8080`,
}))

async function open(t: Test, flagsIn: (directory: string) => ConfigSources['flags'] = () => ({})) {
  const directory = t.testdir({ secret: 'x'.repeat(32) })
  const paths = writeAuthority(directory, authority)
  const flags = {
    ...{ nodes, node: 1, secret_file: `${directory}/secret`, 'auth.core': 'required' },
    ...{ 'tls.ca_cert': paths.cert, 'tls.ca_key': paths.key },
    ...flagsIn(directory),
  }
  const { config } = loadConfig({ file: null, environment: {}, flags })
  const sim = new SimClock()
  const timers = sim.node()
  const time = { nowMs: Math.floor(Date.now() / 1000) * 1000 }
  const clock = { after: timers.after.bind(timers), wallMs: () => time.nowMs }
  const logged: string[] = []
  const record = (fields: object, message: string) =>
    void logged.push(`${message} ${JSON.stringify(fields)}`)
  const log = { debug: record, info: record, warn: record, error: record }
  const certificates = await openCertificates(config, { clock, log }, { add: () => {} })
  const leaf = () => new X509Certificate(certificates.peers?.cert ?? '')
  return { directory, paths, sim, time, logged, certificates, leaf }
}

t.test('one certificate serves peers and clients, from 30 days ago for a year', async t => {
  const { certificates, leaf, time } = await open(t)
  const { peers, http } = certificates
  t.equal(peers && (await peerCertificateFault(peers, '10.0.0.1:5001')), null)
  t.same([http?.cert, http?.joining?.cert, http?.ca], [peers?.cert, peers?.cert, null])
  t.ok(peers?.cert.endsWith(authority.cert), 'the CA is in the chain')
  t.equal(Date.parse(leaf().validFrom), time.nowMs - 30 * DAY_MS)
  t.equal(Date.parse(leaf().validTo), time.nowMs + 365 * DAY_MS)
  t.equal(certificates.ends()[0]?.endMs, Date.parse(leaf().validTo))
})

t.test('it covers the names and addresses of this node, however they are written', async t => {
  const own = (host: string) => [{ node_id: 1, raft_addr: `${host}:1`, api_addr: `${host}:2` }]
  const rows: readonly [ConfigSources['flags'], covered: string[], others?: string[]][] = [
    [{}, ['10.0.0.1', 'node1.example.com'], ['node2.example.com', 'localhost', JOIN_SERVER_NAME]],
    [{ 'http.hosts': 'ipam.example.com,192.0.2.7' }, ['ipam.example.com', '192.0.2.7']],
    [{ 'http.public_url': 'https://[2001:db8::5]:444/ipam' }, ['2001:db8::5']],
    [{ listen: '0.0.0.0:8080' }, ['localhost', '127.0.0.1', '::1'], ['0.0.0.0']],
    [{ listen: '[::]:8080', nodes: undefined }, [hostname(), '127.0.0.1'], ['::']],
    [{ nodes: own('[2001:DB8:0:0::1]') }, ['2001:db8::1']],
    [{ nodes: own('[2001:db8::]') }, ['2001:db8::']],
    [{ nodes: own('[::ffff:10.0.0.1]') }, ['::ffff:10.0.0.1']],
    [{ nodes: own('knoten.büro.example.') }, ['knoten.xn--bro-hoa.example']],
    [{ nodes: own('ipam_1') }, ['ipam_1']],
  ]
  for (const [flags, covered, others = []] of rows) {
    const leaf = (await open(t, () => flags)).leaf()
    const isCovered = (host: string) =>
      (/^[\d.]+$|:/.test(host) ? leaf.checkIP(host) : leaf.checkHost(host)) !== undefined
    t.same([...covered, ...others].filter(isCovered), covered, JSON.stringify(flags))
  }
})

t.test('it is made again after 30 days, and when the clock was wrong', async t => {
  const { sim, time, certificates, leaf, logged } = await open(t)
  const madeAt: number[] = []
  certificates.onChange(() => madeAt.push(Date.parse(leaf().validTo) - 365 * DAY_MS))
  const expected: number[] = []
  for (const [days, isDue] of [
    [29, false],
    [1, true],
    [730, true],
    [-730, true],
  ] as const) {
    time.nowMs += days * DAY_MS
    await sim.run(POLL_MS)
    if (isDue) expected.push(time.nowMs)
    await until('it is renewed', () => madeAt.length >= expected.length)
  }
  t.same(madeAt, expected)
  t.notMatch(logged.join('\n'), /PRIVATE KEY|expire/)
})

t.test('it follows the address that the member list has for this node', async t => {
  const { certificates, leaf } = await open(t)
  let members = [{ nodeId: 1, raftAddress: '10.0.0.1:5001', apiAddress: '' }]
  let applied = () => {}
  certificates.useState({
    reads: { cluster: () => ({ members }) as unknown as ClusterIdentity },
    onApplied: listener => {
      applied = listener
      return () => {}
    },
  })
  members = [{ nodeId: 1, raftAddress: '10.0.0.1:5001', apiAddress: 'new.example.com:8080' }]
  applied()
  t.ok(await until('it is covered', () => leaf().checkHost('new.example.com') ?? null))
})

t.test('a replaced CA is taken once its certificate and key fit', async t => {
  const { directory, paths, sim, certificates, leaf, logged } = await open(t)
  const next = await makeAuthority()
  writeFileSync(paths.cert, next.cert)
  await sim.run(POLL_MS)
  await until('the log says why not', () => logged.some(line => /is not the key of/.test(line)))
  t.equal(certificates.peers?.ca, authority.cert)
  writeAuthority(directory, next)
  certificates.reload()
  await until('the new CA is trusted', () => certificates.peers?.ca === next.cert)
  t.ok(leaf().verify(new X509Certificate(next.cert).publicKey))
})

t.test('configured certificates win, but not for joining', async t => {
  const company = newAuthority('a company')()
  const companyFiles = (directory: string) => {
    mkdirSync(`${directory}/company`)
    return writeCertificates(`${directory}/company`, company)
  }
  const { certificates: both } = await open(t, directory => {
    const { cert, key, ca } = companyFiles(directory)
    const peers = { 'tls.peer_cert': cert, 'tls.peer_key': key, 'tls.peer_ca': ca }
    return { 'http.tls.cert': cert, 'http.tls.key': key, ...peers }
  })
  t.same([both.http?.cert, both.peers?.cert], [company.cert, company.cert])
  t.ok(both.http?.joining?.cert.endsWith(authority.cert))
  t.equal(both.ends()[0]?.endMs, Date.parse(new X509Certificate(company.cert).validTo))

  const { certificates: own } = await open(t, directory => ({
    'http.tls.client_ca': companyFiles(directory).ca,
  }))
  t.same([own.http?.ca, own.peers?.ca], [company.ca, authority.cert], 'client_ca needs no cert')
})

t.test('it leaves out the hosts that the CA does not permit', async t => {
  const limited = await companyAuthority({ root: caLimits.names })
  const { certificates, leaf } = await open(t, directory => {
    writeAuthority(directory, limited)
    return { listen: '0.0.0.0:8080' }
  })
  const { peers } = certificates
  t.equal(leaf().subjectAltName, 'DNS:node1.example.com, IP Address:127.0.0.1')
  t.equal(peers && (await peerCertificateFault(peers, 'node1.example.com:5001')), null)
})

t.test("a new CA that does not permit the node's address is not taken", async t => {
  const { certificates, directory, logged } = await open(t)
  writeAuthority(directory, await companyAuthority({ root: caLimits.names }))
  certificates.reload()
  await until('the log says why', () => /stays in use.*do not permit 10.0.0.1/.test(logged.join()))
  t.equal(certificates.peers?.ca, authority.cert)
})
