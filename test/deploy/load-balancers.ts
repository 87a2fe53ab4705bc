// Starts HAProxy or nginx with the shipped configuration and a test certificate.
import { type ChildProcess, spawn, spawnSync } from 'node:child_process'
import { appendFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import { newAuthority, writeCertificates } from '../support/certificates.js'
import { freePorts, projectRoot } from '../support/processes.js'
import { until } from '../system/until.js'

/** A running load balancer: its URL, and the CA that signed its certificate. */
export type RunningBalancer = { readonly url: string; readonly ca: string }
export const balancers = ['haproxy', 'nginx'] as const
export type Balancer = (typeof balancers)[number]

type Nodes = {
  readonly directory: string
  readonly urls: readonly string[]
  /** For HAProxy: the path of the CA that signed the nodes' certificates, if they use HTTPS. */
  readonly nodeCa?: string
}

type BalancerSettings = {
  readonly directory: string
  readonly port: number
  readonly hosts: readonly string[]
  /** Paths of the certificate and its key. */
  readonly cert: string
  readonly key: string
  readonly nodeCa: string | undefined
}

/** @returns tap's `skip` for a test that needs the balancer */
export function skipWithout(balancer: Balancer): string | false {
  return spawnSync(balancer, ['-v']).status === 0 ? false : `${balancer} is not installed`
}

/** The balancer is stopped when the test ends. Resolves once it forwards requests. @param urls the three nodes */
export async function startLoadBalancer(
  t: Test,
  balancer: Balancer,
  { directory, urls, nodeCa }: Nodes,
): Promise<RunningBalancer> {
  const [port = 0] = await freePorts(1)
  const balancerDirectory = join(directory, balancer)
  mkdirSync(balancerDirectory)
  const { cert, key, ca } = writeCertificates(balancerDirectory, newAuthority('the test')())
  const hosts = urls.map(url => new URL(url).host)
  const settings = { directory: balancerDirectory, port, hosts, cert, key, nodeCa }
  const child = balancer === 'haproxy' ? haproxy(settings) : nginx(settings)
  const ended = new Promise(resolve => child.once('exit', resolve))
  t.teardown(() => {
    child.kill('SIGTERM')
    return ended
  })
  const url = `https://127.0.0.1:${port}`
  await until(`${balancer} lets requests through`, async () => (await fetch(`${url}/readyz`)).ok)
  return { url, ca }
}

function haproxy({ port, hosts, cert, key, nodeCa }: BalancerSettings): ChildProcess {
  // HAProxy wants the certificate and the key in one file.
  appendFileSync(cert, readFileSync(key))
  const nodes = Object.fromEntries(hosts.map((host, at) => [`IPAM_NODE_${at + 1}`, host]))
  const front = { IPAM_FRONT: `127.0.0.1:${port}`, IPAM_CERT: cert }
  return spawn('haproxy', ['-db', '-f', join(projectRoot(), 'deploy', 'haproxy.cfg')], {
    stdio: 'ignore',
    env: { ...process.env, ...nodes, ...front, IPAM_NODE_CA: nodeCa },
  })
}

function nginx({ directory, port, hosts, cert, key }: BalancerSettings): ChildProcess {
  const shipped = readFileSync(join(projectRoot(), 'deploy', 'nginx.conf'), 'utf8')
  const changes: readonly (readonly [string, string])[] = [
    ['listen 443 ', `listen 127.0.0.1:${port} `],
    ['/etc/ipam/server.pem', cert],
    ['/etc/ipam/server.key', key],
    ...hosts.map((host, at) => [`127.0.0.1:808${at + 1} `, `${host} `] as const),
  ]
  const site = changes.reduce((text, [from, to]) => {
    if (!text.includes(from)) throw new Error(`deploy/nginx.conf says nowhere ${from}`)
    return text.replace(from, to)
  }, shipped)
  const temporary = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map(
    name => `${name}_temp_path ${join(directory, name)};`,
  )
  // The nginx worker writes large bodies to the test's directory, which other users cannot access.
  const user = process.getuid?.() === 0 ? 'user root;' : ''
  const mainConfig = [
    `${user} daemon off; worker_processes 1; pid ${join(directory, 'pid')}; error_log stderr;`,
    'events {}',
    `http { access_log off; ${temporary.join(' ')}\n${site}}`,
  ]
  const file = join(directory, 'nginx.conf')
  writeFileSync(file, mainConfig.join('\n'))
  const log = join(directory, 'errors')
  const command = 'exec nginx -e "$0" -c "$1" 2>>"$0"'
  return spawn('sh', ['-c', command, log, file], { stdio: 'ignore' })
}
