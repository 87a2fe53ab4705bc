// Tests the client commands against a real HTTP server: text output, JSON output and exit codes.

import type { NodeFacts } from '../../src/gateway/index.js'
import { Harness, startHarness } from '../http/harness.js'
import { ipam } from '../support/command-line.js'
import { freePorts } from '../support/processes.js'
import { openGateway } from '../support/store-gateway.js'
import { t } from '../support/tap.js'

const [closedPort] = await freePorts(1)

t.test('everyday commands: add a network, allocate, release, delete', async t => {
  const harness = await startHarness(t)
  const cli = (...args: string[]) => ipam(args, { IPAM_SERVER: harness.url })

  t.match(await cli('network', 'list'), { code: 0, out: 'No networks found.\n' })
  t.match(await cli('network', 'add', '10.0.0.5/24', '-d', 'lab', '-t', 'a,b'), {
    code: 0,
    out: 'Network 10.0.0.0/24 added as net-1.\n',
  })
  t.match(await cli('network', 'list'), {
    code: 0,
    out: /ID +CIDR +TAGS.*\nnet-1 +10\.0\.0\.0\/24 +a,b/,
  })
  t.match(await cli('network', 'show', 'net-1'), { code: 0, out: /cidr: +10\.0\.0\.0\/24\n/ })
  t.match(await cli('allocate', '-n', 'net-1', '-H', 'web-1'), {
    code: 0,
    out: '10.0.0.1 allocated as alloc-1.\n',
  })
  t.match(await cli('allocate', '-n', 'net-1', '-k', '3'), {
    code: 0,
    out: '10.0.0.2-10.0.0.4 allocated as alloc-2.\n',
  })
  t.match(await cli('allocate', '-n', 'net-1', '--ip', '10.0.0.9', '-T', '1.5'), { code: 0 })
  t.match(await cli('list'), {
    code: 0,
    out: /alloc-1 +10\.0\.0\.1 +10\.0\.0\.0\/24 +allocated +web-1/,
  })
  t.match(await cli('network', 'stats', 'net-1'), { code: 0, out: /allocated_ips: +5\n/ })
  t.match(await cli('release', 'alloc-1'), { code: 0, out: 'alloc-1 released.\n' })
  const run = '10.0.0.2-10.0.0.4'
  t.match(await cli('release', run), { code: 0, out: `${run} released.\n` })
  t.match(await cli('list', '-n', 'net-1', '--all'), { code: 0, out: /alloc-1 .* released/ })
  t.match(await cli('release', 'alloc-3'), { code: 0 })
  t.match(await cli('network', 'delete', 'net-1'), { code: 0, out: 'Network net-1 deleted.\n' })
})

t.test('--json prints the API response', async t => {
  const harness = await startHarness(t)
  const { out } = await ipam(['network', 'add', '10.0.0.0/24', '--json', '--server', harness.url])
  t.match(JSON.parse(out), { id: 'net-1', cidr: '10.0.0.0/24', tags: [] })
})

t.test(
  '--server works before or after the command, and takes several servers, repeated or comma-separated',
  async t => {
    const harness = await startHarness(t)
    const unreachable = `127.0.0.1:${closedPort}`
    const { url } = harness
    for (const args of [
      ['--server', url, 'network', 'list'],
      ['--json', 'network', 'list', '--server', url],
      ['list', '--server', `${unreachable},${url}`],
      ['--server', unreachable, '--server', url, 'list'],
    ])
      t.match(await ipam(args), { code: 0, err: '' }, args.join(' '))
    t.match(await ipam(['--server', unreachable, 'list']), { code: 3 })
  },
)

t.test('exit codes distinguish a refusal, a usage error and an unreachable server', async t => {
  const harness = await startHarness(t)
  const server = ['--server', harness.url]
  const table: readonly [readonly string[], number, RegExp][] = [
    [['network', 'show', 'net-9', ...server], 1, /net-9.*\(404\)/],
    [['network', 'add', '300.1.1.1/8', ...server], 1, /300\.1\.1\.1\/8.*\(400\)/],
    [['release', '10.9.9.9', ...server], 1, /no active allocation begins at 10\.9\.9\.9/],
    [['allocate', '-n', 'net-1', '-k', 'x', ...server], 2, /whole number/],
    [['allocate', ...server], 2, /a network or --range is required/],
    [['netwrok', 'list'], 2, /network/],
    [
      ['network', 'list', '--server', `http://127.0.0.1:${closedPort}`],
      3,
      /no server answered.*ECONNREFUSED/,
    ],
  ]
  for (const [args, code, message] of table) {
    const run = await ipam(args)
    t.equal(run.code, code, `${args.join(' ')}: ${run.err}`)
    t.match(run.err, message, args.join(' '))
    t.notMatch(run.err, /\n\s+at /, 'no stack trace reaches a user')
  }
})

t.test('with several servers, the first that responds is used', async t => {
  const harness = await startHarness(t)
  const run = await ipam(['network', 'list'], {
    IPAM_SERVER: `http://127.0.0.1:${closedPort},${harness.url}`,
  })
  t.match(run, { code: 0, out: 'No networks found.\n' })
})

