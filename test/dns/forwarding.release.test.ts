// Runs the examples of docs/use/dns.md, unchanged, with the real resolvers and three nodes. All run on the loopback
// interface of a network namespace, which has the page's addresses and no way out.
import { execFile, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import type { Test } from 'tap'
import { ipamProgram, projectRoot } from '../support/processes.js'
import { t } from '../support/tap.js'
import { temporaryDirectory } from '../system/cluster-of-three.js'
import { until } from '../system/until.js'
import { environmentWithoutTestHooks } from '../system/workflow.js'

const page = readFileSync(join(projectRoot(), 'docs/use/dns.md'), 'utf8')
const NODES = ['10.0.0.11', '10.0.0.12', '10.0.0.13']
/** Stands in for the root and every other server, and refuses all questions. */
const UPSTREAM = '10.0.0.2'
/** Of no real key, so that whatever is validated fails. */
const ANCHOR = `1 8 2 ${'AB'.repeat(32)}`
const TIMEOUT_NOTE = /^;; communications error to .*: timed out\n/gm

type Resolver = {
  /** The example's language on the page. */
  readonly language: string
  readonly address: string
  /** Is followed by the path of the configuration. */
  readonly command: readonly [string, ...string[]]
  /** Adds what gets in the way in a careful installation: validation, rebind protection, private reverse zones. */
  configure(example: string, address: string): string
}

const resolvers: readonly Resolver[] = [
  {
    language: 'bind',
    address: '10.0.0.21',
    command: ['named', '-g', '-n1', '-4', '-c'],
    configure: (example, address) =>
      `controls { };
      trust-anchors { . static-ds ${ANCHOR.replace(/\w+$/, '"$&"')}; };
      zone "." { type hint; file "hints"; };
      ${example.replace('options {', `$& listen-on { ${address}; }; dnssec-validation yes; pid-file none; session-keyfile none;`)}`,
  },
  {
    language: 'unbound',
    address: '10.0.0.22',
    command: ['unbound', '-d', '-c'],
    configure: (example, address) =>
      `server:
        interface: ${address}
        access-control: 10.0.0.0/8 allow
        username: ""
        chroot: ""
        pidfile: ""
        use-syslog: no
        private-address: 10.0.0.0/8
        trust-anchor: ". DS ${ANCHOR}"
      forward-zone:
        name: "."
        forward-addr: ${UPSTREAM}\n${example}`,
  },
  {
    language: 'dnsmasq',
    address: '10.0.0.23',
    command: ['dnsmasq', '--no-daemon', '--no-resolv', '--no-hosts', '--bind-interfaces', '-C'],
    configure: (example, address) =>
      `listen-address=${address}\nserver=${UPSTREAM}\nbogus-priv\nstop-dns-rebind\ndnssec
      trust-anchor=.,${ANCHOR.replaceAll(' ', ',')}\n${example}`,
  },
  {
    language: 'corefile',
    address: '10.0.0.24',
    command: ['coredns', '-conf'],
    configure: (example, address) => example.replace('{\n', `$&bind ${address}\n`),
  },
]

function missing(...programs: string[]): string | false {
  const name = programs.find(one => spawnSync('sh', ['-c', `command -v ${one}`]).status !== 0)
  return name === undefined ? false : `${name} is not installed`
}

const skip =
  missing('dig', 'ip', 'curl', 'dnsmasq') ||
  (spawnSync('unshare', ['--net', 'true']).status !== 0 && 'no network namespace can be made')

t.test('resolvers forward as the manual says', { skip }, async t => {
  const { start, run, write } = await makeNamespace(t)
  const nodes = NODES.map(
    (ip, at) => `{ node_id: ${at + 1}, raft_addr: "${ip}:5001", api_addr: "${ip}:8080" }`,
  )
  const secret = write('secret', 'a secret for tests only, long enough')
  const config = write(
    'cluster.yaml',
    `secret_file: ${secret}\nauth: { core: open }\nnodes: [${nodes}]`,
  )
  const stoppers = NODES.map((ip, at) =>
    start(
      ...['env', `IPAM_CONFIG=${config}`, `IPAM_DNS_LISTEN=${ip}:53`, `IPAM_NODE=${at + 1}`],
      ...[`IPAM_DATA_DIR=${config}.${at}`, process.execPath, ipamProgram(), 'serve'],
    ),
  )
  write('hints', `. 60 NS root.\nroot. 60 A ${UPSTREAM}\n`)
  start('dnsmasq', '-d', '-R', '-h', '-z', '-a', UPSTREAM, '-C', '/dev/null')
  const ready = (ip: string) =>
    until(`${ip} is ready`, async () => (await run('curl', '-sf', `${ip}:8080/readyz`)) !== '')
  const post = (path: string, body: object) =>
    run('curl', '-sSf', '--json', JSON.stringify(body), `${NODES[2]}:8080/api/v1/${path}`)
  for (const ip of NODES) await ready(ip)
  await post('networks', { cidr: '10.1.0.0/16' })
  await post('zones', { name: 'lab.example', networks: ['10.1.0.0/16'] })
  await post('zones', { name: '1.10.in-addr.arpa' })

  for (const { language, address, command, configure } of resolvers) {
    if (missing(command[0])) continue
    const example = page.split(`\`\`\`${language}\n`)[1]?.split('```')[0] ?? ''
    start(...command, write(language, configure(example, address)))
    await until(`${command[0]} answers`, async () =>
      (await run('dig', `@${address}`, '+time=1', 'lab.example', 'SOA')).includes('status:'),
    )
  }

  async function askAll(hostname: string): Promise<void> {
    const { ip } = JSON.parse(await post('allocations', { network_id: 'net-1', hostname }))
    const name = `${hostname}.lab.example`
    for (const { address, command } of resolvers)
      await t.test(`${command[0]} finds ${name}`, { skip: missing(command[0]) }, async t => {
        // A resolver may lose a question on its way to a node that is down. dig then prints a note, and asks again.
        const dig = async (...question: string[]) =>
          (await run('dig', `@${address}`, ...question)).replace(TIMEOUT_NOTE, '')
        await until('the zone is found', async () =>
          (await dig('+time=1', `no-${name}`)).includes('status: NXDOMAIN'),
        )
        t.equal(await dig('+short', name), `${ip}\n`)
        t.equal(await dig('+short', '-x', ip), `${name}.\n`)
        t.equal(await dig('+short', '+tcp', name), `${ip}\n`)
      })
  }
  await askAll('web-1')
  await stoppers[0]?.()
  await until(
    'a write succeeds',
    async () => (await post('allocations', { network_id: 'net-1' })) !== '',
  )
  await askAll('web-2')
})

/** Whatever is started in it is killed when the test ends. */
async function makeNamespace(t: Test) {
  const cwd = temporaryDirectory(t)
  const options = { cwd, env: environmentWithoutTestHooks() }
  const addresses = [UPSTREAM, ...NODES, ...resolvers.map(({ address }) => address)]
  const setUp = addresses.map(address => `ip address add ${address}/32 dev lo`).join(';')
  const holder = spawn('unshare', ['--net', 'sh', '-ec', `ip link set lo up; ${setUp}; echo; cat`])
  t.teardown(() => void holder.kill())
  await once(holder.stdout, 'data')
  const enter = `--net=/proc/${holder.pid}/ns/net`
  return {
    write(name: string, text: string): string {
      writeFileSync(join(cwd, name), text, { mode: 0o600 })
      return join(cwd, name)
    },
    run: async (...command: string[]) =>
      (await promisify(execFile)('nsenter', [enter, ...command], options)).stdout,
    /** @returns what stops it */
    start(...command: string[]): () => Promise<unknown> {
      const child = spawn('nsenter', [enter, ...command], options)
      let log = ''
      for (const stream of [child.stdout, child.stderr])
        stream.on('data', bytes => {
          log += bytes
        })
      const ended = once(child, 'close')
      const stop = () => {
        child.kill('SIGKILL')
        return ended
      }
      t.teardown(async () => {
        await stop()
        if (!t.passing()) t.comment(log.slice(-2000))
      })
      return stop
    },
  }
}
