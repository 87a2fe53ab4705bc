// Real clients update a cluster as the manual says, and a killed leader loses none of what it acknowledged.
import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { freePorts } from '../../support/processes.js'
import { t } from '../../support/tap.js'
import { checkLogged, leaderAmong, temporaryDirectory } from '../../system/cluster-of-three.js'
import { bashBlocks, codeBlocks } from '../../system/doc-code-blocks.js'
import { DEFINE_IPAM } from '../../system/pasted-line.js'
import { until } from '../../system/until.js'
import { dig, needs } from '../dig.js'
import { create, type DnsNode, metricOf, startDnsNodes } from '../nodes.js'
import { missing, startSecondary } from '../secondaries.js'
import { editZone } from '../transfer/transfer-client.js'
import { addKey, sendUpdate, signed, updateOf } from './update-client.js'

const ZONE = 'lab.example'
const MANUAL = 'docs/use/dns-updates.md'
const WRITERS = 6
const UPDATES_PER_STAGE = 150

t.setTimeout(600_000)
const directory = temporaryDirectory(t)
const nodes = await startDnsNodes(t, 3)
const leader = await leaderAmong(nodes.map(({ daemon }) => daemon))
const follower = nodes.find(({ daemon }) => daemon !== leader) as DnsNode
await create(follower.url, 'zones', { name: ZONE })

/** @returns all that it printed @throws unless it succeeds */
async function bash(script: string): Promise<string> {
  const environment = { ...process.env, IPAM_SERVER: follower.url, HOME: directory }
  const args = ['-ec', `exec 2>&1; ${DEFINE_IPAM}\n${script}`]
  const { stdout } = await promisify(execFile)('bash', args, {
    cwd: directory,
    env: environment,
  }).catch(error => {
    throw new Error(error.stdout)
  })
  return stdout
}
const secretOf = (file: string) =>
  /secret "(.*)"/.exec(readFileSync(join(directory, file), 'utf8'))?.[1] ?? ''
const texts = async (server: DnsNode, name: string) =>
  (await dig(server, `${name}.${ZONE} TXT +short`)).text.trim()

t.test("the manual's nsupdate, and knsupdate", needs('nsupdate', 'knsupdate', 'dig'), async t => {
  const server = `server ${follower.host} ${follower.port}`
  const example = bashBlocks(MANUAL).find(block => block.includes('nsupdate -k')) ?? ''
  await bash(example.replace('server 127.0.0.1 5300', server))
  for (const node of nodes) t.equal(await texts(node, '_acme-challenge.www'), '"token"')

  const name = `_acme-challenge.www.${ZONE}.`
  const script = `${server}\nzone ${ZONE}.\nprereq yxrrset ${name} TXT\nupdate delete ${name} TXT\nsend`
  await bash(`knsupdate -v -y hmac-sha512:certs:${secretOf('certs.key')} <<END\n${script}\nEND`)
  t.equal(await texts(follower, '_acme-challenge.www'), '')
  await t.rejects(bash(`nsupdate -k certs.key <<END\n${script}\nEND`), /update failed: NXRRSET/)
  await t.rejects(
    bash(`nsupdate -y hmac-md5:certs:${secretOf('certs.key')} <<END\n${script}\nEND`),
    /BADKEY/,
  )
  await checkLogged(t, follower.daemon, /"cause":"unknown-algorithm".*HMAC-SHA256/)
})

t.test(
  "a key of BIND's is brought along, and nsupdate compresses names in data",
  needs('nsupdate', 'tsig-keygen'),
  async t => {
    const lines = [
      '@ 60 MX 10 mail',
      '_sip._udp 60 SRV 0 5 5060 mail',
      'www 60 CNAME mail',
      'ad 60 NS ns.ad',
    ]
    const full = (line: string) =>
      line.replace(/^\S+|\S+$/g, name => (name === '@' ? `${ZONE}.` : `${name}.${ZONE}.`))
    await bash(`tsig-keygen -a hmac-sha512 ddns > ddns.key; tsig-keygen other | cat - ddns.key > all.keys
ipam zone key add ${ZONE} ddns --names '*' --types ANY --secret-file all.keys
nsupdate -k ddns.key <<END
server ${follower.host} ${follower.port}
zone ${ZONE}
${lines.map(line => `update add ${full(line)}`).join('\n')}
send
END`)
    const records = JSON.parse(await bash(`ipam record list ${ZONE} --json`))
    t.same(
      records.map(({ data }: { data: string }) => data).sort(),
      ['0 5 5060 mail', '10 mail', 'mail', 'ns.ad'].map(data => `${data}.${ZONE}`),
    )
    await bash(`ipam record delete ${ZONE} www`)
  },
)

