// The manual's examples for address lists, run by nftables, HAProxy and curl against a real node.
import { type ChildProcess, execFile, spawn, spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import type { Test } from 'tap'
import { needsLab } from '../dhcp/lab.js'
import { needs } from '../dns/dig.js'
import { freePorts, projectRoot } from '../support/processes.js'
import { t } from '../support/tap.js'
import { temporaryDirectory } from './cluster-of-three.js'
import { codeBlocks } from './doc-code-blocks.js'
import { startSignedInNode } from './signed-in-node.js'
import { until } from './until.js'

const PAGE = 'docs/integrate/firewalls.md'
const { url, run, token } = await startSignedInNode(t)
for (const line of [
  'network add 127.8.1.0/24',
  'network add 127.8.2.0/24',
  'network add 2001:db8::/64',
  'allocate -n 127.8.1.0/24 --hostname web-1 --tags web',
  'allocate -n 127.8.1.0/24 --hostname other',
  'allocate -n 127.8.1.0/24 --count 5 --tags web',
  'allocate -n 2001:db8::/64 --tags web',
])
  await run(line)
const firewallToken = await token('--scope 127.8.0.0/16 --level view --from 127.0.0.0/8')

async function curl(...args: string[]): Promise<string> {
  return (await promisify(execFile)('curl', ['-s', ...args]).catch(() => null))?.stdout ?? ''
}

function endOnTeardown(t: Test, child: ChildProcess): void {
  const ended = new Promise(resolve => child.once('exit', resolve))
  t.teardown(async () => {
    child.kill()
    await ended
  })
}

t.test('a firewall polls with a narrowed token as its password', needs('curl'), async t => {
  const list = `${url}/api/v1/export?format=list&tags=web`
  const expected = '127.8.1.1/32\n127.8.1.3/32\n127.8.1.4/30\n'
  t.equal(await curl('-u', `firewall:${firewallToken}`, list), expected)
  t.equal(await curl('--anyauth', '-u', `any:${firewallToken}`, list), expected, 'if challenged')
})

t.test('nftables loads a list of each family, and an empty one', needsLab('nft'), async t => {
  const directory = temporaryDirectory(t)
  const example = codeBlocks(PAGE, 'sh').find(block => block.includes('nft -f')) ?? ''
  const load = async (filter: string, type: string) => {
    writeFileSync(join(directory, 'ipam.list'), await run(`export --format list ${filter}`))
    const script = example.replace('/etc/ipam/web', directory).replace('ipv4_addr', type)
    const lines = `set -e\n${script.replace('nft -f', 'nft -c -f')}${script}nft list ruleset`
    const { status, stdout, stderr } = spawnSync('unshare', ['--net', 'sh', '-c', lines])
    t.equal(status, 0, String(stderr))
    return String(stdout)
  }
  t.match(await load('--tags web --family 4', 'ipv4_addr'), /127.8.1.1, 127.8.1.3,\s+127.8.1.4\/30/)
  t.match(await load('--tags web --family 6', 'ipv6_addr'), '2001:db8::1')
  t.match(await load('--entries network,address --family 4', 'ipv4_addr'), '127.8.2.0/24')
  t.notMatch(await load('--tags web --network 10.0.0.0/8', 'ipv4_addr'), 'elements')
})

t.test('HAProxy follows a host that moves', needs('haproxy', 'curl'), async t => {
  const directory = temporaryDirectory(t)
  const [port] = await freePorts(1)
  const [rule = ''] = codeBlocks(PAGE, 'haproxy')
  const [config, pidFile] = [join(directory, 'haproxy.cfg'), join(directory, 'pid')]
  const lists = join(directory, 'web')
  mkdirSync(lists)
  writeFileSync(
    config,
    `frontend web\nmode http\nbind 127.0.0.1:${port}\n${rule.replace('/etc/ipam/web', lists)}http-request return status 200\n`,
  )
  const reload = `test ! -e ${pidFile} || kill -USR2 $(cat ${pidFile})`
  const args = ['export', '--format', 'list', '--tags', 'web', '--watch', lists, '--run', reload]
  const env = { ...process.env, HOME: directory, IPAM_SERVER: url, IPAM_API_TOKEN: firewallToken }
  const program = join(projectRoot(), 'dist/bin/ipam.js')
  endOnTeardown(t, spawn(process.execPath, [program, ...args], { env, stdio: 'ignore' }))
  await until('the list is written', async () => existsSync(join(lists, 'ipam.list')))
  endOnTeardown(
    t,
    spawn('haproxy', ['-W', '-db', '-p', pidFile, '-f', config], { stdio: 'ignore' }),
  )
  const statusFrom = (source: string) =>
    curl('--interface', source, '-o', '/dev/null', '-w', '%{http_code}', `http://127.0.0.1:${port}`)

  await until('HAProxy admits the host', async () => (await statusFrom('127.8.1.1')) === '200')
  t.equal(await statusFrom('127.8.2.1'), '403')
  await run('move web-1 -n 127.8.2.0/24')
  await until('it admits the new address', async () => (await statusFrom('127.8.2.1')) === '200')
  await until('it refuses the old one', async () => (await statusFrom('127.8.1.1')) === '403')
  t.equal(await statusFrom('127.8.1.4'), '200')
})
