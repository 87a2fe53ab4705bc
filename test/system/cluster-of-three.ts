// Starts three real daemons for one test and kills them when it ends. Their files are kept if the test fails.
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Test } from 'tap'
import { Daemon, freePorts, makeCluster, type Site } from '../support/processes.js'
import { type CallOptions, call } from './http.js'
import { until } from './until.js'

export type ClusterOfThree = {
  readonly directory: string
  readonly daemons: readonly Daemon[]
  readonly urls: readonly string[]
}

/** Resolves when all three are ready. @param customize can replace each daemon before it starts */
export async function startCluster(
  t: Test,
  customize: (daemon: Daemon, position: number) => Daemon = daemon => daemon,
): Promise<ClusterOfThree> {
  const directory = temporaryDirectory(t)
  const daemons = (await makeCluster({ directory, nodes: 3 })).map(customize)
  killOnTeardown(t, daemons)
  for (const daemon of daemons) daemon.start()
  await Promise.all(daemons.map(daemon => daemon.ready()))
  return { directory, daemons, urls: daemons.map(daemon => daemon.url) }
}

/** Compacts the Raft log early, so that a node that falls behind needs a snapshot. */
export function withSmallLog({ options }: Daemon): Daemon {
  const environment = { IPAM_RAFT_COMPACT_ENTRIES: '500', IPAM_RAFT_TAIL_ENTRIES: '500' }
  return new Daemon({ ...options, environment: { ...options.environment, ...environment } })
}

export type JoiningNode = { readonly daemon: Daemon; readonly peerAddress: string }

/** Prepares, but does not start, a node that is not in the configuration file and will run with --join. */
export async function prepareJoiningNode(
  { directory, daemons }: Pick<ClusterOfThree, 'directory' | 'daemons'>,
  nodeId: number,
  site?: Site,
): Promise<JoiningNode> {
  const [apiPort, raftPort] = await freePorts(2)
  await site?.forward(apiPort as number)
  const peerAddress = `${site?.address ?? '127.0.0.1'}:${raftPort}`
  const { environment } = (daemons[0] as Daemon).options
  const daemon = new Daemon({
    url: `http://127.0.0.1:${apiPort}`,
    wrapper: site?.wrapper ?? [],
    logFile: join(directory, `node-${nodeId}.log`),
    ...(environment === undefined ? {} : { environment }),
    args: [
      ...['--config', join(directory, 'cluster.yaml'), '--node', String(nodeId), '--join'],
      ...['--data-dir', join(directory, `node-${nodeId}`)],
      ...['--listen', `127.0.0.1:${apiPort}`, '--peer-listen', peerAddress],
    ],
  })
  return { daemon, peerAddress }
}

/** A directory that is removed after the test. If the test fails, it is kept and its path is printed. */
export function temporaryDirectory(t: Test): string {
  const directory = mkdtempSync(join(tmpdir(), 'ipam-system-'))
  t.teardown(() => {
    if (t.passing()) rmSync(directory, { recursive: true, force: true })
    else t.comment(`logs and data are kept in ${directory}`)
  })
  return directory
}

/** Kills the daemons when the test ends. Teardowns run in reverse order, so this precedes removing their directory. */
export function killOnTeardown(t: Test, daemons: readonly Daemon[]): void {
  t.teardown(async () => {
    await Promise.all(daemons.map(daemon => daemon.end('SIGKILL')))
  })
}

/** Waits until these nodes agree on one of them as leader, and returns it. @param callOptions see `statusOf` */
export async function leaderAmong(
  daemons: readonly Daemon[],
  callOptions: Pick<CallOptions, 'headers'> = {},
): Promise<Daemon> {
  return until('the nodes agree on a leader among them', async () => {
    const statuses = await Promise.all(daemons.map(({ url }) => statusOf(url, callOptions)))
    const leaderId = statuses[0]?.leader_id
    if (statuses.some(status => status.leader_id !== leaderId)) return null
    return daemons[statuses.findIndex(status => status.node_id === leaderId)] ?? null
  })
}

export type Status = {
  readonly node_id: number
  readonly leader_id: number | null
  readonly role: string
  readonly term: number
}

/**
 * A node's own view of the cluster.
 * @param callOptions headers with a token, if needed
 * @throws unless it returns 200
 */
export async function statusOf(
  url: string,
  callOptions: Pick<CallOptions, 'headers'> = {},
): Promise<Status> {
  const { status, body } = await call(url, '/api/v1/cluster/status', callOptions)
  if (status !== 200) throw new Error(`${url} answered ${status}: ${JSON.stringify(body)}`)
  return body as Status
}

/** What the daemon has written to standard error so far. */
export function logOf(daemon: Daemon): string {
  return readFileSync(daemon.options.logFile, 'utf8')
}

/** A running daemon's line may reach its file after the answer that it belongs to. */
export async function checkLogged(t: Test, daemon: Daemon, line: RegExp): Promise<void> {
  await until(`${daemon.url} logs ${line}`, () => line.test(logOf(daemon)))
  t.match(logOf(daemon), line)
}
