// A branch office with a non-voting node, configured as in the manual. The lab's router is the WAN between it and the
// three voters. When the router stops forwarding, packets vanish silently, and the branch's own LAN keeps working.
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import { Client, PATIENT } from '../dhcp/clients.js'
import { type Lab, needsLab, openLab } from '../dhcp/lab.js'
import { create } from '../dns/nodes.js'
import { Daemon, freePorts, ipamProgram } from '../support/processes.js'
import { t } from '../support/tap.js'
import { killOnTeardown } from './cluster-of-three.js'
import { untilNewestVersion } from './cluster-queries.js'
import { codeBlocks } from './doc-code-blocks.js'
import { allocate, call, createNetwork } from './http.js'
import { shell } from './served-cluster.js'
import { until } from './until.js'
import { checkNothingLost, startWriters } from './writers.js'

const PAGE = 'docs/operate/branch-office.md'
const BRANCH_ADDRESS = '10.3.0.2'
const RAFT_ADDRESS = `${BRANCH_ADDRESS}:5001`

function manualBlock(language: string, text: string): string {
  const block = codeBlocks(PAGE, language).find(block => block.includes(text))
  if (block === undefined) throw new Error(`${PAGE} has no ${language} block with ${text}`)
  return block
}

async function startBranchNode(t: Test, lab: Lab): Promise<Daemon> {
  const host = await lab.addHost('far', `${BRANCH_ADDRESS}/24`)
  await host.ip('route add default via 10.3.0.1')
  const [port] = (await freePorts(1)) as [number]
  await host.forward(port)
  const configFile = join(lab.directory, 'branch.yaml')
  const clusterOptions = readFileSync(join(lab.directory, 'cluster.yaml'), 'utf8')
  const branchOptions = manualBlock('yaml', 'stale_for').replace('eth0', 'e0')
  writeFileSync(configFile, clusterOptions + branchOptions)
  const daemon = new Daemon({
    url: `http://127.0.0.1:${port}`,
    logFile: join(lab.directory, 'node-4.log'),
    wrapper: host.wrapper,
    args: [
      ...['--config', configFile, '--node', '4', '--join'],
      ...['--data-dir', join(lab.directory, 'node-4')],
      ...['--listen', `127.0.0.1:${port}`, '--peer-listen', RAFT_ADDRESS],
    ],
  })
  killOnTeardown(t, [daemon])
  daemon.start()
  return daemon
}

t.setTimeout(600_000)

t.test('a branch office', needsLab('dig', 'busybox'), async t => {
  const lab = await openLab(t)
  const voters = await lab.startNodes({})
  const centre = voters[0].url
  const voterUrls = voters.map(({ url }) => url)
  const setWan = (isUp: boolean) =>
    lab.router.run(['sh', '-c', `echo ${Number(isUp)} > /proc/sys/net/ipv4/ip_forward`])
  const runCommands = (url: string, script: string) => {
    const program = `'${process.execPath}' '${ipamProgram()}'`
    const alias = `ipam() { HOME=$PWD NODE_OPTIONS= ${program} "$@" --server ${url}; }`
    return shell(`${alias}\n${script}`, lab.directory)
  }
  const desktop = await lab.addHost('far', '10.3.0.3/24')
  const dig = async (question: string) =>
    (await desktop.run(`dig -r +time=10 @${BRANCH_ADDRESS} ${question}`)).trim()

  const branch = await startBranchNode(t, lab)
  await untilNewestVersion(voterUrls)
  await runCommands(centre, `ipam cluster add 4 ${RAFT_ADDRESS} --no-vote`)
  await branch.ready()
  await runCommands(branch.url, manualBlock('bash', '--range'))
  const { id: networkId } = await createNetwork(branch.url, '10.8.0.0/16')
  await create(centre, 'zones', { name: 'corp.example', networks: ['10.8.0.0/16', '10.3.0.0/24'] })
  const known = await allocate(centre, { network_id: networkId, hostname: 'known' })
  const knownPath = `/api/v1/allocations/${known.id}`
  const laptop = await Client.plug(lab, 'far')
  const firstRun = laptop.udhcpc(PATIENT, '-x hostname:laptop -O 58')
  const lease = await firstRun.bound()
  await firstRun.stop()

  await t.test('serves reads, DNS and DHCP while it is connected', async t => {
    t.match(await call(branch.url, knownPath), { status: 200, body: { ip: known.ip } })
    t.equal(await dig('+short known.corp.example'), known.ip)
    t.match(await dig('unknown.corp.example'), 'status: NXDOMAIN')
    t.has(lease, { server: BRANCH_ADDRESS, lease: String(7 * 86_400) })
    t.equal(Number.parseInt(lease.opt58 ?? '', 16), 3_600, 'the client is told to renew hourly')
  })

  const load = { networkId, clients: 3, pauseMs: 100 }
  const centreWriters = startWriters({ ...load, urls: voterUrls })
  const branchWriters = startWriters({ ...load, urls: [branch.url] })
  const stopWriters = () => Promise.all([centreWriters.stop(), branchWriters.stop()])
  t.teardown(stopWriters)
  await branchWriters.waitForMore(30)
  await setWan(false)
  const later = await allocate(centre, { network_id: networkId, hostname: 'later' })

  async function checkPartitioned(t: Test): Promise<void> {
    t.equal(await dig('+short known.corp.example'), known.ip)
    t.equal(await dig('+short +tcp laptop.corp.example'), lease.ip)
    t.match(await dig('known.corp.example'), 'EDE: 3', 'the answer is marked as stale')
    t.match(await dig('later.corp.example'), 'status: SERVFAIL')
    await until('it is not ready', async () => (await call(branch.url, '/readyz')).status === 503)

    const client = laptop.udhcpc('-n -t 4')
    const [staleRead, read, write] = await Promise.all([
      call(branch.url, `${knownPath}?level=none`),
      call(branch.url, knownPath),
      call(branch.url, '/api/v1/allocations', { method: 'POST', body: { network_id: networkId } }),
    ])
    t.match(staleRead, { status: 200, body: { ip: known.ip } })
    t.match(read, { status: 503, body: { reason: 'no-leader' } })
    t.match(write, { status: 503, body: { reason: 'no-leader' } })
    await until('the DHCP client has a result', () => /no lease|obtained/.test(client.output()))
    t.notMatch(client.output(), /select|obtained/, 'even a client with a lease gets no offer')
    await client.stop()
    await centreWriters.waitForMore(30)
  }

  await t.test('serves only known names and stale reads while partitioned', checkPartitioned)

  await branch.end('SIGKILL')
  branch.start()
  await until(
    'it has loaded its state',
    async () => (await call(branch.url, `${knownPath}?level=none`)).status === 200,
  )
  await t.test('does the same after a restart', checkPartitioned)

  await t.test('catches up when the WAN returns', async t => {
    await setWan(true)
    await branch.ready()
    await branchWriters.waitForMore(10)
    await until(
      'it has the new name',
      async () => (await dig('+short later.corp.example')) === later.ip,
    )
    t.has(await laptop.udhcpc().bound(), { ip: lease.ip, server: BRANCH_ADDRESS })
    const [centreReports, branchReports] = await stopWriters()
    const centreFailures = centreReports.flatMap(report => report.failures)
    t.same(centreFailures, [], 'no write has failed at the centre')
    const acknowledged = [...centreReports, ...branchReports].flatMap(report => report.allocations)
    await checkNothingLost(t, [...voterUrls, branch.url], acknowledged)
  })
})
