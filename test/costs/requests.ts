// The costs of whole HTTP requests, summed over a cluster of three nodes. Only time, the network and the log's disks
// are simulated. One client sends one request after another, so no two requests share a message or a transaction.
import { makeSigningKey, systemRandom } from '../../src/auth/index.js'
import type { ReadContext, SubmitContext } from '../../src/gateway/index.js'
import { COMMAND_VERSION, type Command } from '../../src/ledger/index.js'
import type { Message } from '../../src/raft/core/index.js'
import { Harness } from '../http/harness.js'
import { GatewayCluster, type GatewayNode } from '../support/gateway-cluster.js'
import type { StoreGateway } from '../support/store-gateway.js'
import type { Cost } from './figures.js'
import type { Meter } from './meter.js'

const COUNT = 100
const CIDR = '10.0.0.0/16'
const ADMIN = { username: 'admin', password: 'correct horse battery' }
/** A fixed delay keeps the order of events, and with it the counts, independent of the random numbers. */
const LAN = { delayMinMs: 0.25, delayMaxMs: 0.25 }
/** Long enough for every node to learn of the last commit and apply it. */
const SETTLE_MS = 200

type Costs = { [work: string]: Cost }
type Send = (server: Harness, n: number) => Promise<unknown>

export async function measureRequests(meter: Meter): Promise<Costs> {
  const cluster = new GatewayCluster({ network: LAN, hasExactStatus: false })
  await cluster.begin(CIDR)
  const leader = await cluster.leader()
  const [follower] = cluster.followersOf(leader) as [GatewayNode]
  const servers = { leader: await serve(cluster, leader), follower: await serve(cluster, follower) }
  const headers = await createAdmin(servers.leader)
  const costs: Costs = {}
  let sentCount = 0
  const measureAtBoth = async (name: string, send: Send): Promise<void> => {
    for (const [role, server] of Object.entries(servers)) {
      const sendMany = async (count: number): Promise<void> => {
        for (let n = 0; n < count; n++) await send(server, sentCount++)
        await cluster.clock.run(SETTLE_MS)
      }
      // The first request of a kind compiles validators and fills caches.
      await sendMany(1)
      const traffic = watchTraffic(cluster, follower)
      const cost = await meter.measure(COUNT, () => sendMany(COUNT))
      costs[`${name} at the ${role}`] = {
        ...cost,
        logBytes: traffic.logBytes / COUNT,
        messages: traffic.messages / COUNT,
      }
    }
  }
  const allocation = (n: number) => ({ network_id: 'net-1', hostname: `host-${n}` })
  await measureAtBoth('plain allocation', (server, n) => post(server, 'allocations', allocation(n)))
  await post(servers.leader, 'zones', { name: 'corp.example', networks: [CIDR] })
  await post(servers.leader, 'zones', { name: '10.in-addr.arpa' })
  await measureAtBoth('realistic allocation', (server, n) =>
    post(server, 'allocations', allocation(n), { ...headers, 'idempotency-key': `key-${n}` }),
  )
  await measureAtBoth('linearizable read', server =>
    expectSuccess(server, 'GET', 'allocations/alloc-1', undefined, headers),
  )
  for (const { server } of Object.values(servers)) await server.close()
  for (const node of cluster.nodes) await node.crash('log')
  return costs
}

/** Starts the node's HTTP server. Virtual time passes only while a request waits for the cluster. */
async function serve(cluster: GatewayCluster, node: GatewayNode): Promise<Harness> {
  const gateway = {
    store: node.store,
    get timeMs() {
      return node.driver.entryTimeMs()
    },
    submit: (command: Command, context: SubmitContext) =>
      cluster.runUntilSettled(node.gateway.submit(command, context)),
    read: (context: ReadContext) => cluster.runUntilSettled(node.gateway.read(context)),
  }
  const harness = await new Harness(gateway as unknown as StoreGateway).start()
  harness.openApiValidator = null
  return harness
}

/** Also raises the cluster to the newest command version. @returns the headers that carry the admin's API token */
async function createAdmin(server: Harness): Promise<Record<string, string>> {
  const origin = { actor: 'system', clientAddress: null, userAgent: null }
  const context = { origin, idempotency: null, timeoutMs: 10_000, version: COMMAND_VERSION }
  const passwordHash = await server.hasher.hash(ADMIN.password)
  const user = { username: ADMIN.username, email: 'admin@example.com', passwordHash }
  const commands: Command[] = [
    { type: 'signing-key.rotate', ...makeSigningKey(systemRandom), keepMs: 0, onlyFirst: false },
    { type: 'user.create', ...user, role: 'admin', theme: 'light' },
  ]
  for (const command of commands) await server.gateway.submit(command, context)
  const signIn = await server.call('POST', '/api/auth/login', ADMIN)
  const bearer = (token: string) => ({ authorization: `Bearer ${token}` })
  const created = await post(server, 'tokens', {}, bearer(signIn.json.access_token))
  return bearer(created.json.token)
}

function post(server: Harness, path: string, body: object, headers: Record<string, string> = {}) {
  return expectSuccess(server, 'POST', path, body, headers)
}

async function expectSuccess(
  server: Harness,
  method: string,
  path: string,
  body: object | undefined,
  headers: Record<string, string>,
) {
  // The user agent is written to the log, and its default depends on the version of Node.
  const allHeaders = { 'user-agent': 'test', ...headers }
  const reply = await server.call(method, `/api/v1/${path}`, body, allHeaders)
  if (reply.status >= 300) throw new Error(`${path} answered ${reply.status}: ${reply.text}`)
  return reply
}

/** Counts the messages between all nodes from now on, and the bytes of the entries that one follower receives. */
function watchTraffic(
  { network }: GatewayCluster,
  follower: GatewayNode,
): { messages: number; logBytes: number } {
  const traffic = { messages: 0, logBytes: 0 }
  network.onSendApplication = () => void traffic.messages++
  network.onSend = (_from, to, messages) => {
    for (const message of messages) {
      if (!isPeriodic(message)) traffic.messages++
      if (message.type !== 'append' || to !== follower.nodeId) continue
      for (const entry of message.entries) traffic.logBytes += entry.data.length
    }
  }
  return traffic
}

/** A heartbeat that confirms no read is sent by an idle cluster too. */
function isPeriodic(message: Message): boolean {
  const isHeartbeat = message.type === 'heartbeat' || message.type === 'heartbeat-response'
  return isHeartbeat && message.round === 0
}
