// The bad days of `ipam cluster join`, on one cluster that grows through them: each is told with its cause and cure,
// and leaves nothing half done.
import { existsSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { awaitJoined } from '../../src/cli/local/join-exchange.js'
import { joinNonce } from '../../src/cli/local/join-nonce.js'
import { requestJoin } from '../../src/cli/local/join-request.js'
import { type Api, Client } from '../../src/client/index.js'
import { COMMAND_VERSION } from '../../src/ledger/index.js'
import { atFullDepth } from '../support/depth.js'
import { Daemon, freePorts } from '../support/processes.js'
import { t } from '../support/tap.js'
import {
  ADMIN_PASSWORD,
  contentOf,
  firewallArgs,
  ipam,
  leadingTo,
  loseAdmission,
  type Machine,
  machineAt,
  type RunOptions,
} from './join-machines.js'
import { adjustableClock, shiftedClockArgs } from './shifted-clock.js'
import { until } from './until.js'

const HOUR_MS = 3_600_000
const INVITATIONS = '/api/v1/cluster/invitations'

const home = t.testdir()
const ports = await freePorts(16)
const nextPort = () => ports.pop() as number
const clock = adjustableClock(join(home, 'clock'))
const daemons: Daemon[] = []
t.teardown(() => Promise.all(daemons.map(daemon => daemon.end('SIGKILL'))))

function newMachine(name: string): Machine {
  const machine = machineAt(join(home, name), { port: nextPort(), raftPort: nextPort() })
  const { options } = clock.applyTo(machine.daemon)
  const nodeArgs = [...(options.nodeArgs ?? []), ...firewallArgs(firewalledPort)]
  const daemon = new Daemon({ ...options, nodeArgs })
  daemons.push(daemon)
  return { ...machine, daemon }
}

/** No member can connect to it. */
const firewalledPort = nextPort()
const [first, left, right, fourth] = ['first', 'left', 'right', 'fourth'].map(newMachine) as [
  Machine,
  Machine,
  Machine,
  Machine,
]
const tokens: string[] = []
const printedByJoin: string[] = []

function joinFrom(machine: Machine, words: readonly string[], options?: RunOptions) {
  const running = ipam(home, ['cluster', 'join', ...machine.flags, ...words], options)
  void running.then(({ text }) => printedByJoin.push(text))
  return running
}

async function succeed(...args: string[]): Promise<string> {
  const { code, stdout, text } = await ipam(home, args)
  if (code !== 0) throw new Error(`ipam ${args.join(' ')} ended with ${code}: ${text}`)
  return stdout
}

await succeed('cluster', 'init', ...first.flags)
first.daemon.start()
const caFile = join(first.directory, 'ca.pem')
const servers = [first, left, right].map(machine => machine.daemon.url)
const anonymous = new Client({ servers, ca: readFileSync(caFile, 'utf8') })
const credentials = { username: 'admin', password: ADMIN_PASSWORD }
const { access_token } = await until('node 1 signs the admin in', () =>
  anonymous.call({ method: 'POST', path: '/api/auth/login', body: credentials }),
)
const { token: apiToken } = await anonymous
  .withToken(access_token)
  .call({ method: 'POST', path: '/api/v1/tokens', body: {} })
const admin = anonymous.withToken(apiToken)
const asAdmin = ['--server', servers.join(), '--ca', caFile, '--token', apiToken]

async function invite(): Promise<{ token: string; id: string }> {
  const made = await admin.call({ method: 'POST', path: INVITATIONS, body: {} })
  tokens.push(...made.tokens)
  return { token: made.tokens[0] as string, id: made.invitations[0]?.id as string }
}

async function invitation(id: string): Promise<Api.Invitation | undefined> {
  return (await admin.call({ method: 'GET', path: INVITATIONS })).find(one => one.id === id)
}

const status = () => admin.call({ method: 'GET', path: '/api/v1/cluster/status' })

/** Such as `1 2 (3)`, where node 3 has no vote. */
async function members(): Promise<string> {
  const shown = ({ node_id, role }: Api.Member) => (role === 'learner' ? `(${node_id})` : node_id)
  return (await status()).members.map(shown).join(' ')
}

const untilMembers = (wanted: string) =>
  until(`the members are ${wanted}`, async () => {
    const found = await members()
    if (found !== wanted) throw new Error(found)
  })

/** The wait with which `join` ends under systemd. */
function voteOf({ directory, port, raftPort }: Machine, typed: string, timeoutMs = 120_000) {
  const token = contentOf(typed)
  const newcomer = {
    token,
    nonce: joinNonce({ directory, service: null }, token).value,
    raftAddress: `127.0.0.1:${raftPort}`,
    apiAddress: `127.0.0.1:${port}`,
    commandVersion: COMMAND_VERSION,
    timeoutMs,
    signal: new AbortController().signal,
    onProgress: () => {},
  }
  return awaitJoined(newcomer, []).then(answer => answer.has_vote)
}

t.test('a refusal names its cause and cure, and uses up nothing', async t => {
  const { token, id } = await invite()
  const revoked = await invite()
  t.match(await succeed('cluster', 'revoke', revoked.id, ...asAdmin), /revoked/)
  const days: Record<string, RunOptions & { words: string[]; code: number; text: RegExp }> = {
    'cut short': { words: [token.slice(0, -7)], code: 2, text: /cut short.*copy it again/ },
    revoked: { words: [revoked.token], code: 1, text: /was revoked.*ipam cluster invite/ },
    'nobody there': {
      words: [leadingTo(token, fourth.port)],
      code: 3,
      text: /no member answers.*ECONNREFUSED.*firewall/,
    },
    'a clock a day ahead': {
      words: [token],
      nodeArgs: shiftedClockArgs(24 * HOUR_MS),
      code: 1,
      text: /clock is 24 h ahead of that of node 1.*timedatectl/,
    },
    'the way in is blocked': {
      words: [token, '--raft-port', String(firewalledPort)],
      code: 1,
      text: new RegExp(`Node 1 cannot reach the new node at 127.0.0.1:${firewalledPort}.*firewall`),
    },
    'the way out is blocked': {
      words: [token],
      nodeArgs: firewallArgs(first.raftPort),
      code: 1,
      text: new RegExp(
        `cannot reach the Raft port of node 1, 127.0.0.1:${first.raftPort}.*firewall`,
      ),
    },
    'its port is taken': {
      words: [token, '--port', String(first.port)],
      code: 1,
      text: /in use by another program.*--port/,
    },
  }
  for (const [day, { words, code, text, ...options }] of Object.entries(days)) {
    const ending = await joinFrom(left, words, options)
    t.match(ending, { code, text }, day)
    t.notOk(existsSync(left.directory), `${day}: no file is written`)
  }
  t.match(await joinFrom(first, [token]), {
    code: 1,
    text: /is node 1 of the cluster that made the invitation.*on the new machine/,
  })
  t.equal(await members(), '1')
  t.match(
    await succeed('cluster', 'invitations', ...asAdmin),
    new RegExp(`${id} +open .*\n${revoked.id} +revoked `),
  )
})

t.test('an older or a newer program is told which version to install', async t => {
  const { token, id } = await invite()
  const { addresses, caFingerprint, secret } = contentOf(token)
  const programs = { older: COMMAND_VERSION - 1, newer: COMMAND_VERSION + 1 }
  for (const [age, command_version] of Object.entries(programs)) {
    const body = {
      secret: secret.toString('base64url'),
      nonce: 'a nonce that is long enough',
      addr: `127.0.0.1:${left.raftPort}`,
      api_addr: `127.0.0.1:${left.port}`,
      version: '9.9.9',
      command_version,
      time_ms: Date.now(),
    }
    const member = { address: addresses[0] as string, caFingerprint }
    t.match(await requestJoin(member, body, new AbortController().signal), {
      type: 'refused',
      message: new RegExp(`is ${age} than the cluster's.*Install the cluster's version`),
    })
  }
  t.match(await invitation(id), { state: 'open' })
})

let [second, third] = [left, right]

t.test('of two machines with one token, one joins, and waits for a third to vote', async t => {
  const { token } = await invite()
  const endings = await Promise.all([left, right].map(machine => joinFrom(machine, [token])))
  if (endings[0]?.code !== 0) [second, third] = [right, left]
  t.match(
    endings.sort((one, other) => Number(one.code) - Number(other.code)),
    [
      { code: 0, text: /is node 2 .*no vote until a third.*ipam serve --config/s },
      { code: 1, text: /already used, by node 2.*ipam cluster invite/ },
    ],
  )
  t.notOk(existsSync(join(third.directory, 'cluster.yaml')))
  for (const name of ['cluster.secret', 'ca.key', 'join.nonce'])
    t.equal(statSync(join(second.directory, name)).mode & 0o777, 0o600, name)
  second.daemon.start()
  const itsOwn = new Client({ servers: [second.daemon.url], ca: readFileSync(caFile, 'utf8') })
  await until('node 2 has the data', () =>
    itsOwn.withToken(apiToken).call({ method: 'GET', path: INVITATIONS }),
  )
  t.equal(await members(), '1 (2)')
  t.notOk(await voteOf(second, token))
  t.match(await joinFrom(second, [token]), { code: 0, text: /joined already, as node 2/ })
  t.match(await joinFrom(second, [(await invite()).token]), {
    code: 1,
    text: /is node 2 of the cluster that made the invitation.*ipam set-aside/,
  })
})

t.test('after Ctrl-C in the middle, the same command gets the same id', async t => {
  const { token, id } = await invite()
  const port = nextPort()
  t.teardown(await loseAdmission(port, first))
  const running = joinFrom(third, [leadingTo(token, port)])
  await until('the invitation is used', async () => (await invitation(id))?.state === 'used')
  running.interrupt()
  t.match(await running, { code: 130, text: /run the same command again/ })
  t.same(readdirSync(third.directory), ['join.nonce'])
  t.match(await joinFrom(third, [], { stdin: `${token}\n` }), { code: 0, text: /is node 3 / })
  await t.rejects(voteOf(third, token, 0), { exitCode: 4, message: /no vote yet.*cluster status/ })
  third.daemon.start()
  t.ok(await voteOf(third, token))
  await untilMembers('1 2 3')
})

atFullDepth(t)?.test("a single node's work is not given up for a cluster", async t => {
  const single = newMachine('single')
  const data = join(single.directory, 'data')
  const url = `http://127.0.0.1:${single.port}`
  const args = ['--data-dir', data, '--port', String(single.port)]
  const daemon = new Daemon({ url, args, logFile: single.daemon.options.logFile })
  daemons.push(daemon)
  daemon.start()
  await daemon.ready()
  const client = new Client({ servers: [url] })
  await client.call({ method: 'POST', path: '/api/v1/networks', body: { cidr: '10.0.0.0/24' } })
  t.match(await joinFrom(single, [(await invite()).token]), {
    code: 1,
    text: /data of a single node, which joining would lose.*ipam cluster init/,
  })
  t.same(readdirSync(single.directory), ['data'])
  await daemon.end('SIGKILL')
})

atFullDepth(t)?.test(
  'when the leader is killed in the middle, another member finishes',
  async t => {
    await admin.call({ method: 'POST', path: '/api/v1/cluster/transfer', body: { node_id: 1 } })
    const { token, id } = await invite()
    const port = nextPort()
    const breakWay = await loseAdmission(port, first)
    const running = joinFrom(fourth, [leadingTo(token, port)])
    await until('the invitation is used', async () => (await invitation(id))?.state === 'used')
    await first.daemon.end('SIGKILL')
    breakWay()
    t.match(await running, { code: 0, text: /is node 4 / })
    await untilMembers('1 2 3 (4)')
    await admin.call({ method: 'DELETE', path: `${INVITATIONS}/{id}`, params: { id } })
    await untilMembers('1 2 3')
  },
)

atFullDepth(t)?.test(
  'node 1 with its disk wiped founds nothing, and is replaced on its machine',
  async t => {
    rmSync(join(first.directory, 'data'), { recursive: true })
    t.match(await ipam(home, ['cluster', 'init', ...first.flags]), {
      code: 1,
      text: /second cluster would hand out the same addresses.*invite --replace 1/s,
    })
    t.match(await joinFrom(first, [(await invite()).token]), {
      code: 1,
      text: /belongs to node 1.*invite --replace 1/,
    })
    const line = await succeed('cluster', 'invite', '--replace', '1', ...asAdmin)
    tokens.push(line.trim().replace('ipam cluster join ', ''))
    t.match(await joinFrom(first, [], { stdin: line }), {
      code: 0,
      text: /is node 5 .*takes the place of node 1/s,
    })
    first.daemon.start()
    t.ok(await voteOf(first, line))
    t.equal(await members(), '2 3 5')
  },
)

atFullDepth(t)?.test(
  'after its hour a token is refused, and a member that never came is cancelled',
  async t => {
    const [late, used] = [await invite(), await invite()]
    t.match(await joinFrom(fourth, [used.token]), { code: 0, text: /is node 6 / })
    // A running cluster would follow its clocks only after a minute.
    const running = [first, second, third].map(machine => machine.daemon)
    await Promise.all(running.map(daemon => daemon.end('SIGKILL')))
    const shiftMs = 2 * HOUR_MS
    clock.shift(shiftMs)
    for (const daemon of running) daemon.start()
    await untilMembers('2 3 5')
    t.match(await joinFrom(fourth, [late.token], { nodeArgs: shiftedClockArgs(shiftMs) }), {
      code: 1,
      text: /has expired.*ipam cluster invite/,
    })
  },
)

t.test('neither secret, key nor token is in a log, the history or a backup', async t => {
  const read = (name: string) => readFileSync(join(second.directory, name), 'utf8').trim()
  const key = read('ca.key').split('\n').slice(1, -1)
  const secrets = [
    ...[read('cluster.secret'), key[1] as string, ...tokens].map(text => Buffer.from(text)),
    Buffer.from(key.join(''), 'base64'),
    ...tokens.flatMap(token => {
      const { secret } = contentOf(token)
      const texts = (['hex', 'base64', 'base64url'] as const).map(form => secret.toString(form))
      return [secret, ...texts.map(text => Buffer.from(text))]
    }),
  ]
  await succeed('backup', join(home, 'backup'), ...asAdmin)
  const history = await succeed('history', '--limit', '200', '--json', ...asAdmin)
  t.match(history, /invitation_used/)
  await Promise.all(daemons.map(daemon => daemon.end('SIGKILL')))
  const files = [first, second, third].flatMap(({ directory, daemon }) => {
    const data = join(directory, 'data')
    const stored = readdirSync(data, { recursive: true }).map(name => join(data, String(name)))
    return [daemon.options.logFile, ...stored.filter(path => statSync(path).isFile())]
  })
  const places = [
    ...[...files, join(home, 'backup')].map(path => [path, readFileSync(path)] as const),
    ['the history', Buffer.from(history)] as const,
    ['what join printed', Buffer.from(printedByJoin.join())] as const,
  ]
  const leaks = places.filter(([, bytes]) => secrets.some(secret => bytes.includes(secret)))
  t.same(
    leaks.map(([place]) => place),
    [],
  )
})

t.test('after a recovery, such a cluster is told to grow by invitation', async t => {
  const flags = ['--data-dir', join(second.directory, 'data'), '--yes']
  t.match(await succeed('cluster', 'recover', ...flags), /directories: ipam cluster invite/)
})