t.test('members are added, replaced and removed, with progress messages', async t => {
  const harness = new Harness(await openGateway(t))
  const { membership } = harness.raftStatus
  // Fakes both the node's Raft status and the leader's view of the members (`gateway.view`).
  const setVoters = (...ids: number[]) => {
    harness.raftStatus = {
      ...harness.raftStatus,
      leaderId: 1,
      membership: { ...membership, voters: ids, learners: [2, 3].filter(id => !ids.includes(id)) },
    }
    const view = harness.gateway.view
    harness.gateway.view = { ...view, voters: ids, lastIndex: 8 }
  }
  setVoters(1)
  await harness.start()
  t.teardown(() => harness.server.close())
  const environment = { IPAM_SERVER: harness.url }
  const cli = (...args: string[]) => ipam(['cluster', ...args], environment)
  const { gateway } = harness
  const addNode2 = ['cluster', 'add', '2', 'n2:5002']
  // The first line on stderr is a warning, and the second reports progress.
  let lineCount = 0
  const onStderr = (): void => {
    lineCount += 1
    if (lineCount === 2) setVoters(1, 2)
  }
  t.match(await ipam(addNode2, environment, undefined, onStderr), {
    code: 0,
    out: 'Node 2 is a voting member.\n',
    err: /^warning: Two voters .*\nnode 2 is catching up, 7 behind …\n$/,
  })
  const { view } = gateway
  const progress = view.progress.map(peer => (peer.nodeId === 3 ? { ...peer, match: 0 } : peer))
  gateway.view = { ...view, progress }
  t.match(await cli('replace', '2', '3', 'n3:5003', '--no-wait', '--json'), {
    code: 0,
    out: '{"done":false}\n',
  })
  t.match(await cli('status'), {
    out: /2 .*follower +7 +- +leaving \(held: node 3 has to catch up first\)\n3 .*learner +all +- +replaces 2/,
  })
  // A removal is first checked against the quorum, which needs node 2 to store new entries.
  const stored = progress.map(peer => (peer.nodeId === 2 ? { ...peer, match: 1000 } : peer))
  gateway.view = { ...view, progress: stored }
  t.match(await cli('remove', '1'), { code: 1, err: /one change is made at a time.*\(409\)/ })
  // Finish the replacement as the leader would: `member.forget` drops the node from the member list.
  gateway.apply({ type: 'member.forget', nodeId: 2 })
  setVoters(1, 3)
  gateway.view = { ...gateway.view, progress: [] }
  t.match(await cli('remove', '1'), { code: 1, err: /no majority.*With --force .*\(409\)/ })
  setTimeout(() => {
    gateway.apply({ type: 'member.forget', nodeId: 1 })
    setVoters(3)
  }, 100)
  t.match(await cli('remove', '1', '--force'), { code: 0, out: /Node 1 is removed/ })
  t.match(await cli('add', 'two', 'n2:1'), { code: 2, err: /whole number/ })
  t.match(await cli('transfer', '1'), { code: 0, out: 'Leadership was transferred.\n' })
})

t.test('cluster status and version', async t => {
  const harness = await startHarness(t)
  const server = ['--server', harness.url]
  t.match(await ipam(['cluster', 'status', ...server]), {
    code: 0,
    out: /Cluster 100: .*\nAsked node 1/,
  })
  t.match(await ipam(['version', ...server]), {
    code: 0,
    out: /^ipam \d+\.\d+\.\d+(-dev)?( \([0-9a-f]{12}(-dirty)?\))?\nserver /,
  })
  t.match(await ipam(['version', '--server', `http://127.0.0.1:${closedPort}`]), {
    code: 0,
    out: /not reachable/,
  })
})

t.test('completion scripts include commands and options', async t => {
  for (const shell of ['bash', 'zsh', 'fish']) {
    const { code, out } = await ipam(['completion', shell])
    t.equal(code, 0)
    for (const word of ['network', 'allocate', 'stats', '--hostname']) t.match(out, word, shell)
  }
  t.match(await ipam(['completion', 'tcsh']), { code: 2 })
})

t.test('the status shows broken links, a slow disk, and priorities other than 0', async t => {
  const harness = await startHarness(t)
  const status = async (facts: Partial<NodeFacts>, ...flags: string[]) => {
    const machine = { name: null, diskUsedBytes: null, diskTotalBytes: null, clockAheadMs: 0 }
    harness.gateway.facts = new Map([[1, { ...machine, ...facts }]])
    return (await ipam(['cluster', 'status', ...flags], { IPAM_SERVER: harness.url })).out
  }
  t.notMatch(await status({ priority: 0 }), /PRIORITY|FSYNC|FROM/)
  t.match(await status({}, '--links'), /\n1 +- +unknown +unknown\n/)
  t.match(await status({ priority: 5, fsyncMs: 1500.2, diskSlow: true }), /5 +1500 ms +slow disk\n/)
  const links = [{ nodeId: 2, outgoing: 'up', incoming: 'down', roundTripMs: 150 }] as const
  const broken = await status({ links })
  t.match(broken, /FROM +TO 1 +TO 2 +TO 3\n1 +- +150 ms +unknown\n2 +down +- +unknown\n/)
  t.match(broken, 'some links are down: the cluster tolerates no further failure')
})
