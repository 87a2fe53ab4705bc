// Our cluster and etcd's behind one interface, each on a WAN of its own.
import { randomBytes } from 'node:crypto'
import { type Daemon, makeCluster, type Site } from '../../support/processes.js'
import {
  type JoiningNode,
  leaderAmong,
  prepareJoiningNode,
  statusOf,
} from '../../system/cluster-of-three.js'
import { call, createNetwork } from '../../system/http.js'
import { until } from '../../system/until.js'
import { ETCD_VALUE, memberStatus, startEtcd } from '../etcd-cluster.js'
import { type Layout, Wan } from './wan.js'

/** A POST if it has a body, and otherwise a GET. */
export type Request = { readonly path: string; readonly body?: object }

export type Cluster = {
  readonly name: string
  readonly wan: Wan
  readonly read: Request
  readonly write: Request
  /** A write of LARGE_WRITE_BYTES of random text. */
  largeWrite(): Request
  url(nodeId: number): string
  /** Resolves once all nodes follow this one. */
  moveLeaderTo(nodeId: number): Promise<unknown>
  term(nodeId: number): Promise<number>
  kill(nodeId: number): Promise<unknown>
  /** Does not wait until the node is ready. */
  start(nodeId: number): void
  /** Prepares a further node, which the caller starts, adds and ends. Not offered for etcd. */
  prepareNode?(nodeId: number, site: Site): Promise<JoiningNode>
}

export const LARGE_WRITE_BYTES = 20_000
const FIELD_BYTES = 1_000

export async function openIpam(
  directory: string,
  layout: Layout,
  environment: { readonly [name: string]: string } = {},
): Promise<Cluster> {
  const wan = await Wan.open(layout)
  const daemons = await makeCluster({ directory, nodes: 3, sites: wan.sites, environment })
  const daemon = (nodeId: number) => daemons[nodeId - 1] as Daemon
  for (const each of daemons) each.start()
  await Promise.all(daemons.map(each => each.ready()))
  const network = await createNetwork(daemon(1).url, '10.0.0.0/8')
  const write = { path: '/api/v1/allocations', body: { network_id: network.id } }
  return {
    name: 'ipam',
    wan,
    read: { path: `/api/v1/networks/${network.id}` },
    write,
    largeWrite: () => ({ ...write, body: { ...write.body, custom_fields: randomFields() } }),
    url: nodeId => daemon(nodeId).url,
    moveLeaderTo: nodeId =>
      until(`node ${nodeId} leads`, async () => {
        const leader = await leaderAmong(daemons)
        if (leader === daemon(nodeId)) return true
        const body = { node_id: nodeId }
        await call(leader.url, '/api/v1/cluster/transfer', { method: 'POST', body })
        return false
      }),
    term: async nodeId => (await statusOf(daemon(nodeId).url)).term,
    kill: nodeId => daemon(nodeId).end('SIGKILL'),
    start: nodeId => daemon(nodeId).start(),
    prepareNode: (nodeId, site) => prepareJoiningNode({ directory, daemons }, nodeId, site),
  }
}

function randomFields(): object {
  const names = Array.from({ length: LARGE_WRITE_BYTES / FIELD_BYTES }, (_, n) => `field_${n}`)
  return Object.fromEntries(names.map(name => [name, randomText(FIELD_BYTES)]))
}

function randomText(length: number): string {
  return randomBytes(length).toString('base64').slice(0, length)
}

/** @returns null when etcd is not installed */
export async function openEtcd(directory: string, layout: Layout): Promise<Cluster | null> {
  const wan = await Wan.open(layout)
  // Pre-vote is the default from etcd 3.5 on. Without it, a node that was cut off deposes the leader when it returns.
  const etcd = await startEtcd(directory, { sites: wan.sites, flags: ['--pre-vote'] })
  if (etcd === null) {
    await wan.close()
    return null
  }
  const url = (nodeId: number) => etcd.urls[nodeId - 1] as URL
  const key = btoa('bench')
  const put = (value: string) => ({ path: '/v3/kv/put', body: { key, value } })
  return {
    name: `etcd ${etcd.version}`,
    wan,
    read: { path: '/v3/kv/range', body: { key } },
    write: put(ETCD_VALUE),
    largeWrite: () => put(btoa(randomText(LARGE_WRITE_BYTES))),
    url: nodeId => url(nodeId).origin,
    moveLeaderTo: nodeId =>
      until(`etcd's node ${nodeId} leads`, async () => {
        const leaderId = (await etcd.leader()) + 1
        if (leaderId === nodeId) return true
        const body = { targetID: (await memberStatus(url(nodeId))).header.member_id }
        const path = '/v3/maintenance/transfer-leadership'
        await call(url(leaderId).origin, path, { method: 'POST', body })
        return false
      }),
    term: async nodeId => Number((await memberStatus(url(nodeId))).raftTerm),
    kill: nodeId => etcd.kill(nodeId - 1),
    start: nodeId => etcd.start(nodeId - 1),
  }
}
