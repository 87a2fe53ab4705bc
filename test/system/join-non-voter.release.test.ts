// Invites, replaces, promotes and demotes a non-voting node with the command line, on real processes.
import { join } from 'node:path'
import { awaitJoined } from '../../src/cli/local/join-exchange.js'
import { joinNonce } from '../../src/cli/local/join-nonce.js'
import type { Api } from '../../src/client/index.js'
import { COMMAND_VERSION } from '../../src/ledger/index.js'
import { freePorts } from '../support/processes.js'
import { t } from '../support/tap.js'
import { contentOf, ipam, type Machine, machineAt } from './join-machines.js'
import { until } from './until.js'

const TIMEOUT_MS = 300_000
t.setTimeout(TIMEOUT_MS)

/** The wait with which `join` ends under systemd. */
function joined(
  { directory, port, raftPort }: Machine,
  line: string,
  timeoutMs: number,
): Promise<Api.Joined> {
  const token = contentOf(line)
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
  return awaitJoined(newcomer, [])
}

t.test('a non-voter joins, is replaced by another, and that one takes over the vote', async t => {
  t.setTimeout(TIMEOUT_MS)
  const home = t.testdir()
  const newMachine = async (name: string): Promise<Machine> => {
    const [port = 0, raftPort = 0] = await freePorts(2)
    const machine = machineAt(join(home, name), { port, raftPort })
    t.teardown(() => machine.daemon.end('SIGKILL'))
    return machine
  }
  const cluster = (...args: string[]) => ipam(home, ['cluster', ...args])
  const roles = async (): Promise<string[]> => {
    const { members }: Api.ClusterStatus = JSON.parse((await cluster('status', '--json')).stdout)
    return members.map(({ node_id, role }) => `${node_id} ${role}`)
  }
  const centre = await newMachine('centre')
  await cluster('init', ...centre.flags)
  centre.daemon.start()
  const server = ['--server', centre.daemon.url, '--ca', join(centre.directory, 'ca.pem')]
  await until(
    'the admin is signed in',
    async () => (await ipam(home, ['login', '--user', 'admin', ...server])).code === 0,
  )

  for (const flag of ['--no-vote', '--replace=2']) {
    const branch = await newMachine(`branch${flag}`)
    const { stdout: line, text } = await cluster('invite', flag)
    t.match(text, 'joins as a non-voting node')
    t.match(await cluster('join', ...branch.flags, line), { code: 0, text: /is a non-voting node/ })
    await t.rejects(joined(branch, line, 0), { exitCode: 4, message: /has not caught up yet/ })
    branch.daemon.start()
    t.has(await joined(branch, line, TIMEOUT_MS), { voting: false, has_vote: false })
  }
  t.strictSame(await roles(), ['1 leader', '3 learner'])
  t.match((await cluster('invitations')).stdout, /VOTING\n.* no\n.* no\n/)

  t.has(await cluster('demote', '1'), { code: 1 }, 'the last voter keeps its vote')
  t.has(await cluster('promote', '3'), { code: 0, stdout: 'Node 3 is a voting member.\n' })
  t.has(await cluster('demote', '1'), { code: 0, stdout: 'Node 1 is a non-voting node.\n' })
  t.strictSame(await roles(), ['1 learner', '3 leader'])
})
