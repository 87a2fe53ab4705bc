// Tests the Kubernetes manifests: a real API server accepts them, and the cluster survives a restart of all pods at new
// addresses. In that second test the pods are local processes.
import { spawn } from 'node:child_process'
import {
  chmodSync,
  createWriteStream,
  mkdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { dirname, join } from 'node:path'
import type { Test } from 'tap'
import { parseAllDocuments } from 'yaml'
import { freePorts, ipamProgram, projectRoot } from '../support/processes.js'
import { t } from '../support/tap.js'
import { temporaryDirectory } from '../system/cluster-of-three.js'
import { runIpam } from '../system/run-ipam.js'
import { callAs, signIn } from '../system/signed-in.js'
import { until } from '../system/until.js'
import { environmentWithoutTestHooks } from '../system/workflow.js'
import { missingProgram, startKubernetes } from './kube-api.js'

const file = join(projectRoot(), 'deploy', 'kubernetes', 'ipam.yaml')
const PODS = ['ipam-0', 'ipam-1', 'ipam-2']
const IMAGES = 'jsonpath={..initContainers[*].image},{..containers[*].image}'

t.test(
  'Kubernetes accepts the manifests and creates three pods',
  { skip: missingProgram() },
  async t => {
    const kubectl = await startKubernetes(t, temporaryDirectory(t))
    await kubectl('apply', '--validate=strict', '-f', file)
    const names = (kind: string) =>
      kubectl('get', kind, '-o', 'jsonpath={range .items[*]}{.metadata.name} {end}')
    await until('all pods are there', async () => (await names('pod')) === `${PODS.join(' ')} `)
    t.equal(await names('pvc'), 'data-ipam-0 data-ipam-1 data-ipam-2 ', 'each with a volume')
    await until('the disruption budget counts all pods', async () => {
      const expected = await kubectl('get', 'pdb', 'ipam', '-o', 'jsonpath={.status.expectedPods}')
      return expected === '3'
    })

    await kubectl(
      'patch',
      'statefulset',
      'ipam',
      '--patch-file',
      file.replace(/\.yaml$/, '-dns.patch$&'),
    )
    await kubectl('apply', '--validate=strict', '-f', file.replace(/\.yaml$/, '-dns$&'), '-f', file)
    const path = 'jsonpath={.spec.template.spec.containers[0].env[*].name}'
    const variables = await kubectl('get', 'statefulset', 'ipam', '-o', path)
    t.match(
      variables,
      /POD_IP .*IPAM_DNS_LISTEN/,
      'the patch outlasts an apply, in the order that $(POD_IP) needs',
    )
    t.match(variables, 'IPAM_CONFIG')
    for (const [at, pod] of PODS.entries()) {
      const selector = await kubectl(
        'get',
        'service',
        `ipam-dns-${at}`,
        '-o',
        'jsonpath={.spec.selector}',
      )
      const [label = []] = Object.entries(JSON.parse(selector))
      t.equal(await kubectl('get', 'pod', '-l', label.join('='), '-o', 'name'), `pod/${pod}\n`)
    }

    const template = (name: string) => readFileSync(join(dirname(file), name), 'utf8')
    const rollback = template('ipam-rollback.patch.yaml')
    const patch = (text: string) =>
      kubectl('patch', 'statefulset/ipam', '--warnings-as-errors', '-p', text, '-o', IMAGES)
    t.equal(await patch(rollback), 'NEW_IMAGE,OLD_IMAGE', 'a rollback adds an init container')
    const manual = readFileSync(join(projectRoot(), 'docs/operate/kubernetes.md'), 'utf8')
    const removal = /^removal='(.+)'$/m.exec(manual)?.[1] ?? ''
    t.equal(await patch(removal), ',OLD_IMAGE', "the manual's second patch removes it")
    const maintenance = join(temporaryDirectory(t), 'maintenance.yaml')
    writeFileSync(maintenance, template('ipam-maintenance.yaml').replace('NODE_POD', 'ipam-0'))
    t.match(await kubectl('create', '--validate=strict', '-f', maintenance), 'created')
  },
)

type Container = {
  readonly command: readonly string[]
  readonly env: readonly { readonly name: string; readonly value?: string }[]
}
type Manifest = {
  readonly kind: string
  readonly data?: { readonly [file: string]: string }
  readonly spec?: { readonly template?: { readonly spec: { readonly containers: Container[] } } }
}

t.test(
  'the cluster keeps working after all pods restart at new addresses',
  { skip: process.getuid?.() === 0 ? false : 'only root can give processes their own /etc/hosts' },
  async t => {
    const pods = await makePods(t)
    await pods.start('127.0.11')
    const token = await signIn(pods.url(0), { username: 'admin', password: 'for tests only' })
    const post = (at: number, path: string, body: unknown) =>
      callAs(token, pods.url(at), path, { method: 'POST', body })
    t.match(await post(0, '/api/v1/networks', { cidr: '10.0.0.0/24' }), { status: 201 })
    t.match(await post(1, '/api/v1/allocations', { network_id: 'net-1' }), {
      body: { ip: '10.0.0.1' },
    })
    await pods.kill()
    await pods.start('127.0.12')
    t.match(await post(2, '/api/v1/allocations', { network_id: 'net-1' }), {
      status: 201,
      body: { ip: '10.0.0.2' },
    })

    // One pod loses its volume, and is replaced as docs/operate/kubernetes.md describes.
    await pods.loseVolume(1, '--node 4 --join')
    const replaceCommand = [
      'cluster',
      'replace',
      '2',
      '4',
      pods.peerNameOf(1),
      '--server',
      pods.url(0),
    ]
    t.match(await runIpam(...replaceCommand, '--token', token), { code: 0 })
    await pods.ready(1)
    t.match(await post(1, '/api/v1/allocations', { network_id: 'net-1' }), {
      status: 201,
      body: { ip: '10.0.0.3' },
    })
  },
)

/**
 * Simulates pods as processes that run the container's command, with the headless service's names in a private
 * /etc/hosts.
 */
async function makePods(t: Test) {
  const directory = temporaryDirectory(t)
  const [httpPort, peerPort] = await freePorts(2)
  /** Replaces the manifest's paths and ports with local ones. */
  const localize = (text: string): string =>
    text
      .replaceAll('/etc/ipam', directory)
      .replaceAll(':8080', `:${httpPort}`)
      .replaceAll(':5001', `:${peerPort}`)
  const documents = parseAllDocuments(readFileSync(file, 'utf8')).map(
    document => document.toJS() as Manifest,
  )
  const options = documents.find(({ kind }) => kind === 'ConfigMap')?.data ?? {}
  const secrets = {
    'cluster.secret': 'a secret for tests only, long enough',
    'admin.password': 'for tests only',
  }
  for (const [name, text] of Object.entries({ ...options, ...secrets }))
    writeFileSync(join(directory, name), localize(text), { mode: 0o600 })
  const statefulSet = documents.find(({ kind }) => kind === 'StatefulSet')
  const container = statefulSet?.spec?.template?.spec.containers[0]
  if (container === undefined) throw new Error('the manifest has no container')
  const programs = join(directory, 'bin')
  mkdirSync(programs)
  writeFileSync(
    join(programs, 'ipam'),
    `#!/bin/sh\nexec '${process.execPath}' '${ipamProgram()}' "$@"\n`,
  )
  chmodSync(join(programs, 'ipam'), 0o755)
  const hosts = join(directory, 'hosts')
  let addresses: readonly string[] = []
  let killers: (() => Promise<unknown>)[] = []
  const url = (at: number) => `http://${addresses[at]}:${httpPort}`
  const kill = () => Promise.all(killers.map(end => end()))
  t.teardown(kill)

  function startPod(pod: string, address: string): () => Promise<unknown> {
    const { command, env } = container as Container
    // The only variable without a literal value is the pod's name.
    const variables = env.map(({ name, value }) => [
      name,
      value === undefined ? pod : localize(value),
    ])
    const environment: NodeJS.ProcessEnv = {
      ...environmentWithoutTestHooks(),
      ...Object.fromEntries(variables),
      PATH: `${programs}:${process.env.PATH}`,
      // All pods share one machine, so each gets its own address and data directory.
      IPAM_LISTEN: `${address}:${httpPort}`,
      IPAM_PEER_LISTEN: `${address}:${peerPort}`,
      IPAM_DATA_DIR: join(directory, 'volumes', pod),
    }
    const withHostsFile = `mount --bind '${hosts}' /etc/hosts && exec "$@"`
    const child = spawn(
      'unshare',
      ['--mount', 'sh', '-c', withHostsFile, 'sh', ...command.map(localize)],
      {
        stdio: ['ignore', 'ignore', 'pipe'],
        env: environment,
      },
    )
    child.stderr?.pipe(createWriteStream(join(directory, `${pod}.log`), { flags: 'a' }))
    const ended = new Promise(resolve => child.once('close', resolve))
    return () => {
      child.kill('SIGKILL')
      return ended
    }
  }

  const ready = (at: number) =>
    until(`${PODS[at]} is ready`, async () => (await fetch(`${url(at)}/readyz`)).ok)

  return {
    url,
    kill,
    ready,
    peerNameOf: (at: number) => `${PODS[at]}.ipam-nodes:${peerPort}`,
    /** Kills the pod, deletes its data, and restarts it with these arguments for `ipam serve`. */
    async loseVolume(at: number, options: string): Promise<void> {
      const pod = PODS[at] ?? ''
      await killers[at]?.()
      rmSync(join(directory, 'volumes', pod), { recursive: true })
      writeFileSync(join(directory, pod), options)
      killers[at] = startPod(pod, addresses[at] ?? '')
    },
    /** @param network the first three octets of the pods' addresses */
    async start(network: string): Promise<void> {
      addresses = PODS.map((_, at) => `${network}.${at + 1}`)
      const lines = PODS.map((pod, at) => `${addresses[at]} ${pod}.ipam-nodes\n`)
      writeFileSync(hosts, lines.join(''))
      killers = PODS.map((pod, at) => startPod(pod, addresses[at] ?? ''))
      for (const at of PODS.keys()) await ready(at)
    },
  }
}
