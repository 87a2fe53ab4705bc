// Runs the commands in the documentation as written: the command line, the cluster configuration and the HTTP examples.
import { spawn, spawnSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import { softwareVersion } from '../../src/lib/index.js'
import { Daemon, dataDirectoryOf, freePorts, projectRoot } from '../support/processes.js'
import { t } from '../support/tap.js'
import { killOnTeardown, temporaryDirectory } from './cluster-of-three.js'
import { bashBlocks, codeBlocks } from './doc-code-blocks.js'
import { createNetwork } from './http.js'
import { DEFINE_IPAM, pasteLine } from './pasted-line.js'
import { until } from './until.js'
import { runBash } from './workflow.js'

const SECRET_PATH = '/etc/ipam/cluster.secret'

type BashResult = { readonly exitCode: number; readonly printed: string; readonly errors: string }

t.test('everyday commands from the manual work', async t => {
  const directory = temporaryDirectory(t)
  const [port, closedPort] = await freePorts(2)
  const url = `http://127.0.0.1:${port}`
  const daemon = new Daemon({
    url,
    logFile: join(directory, 'node.log'),
    args: ['--data-dir', join(directory, 'data'), '--listen', `127.0.0.1:${port}`],
  })
  killOnTeardown(t, [daemon])
  daemon.start()
  await daemon.ready()
  const ipam = (line: string, server = url): Promise<BashResult> =>
    runBash(`${DEFINE_IPAM}; export IPAM_SERVER=${server}; ${line}`)

  const steps: readonly (readonly [string, RegExp])[] = [
    ['ipam network add 10.0.0.0/16', /^Network 10\.0\.0\.0\/16 added as net-1\.\n$/],
    ['ipam network list', /net-1 +10\.0\.0\.0\/16/],
    ['ipam network show net-1', /10\.0\.0\.0\/16/],
    ['ipam allocate -n net-1', /^10\.0\.0\.1 allocated as alloc-1\.\n$/],
    ['ipam allocate -n net-1 -k 3 -H web-1', /^10\.0\.0\.2-10\.0\.0\.4 allocated as alloc-2\.\n$/],
    ['ipam allocate -n net-1 --ip 10.0.7.7 -T 2', /^10\.0\.7\.7 allocated as alloc-3\.\n$/],
    [
      'ipam allocate -n net-1 --prefix-length 28',
      /^10\.0\.0\.16-10\.0\.0\.31 allocated as alloc-4/,
    ],
    ['ipam network stats net-1', /21/],
    ['ipam release alloc-1', /released/],
    ['ipam release 10.0.7.7', /released/],
    ['ipam list -n net-1', /alloc-2[\s\S]*alloc-4/],
    ['ipam list --all', /alloc-1 .*released/],
    ['ipam list --json | jq -r length', /^2\n$/],
    ['ipam version', new RegExp(`ipam ${softwareVersion}`)],
    ['ipam completion bash', /complete .*-F _ipam ipam/],
    ['ipam network add 10.9.0.0/24 && ipam network delete net-2', /net-2/],
  ]
  for (const [line, expected] of steps) {
    const stepResult = await ipam(line)
    t.match(stepResult, { exitCode: 0, errors: '' }, line)
    t.match(stepResult.printed, expected, line)
  }
  await checkWatch(t, ipam, url)

  await checkExitCodes(t, ipam, `http://127.0.0.1:${closedPort}`)
  const check = `ipam check --data-dir ${dataDirectoryOf(daemon)}`
  t.match(await ipam(check), { exitCode: 1, errors: /in use by another process/ }, check)
  t.equal(await daemon.end('SIGTERM'), 0)
  t.match(await ipam(check), { exitCode: 0, printed: /log: OK[\s\S]*state: OK/ }, check)
})

/** Pipes `ipam watch` into `head`, which exits after two lines. The next change must then end the watch silently. */
async function checkWatch(
  t: Test,
  ipam: (line: string) => Promise<BashResult>,
  url: string,
): Promise<void> {
  let outcome: BashResult | null = null
  const watching = ipam('{ ipam watch --from 1; echo "exit code $?" >&2; } | head -n 2')
  void watching.then(result => {
    outcome = result
  })
  let octet = 0
  await until('ipam watch ends with its reader', async () => {
    if (outcome === null) await createNetwork(url, `10.8.${octet++}.0/24`)
    return outcome !== null
  })
  const { printed, errors } = await watching
  t.match(printed, /^\S+ +\d+ +cluster_created +cluster +system .*\n\S+ +\d+ +vrf_created +vrf-1 /)
  t.equal(errors, 'exit code 0\n', 'no stack trace when the reader has gone')
}

async function checkExitCodes(
  t: Test,
  ipam: (line: string, server?: string) => Promise<BashResult>,
  unreachableUrl: string,
): Promise<void> {
  t.match(await ipam('ipam network show net-99'), { exitCode: 1, errors: /net-99/ }, 'refused')
  const alone = await ipam('ipam cluster status')
  t.match(alone, { exitCode: 0, printed: /node 1 leads/ }, 'a cluster of one')
  t.match(await ipam('ipam allocate'), { exitCode: 2, errors: /a network/ }, 'usage')
  t.match(await ipam('ipam list', unreachableUrl), { exitCode: 3, errors: /\S/ }, 'unreachable')
  const failover = await ipam(`ipam list --server ${unreachableUrl} --server $IPAM_SERVER`)
  t.equal(failover.exitCode, 0, 'with several servers, the first that responds is used')
}

t.test('every HTTP example of the manual succeeds', async t => {
  const directory = temporaryDirectory(t)
  const [port] = await freePorts(1)
  const url = `http://127.0.0.1:${port}`
  const password = 'only for this test 1'
  const daemon = new Daemon({
    url,
    logFile: join(directory, 'node.log'),
    args: ['--data-dir', join(directory, 'data'), '--listen', `127.0.0.1:${port}`],
    environment: { IPAM_ADMIN_PASSWORD: password },
  })
  killOnTeardown(t, [daemon])
  daemon.start()
  await daemon.ready()
  const script = ['http-api', 'transactions', 'watch', 'webhooks', 'subnet-region-api']
    .flatMap(page => bashBlocks(`docs/integrate/${page}.md`))
    .join('\n')
    .replaceAll('https://example.com/ipam-events', `${url}/nobody`)
    .replaceAll('http://localhost:8080', url)
    .replace('THE ONE IT PRINTED', password)
    // Make an HTTP error stop the script and print the response.
    .replaceAll('curl -s ', 'curl -sS --fail-with-body ')
    // A watch never ends by itself.
    .replace(/^curl -sN .*$/m, 'timeout 2 $& || [ $? -eq 124 ]')
  const scriptResult = await runBash(`set -euo pipefail\n${script}`, { directory })
  t.match(scriptResult, { exitCode: 0, errors: '' }, scriptResult.printed)
  for (const expected of [
    /"ip":"10\.0\.0\.1"/,
    /10\.100\.0\.0\/30/,
    /^event: ip_allocated$/m,
    /"ip":"10\.20\.0\.1"/,
    /"secret_key":"\S+"/,
  ])
    t.match(scriptResult.printed, expected)
  t.match(readFileSync(join(directory, 'utilization.pdf')).subarray(0, 5).toString(), '%PDF-')
})

t.test('a cluster is started, checked and mended with the commands of the manual', async t => {
  const directory = temporaryDirectory(t)
  const linesWith = (text: string): string[] =>
    (bashBlocks('docs/operate/cluster.md').find(block => block.includes(text)) ?? '')
      .trim()
      .split('\n')
  const start = linesWith('cluster init')
  const bare = (line: string) => line.replace(/^node\d# | --address \S+| +# .*/g, '')
  const [inReadme = ''] = codeBlocks('README.md', 'console')
  t.same(inReadme.trim().split('\n').map(bare), start.map(bare), 'the README has the same')

  const [init = '', login = '', invite = '', ...joins] = start
  const { printed } = await pasteLine(t, init, join(directory, '1'))
  const [, password] = /the password (\S+)/.exec(printed) ?? []
  // As on a member's machine, where this file is /etc/ipam/cluster.yaml.
  const variables = `HOME=${directory} IPAM_CONFIG=${directory}/1/cluster.yaml IPAM_PASSWORD=${password}`
  const ipam = (line: string) => runBash(`${DEFINE_IPAM}; export ${variables}; ${line}`)
  const tokensOf = async (line: string) => (await ipam(line)).printed.match(/ipamjoin\S+/g) ?? []
  const joinAs = (node: number, line = '', token = '') =>
    pasteLine(t, line.replace('TOKEN', token), join(directory, String(node)))
  const [check = ''] = linesWith('status --check')
  const expectVoters = async (ids: string): Promise<void> => {
    const voters = 'jq -c \'[.members[] | select(.role != "learner") | .node_id]\''
    await until(`${ids} vote`, async () => {
      return (await ipam(`ipam cluster status -o json | ${voters}`)).printed === `${ids}\n`
    })
  }

  t.match(await ipam(login), { exitCode: 0 }, login)
  const tokens = await tokensOf(invite)
  const second = await joinAs(2, joins[0], tokens[0])
  await joinAs(3, joins[1], tokens[1])
  await expectVoters('[1,2,3]')

  await second.daemon.end('SIGKILL')
  await until('the check names the lost node', async () => {
    const status = await ipam(check)
    return status.exitCode === 1 && status.printed.includes('Node 2 does not answer')
  })
  const [replace = '', rejoin] = linesWith('--replace')
  await joinAs(4, rejoin, (await tokensOf(replace))[0])
  await expectVoters('[1,3,4]')
})

t.test('the example configuration and the commands that the manual gives for it', async t => {
  const directory = temporaryDirectory(t)
  const secretFile = join(directory, 'cluster.secret')
  const example = readFileSync(join(projectRoot(), 'cluster.example.yaml'), 'utf8')
  writeFileSync(join(directory, 'cluster.yaml'), example.replaceAll(SECRET_PATH, secretFile))
  const block =
    bashBlocks('docs/operate/cluster-manual.md').find(text => text.includes('head -c 32')) ?? ''
  const lines = block.replaceAll(SECRET_PATH, secretFile).split('\n')
  // If the manual lacks a line, the shell command `false` takes its place and fails the test.
  const makeSecret = lines.find(line => line.includes('head -c 32')) ?? 'false'
  const check = lines.find(line => line.includes('--check')) ?? 'false'
  const checkResult = await runBash(`set -e; ${DEFINE_IPAM}; ${makeSecret}\n${check}`, {
    directory,
  })
  t.match(checkResult, { exitCode: 0, errors: '' })
  for (const expected of [
    'cluster_id: 100',
    'node: 1',
    'listen:\n  - node1.example.com:8080\n',
    'peer_listen:\n  - node1.example.com:5001\n',
    'auth:\n  core: required\n',
    'body_bytes_max: 1MiB\n',
    'retention: 365d\n',
  ])
    t.match(checkResult.printed, expected)
  const secret = readFileSync(secretFile, 'utf8').trim()
  t.ok(secret.length > 16, 'the secret is generated')
  t.notMatch(checkResult.printed, secret, 'and never printed')
})

t.test("a cluster with TLS and HAProxy, set up with the manual's files and commands", async t => {
  const directory = temporaryDirectory(t)
  const ports = await freePorts(7)
  const proxyAddress = `127.0.0.1:${ports[6]}`
  // Ports 0 to 2 of the list are for Raft, and 3 to 5 for HTTP.
  const host = (node: string, offset: number) => `127.0.0.1:${ports[Number(node) - 1 + offset]}`
  // Only paths and host names differ from the documentation.
  const localize = (text: string) =>
    text
      .replaceAll(/\/etc\/(ipam|haproxy)/g, directory)
      .replaceAll('DNS:node1.example.com', 'IP:127.0.0.1')
      .replaceAll(/node(\d)\.example\.com:5001/g, (_, node) => host(node, 0))
      .replaceAll(/node(\d)\.example\.com:8080/g, (_, node) => host(node, 3))
  const blockWith = (page: string, language: string, text: string) =>
    localize(codeBlocks(page, language).find(block => block.includes(text)) ?? 'false')

  const configFile = join(directory, 'cluster.yaml')
  writeFileSync(configFile, blockWith('docs/operate/cluster-manual.md', 'yaml', 'nodes:'))
  const [, makeSecret] = blockWith('docs/operate/cluster-manual.md', 'bash', 'head -c 32').split(
    '\n',
  )
  const makeCertificates = blockWith('docs/operate/tls.md', 'bash', 'openssl req')
  const setupResult = await runBash(`set -e; ${makeSecret}\n${makeCertificates}`, { directory })
  t.equal(setupResult.exitCode, 0, setupResult.errors)
  const verify = 'openssl verify -x509_strict -CAfile ca.pem server.pem'
  t.match(await runBash(verify, { directory }), { exitCode: 0 }, 'strict clients accept them')

  const password = 'only for this test 1'
  const daemons = ['1', '2', '3'].map(
    node =>
      new Daemon({
        url: `https://${host(node, 3)}`,
        logFile: join(directory, `node-${node}.log`),
        args: ['--config', configFile, '--node', node, '--data-dir', join(directory, node)],
        environment: { IPAM_ADMIN_PASSWORD: password },
      }),
  )
  killOnTeardown(t, daemons)
  for (const daemon of daemons) daemon.start()

  const balancerScript = blockWith('docs/operate/load-balancer.md', 'bash', 'IPAM_FRONT=')
  const hasHaproxy = spawnSync('haproxy', ['-v']).status === 0
  if (hasHaproxy) {
    const makeProxyCertificate =
      balancerScript.split('\n').find(line => line.includes('cat server.pem')) ?? 'false'
    t.match(await runBash(makeProxyCertificate, { directory }), { exitCode: 0 })
    const variables = [...balancerScript.matchAll(/^(IPAM_\w+)=(.*)$/gm)].map(([, name, value]) => [
      name,
      value,
    ])
    const env = { ...process.env, ...Object.fromEntries(variables), IPAM_FRONT: proxyAddress }
    const file = join(projectRoot(), 'deploy', 'haproxy.cfg')
    const haproxy = spawn('haproxy', ['-db', '-f', file], { env, stdio: 'ignore' })
    t.teardown(() => haproxy.kill())
  }
  const server = hasHaproxy ? `https://${proxyAddress}` : daemons[0]?.url
  const ipam = (line: string) =>
    runBash(`${DEFINE_IPAM}; export HOME=${directory} IPAM_PASSWORD='${password}'; ${line}`)
  await until('the admin can sign in', async () => {
    const login = await ipam(`ipam login --server ${server} --ca ${directory}/ca.pem --user admin`)
    return login.exitCode === 0
  })
  t.match(await ipam('ipam cluster status'), { exitCode: 0, printed: /node \d leads/ })
  t.match(await ipam('ipam network add 10.0.0.0/24'), { exitCode: 0, errors: '' })
})