t.test(
  'certbot gets one certificate for names in two zones through a follower',
  needs('certbot', 'pebble', 'openssl'),
  async t => {
    const [port, managementPort] = await freePorts(2)
    await bash(
      'openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=ca -addext subjectAltName=IP:127.0.0.1 -keyout ca.key -out ca.pem',
    )
    const addresses = {
      listenAddress: `127.0.0.1:${port}`,
      managementListenAddress: `127.0.0.1:${managementPort}`,
    }
    const pebble = { ...addresses, certificate: 'ca.pem', privateKey: 'ca.key' }
    writeFileSync(join(directory, 'pebble.json'), JSON.stringify({ pebble }))
    const ca = spawn(
      'pebble',
      ['-config', 'pebble.json', '-dnsserver', `${follower.host}:${follower.port}`],
      {
        cwd: directory,
        env: { ...process.env, PEBBLE_VA_NOSLEEP: '1', PEBBLE_WFE_NONCEREJECT: '0' },
        stdio: 'ignore',
      },
    )
    const ended = once(ca, 'exit')
    t.teardown(() => ca.kill() && ended)
    const url = `https://127.0.0.1:${port}/dir`
    await until('pebble answers', () => bash(`curl -sf --noproxy '*' --cacert ca.pem ${url}`))

    await create(follower.url, 'zones', { name: 'shop.example' })
    await bash(codeBlocks(MANUAL, 'sh').find(block => block.includes('--existing')) ?? 'false')
    const credentials = (codeBlocks(MANUAL, 'ini')[0] ?? '')
      .replace('10.0.0.11', follower.host)
      .replace('= 53', `= ${follower.port}`)
      .replace('SECRET', secretOf('certs.key'))
    writeFileSync(join(directory, 'ipam.ini'), credentials, { mode: 0o600 })
    const line = codeBlocks(MANUAL, 'sh').find(block => block.startsWith('certbot')) ?? ''
    const forTests = `-d '*.${ZONE}' -d www.shop.example --server ${url} -n --agree-tos --register-unsafely-without-email --dns-rfc2136-propagation-seconds 0 --config-dir c --work-dir w --logs-dir l`
    await bash(
      `REQUESTS_CA_BUNDLE=ca.pem no_proxy='*' ${line.trim().replace(`www.${ZONE}`, `www.eu.${ZONE}`)} ${forTests}`,
    )
    const shown = await bash(`openssl x509 -noout -text -in c/live/www.eu.${ZONE}/cert.pem`)
    for (const name of [`DNS:www.eu.${ZONE}`, `DNS:*.${ZONE}`, 'DNS:www.shop.example'])
      t.ok(shown.includes(name), name)
    t.equal(await texts(follower, '_acme-challenge'), '', 'it has cleaned up')
    t.same(JSON.parse(await bash('ipam record list shop.example --json')), [], 'in both zones')
  },
)

t.test(
  'the leader is killed among updates',
  { skip: missing('BIND') || needs('dig').skip },
  async t => {
    const [port = 0] = await freePorts(1)
    const listen = { host: '127.0.0.1', port }
    const others = nodes.filter(({ daemon }) => daemon !== leader)
    await addKey(follower.url, ZONE)
    await editZone(follower.url, ZONE, { secondaries: [`${listen.host}:${port}`] })
    const primaries = [...others, ...nodes.filter(node => !others.includes(node))]
    startSecondary(t, 'BIND', { listen, primaries, zones: [{ name: ZONE, key: null }] })
    await until(
      'BIND has the zone',
      async () => (await dig(listen, `${ZONE} SOA`)).status === 'NOERROR',
    )
    const transfers = async (kind: string) => {
      const counts = others.map(({ url }) =>
        metricOf(url, `ipam_dns_transfers_total{kind="${kind}"}`),
      )
      return (await Promise.all(counts)).reduce((sum, count) => sum + count)
    }
    const wholeCount = await transfers('full')

    const acknowledged: string[] = []
    let isWriting = true
    const write = async (writer: number): Promise<void> => {
      for (let n = 0; isWriting; n++) {
        const label = `w${writer}-${n}`
        const message = signed(updateOf(ZONE, [`no ${label}`, `add ${label} 60 TXT "${n}"`]))
        const node = nodes[(writer + n) % nodes.length] as DnsNode
        if ((await sendUpdate(node, message, 1000).catch(() => 'none')) === 'NOERROR')
          acknowledged.push(label)
      }
    }
    const writers = Array.from({ length: WRITERS }, (_, writer) => write(writer))
    await until('updates are taken', () => acknowledged.length >= UPDATES_PER_STAGE)
    await leader.end('SIGKILL')
    const wanted = acknowledged.length + UPDATES_PER_STAGE
    await until('updates are taken again', () => acknowledged.length >= wanted)
    isWriting = false
    await Promise.all(writers)

    const missingAt = async (server: { host: string; port: number }) => {
      const { text } = await dig(server, `${ZONE} AXFR`)
      return acknowledged.filter(label => !text.includes(`${label}.${ZONE}.`))
    }
    await until('BIND has them all', async () => (await missingAt(listen)).length === 0)
    t.equal(await transfers('full'), wholeCount, 'BIND needed no whole transfer')
    t.ok((await transfers('incremental')) > 0)
    for (const node of others)
      t.same(await missingAt(node), [], `none of ${acknowledged.length} is lost`)
  },
)
