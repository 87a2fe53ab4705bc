// Three etcd processes with default timings, as the baseline for benchmarks.
import { type ChildProcess, spawn, spawnSync } from 'node:child_process'
import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { freePorts, type Site } from '../support/processes.js'
import { requestBytes } from './raw-client.js'

export type EtcdCluster = {
  readonly urls: readonly URL[]
  readonly pids: readonly number[]
  readonly version: string
  /** The leader's position in `urls`. @throws when none is found in time */
  leader(): Promise<number>
  /** SIGKILL, at once; resolves when the process has ended. */
  kill(position: number): Promise<void>
  /** Starts a killed node with its data, without waiting for it. */
  start(position: number): void
  /** Restarts the node with its data; resolves when it is healthy. */
  restart(position: number): Promise<void>
  stop(): Promise<void>
}

type EtcdOptions = {
  /** One for each node. By default, all nodes run on this machine's loopback. */
  readonly sites?: readonly Site[]
  readonly flags?: readonly string[]
}

const POLLS_MAX = 200
const POLL_MS = 50
const KEYS_PER_CLIENT = 200
export const ETCD_VALUE: string = Buffer.from('x'.repeat(256)).toString('base64')

/** One client's writes, which overwrite its keys in rotation. */
export function etcdPuts(url: URL, client: number): Buffer[] {
  return Array.from({ length: KEYS_PER_CLIENT }, (_, n) => {
    const key = Buffer.from(`bench-${client}-${n}`).toString('base64')
    return requestBytes('POST', new URL('/v3/kv/put', url), { key, value: ETCD_VALUE })
  })
}

/** @returns null when etcd is not installed. */
export async function startEtcd(
  directory: string,
  { sites = [], flags = [] }: EtcdOptions = {},
): Promise<EtcdCluster | null> {
  const probe = spawnSync('etcd', ['--version'], { encoding: 'utf8' })
  if (probe.status !== 0) return null
  const version = /etcd Version: (\S+)/.exec(probe.stdout)?.[1] ?? 'unknown'
  mkdirSync(directory, { recursive: true })
  const ports = await freePorts(6)
  const names = ['e1', 'e2', 'e3']
  await Promise.all(sites.map((site, n) => site.forward(ports[n] as number)))
  const peerUrl = (n: number) => `http://${sites[n]?.address ?? '127.0.0.1'}:${ports[3 + n]}`
  const peers = names.map((name, n) => `${name}=${peerUrl(n)}`).join(',')
  const start = (name: string, n: number): ChildProcess => {
    const client = `http://127.0.0.1:${ports[n]}`
    const peer = peerUrl(n)
    const args = [
      ...['--name', name, '--data-dir', join(directory, name)],
      ...['--listen-client-urls', client, '--advertise-client-urls', client],
      ...['--listen-peer-urls', peer, '--initial-advertise-peer-urls', peer],
      ...['--initial-cluster', peers, '--log-level', 'error'],
    ]
    return spawn('env', [...(sites[n]?.wrapper ?? []), 'etcd', ...args, ...flags], {
      stdio: 'ignore',
    })
  }
  const children = names.map(start)
  const urls = names.map((_, n) => new URL(`http://127.0.0.1:${ports[n]}`))
  await Promise.all(urls.map(waitHealthy))
  const kill = (position: number) => killProcess(children[position] as ChildProcess)
  const startAgain = (position: number) => {
    children[position] = start(names[position] as string, position)
  }
  return {
    urls,
    pids: children.map(child => child.pid as number),
    version,
    leader: () => leaderAmong(urls),
    kill,
    start: startAgain,
    async restart(position) {
      startAgain(position)
      await waitHealthy(urls[position] as URL)
    },
    async stop() {
      await Promise.all(children.map(killProcess))
    },
  }
}

function killProcess(child: ChildProcess): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return Promise.resolve()
  const ended = new Promise<void>(resolve => child.once('exit', () => resolve()))
  child.kill('SIGKILL')
  return ended
}

type MemberStatus = {
  readonly raftTerm: string
  readonly leader?: string
  readonly header: { readonly member_id: string }
}

async function leaderAmong(urls: readonly URL[]): Promise<number> {
  for (let attempt = 0; attempt < POLLS_MAX; attempt++) {
    const statuses = await Promise.all(urls.map(memberStatus))
    const { leader } = statuses[0] as MemberStatus
    const position = statuses.findIndex(({ header }) => header.member_id === leader)
    if (position >= 0 && statuses.every(status => status.leader === leader)) return position
    await sleep(POLL_MS)
  }
  throw new Error('the etcd nodes do not agree on a leader')
}

export async function memberStatus(url: URL): Promise<MemberStatus> {
  const path = new URL('/v3/maintenance/status', url)
  const response = await fetch(path, { method: 'POST', body: '{}' })
  return (await response.json()) as MemberStatus
}

async function waitHealthy(url: URL): Promise<void> {
  for (let attempt = 0; attempt < POLLS_MAX; attempt++) {
    try {
      const response = await fetch(new URL('/health', url))
      if (response.ok && (await response.text()).includes('true')) return
    } catch {
      // Not up yet; try again.
    }
    await sleep(POLL_MS)
  }
  throw new Error(`etcd at ${url.origin} did not become healthy`)
}
