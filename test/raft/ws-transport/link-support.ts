// Test helpers for real WebSocket transports on loopback, with a peer policy and a logger that record their calls.
import type { Test } from 'tap'
import type { Message, NodeId } from '../../../src/raft/core/index.js'
import type { Log } from '../../../src/raft/index.js'
import { systemClock } from '../../../src/raft/system-clock.js'
import type { DialFailure } from '../../../src/raft/ws-transport/dial-failure.js'
import type { NodeIdentity } from '../../../src/raft/ws-transport/identity.js'
import type { LinkLimits } from '../../../src/raft/ws-transport/limits.js'
import type { PeerTls } from '../../../src/raft/ws-transport/link-context.js'
import type { PeerPolicy, PeerRefusal } from '../../../src/raft/ws-transport/peer-policy.js'
import { WsTransport } from '../../../src/raft/ws-transport/ws-transport.js'
import { freePorts } from '../../support/processes.js'
import { seededRandom } from '../../support/seeded-random.js'

export const HOST = '127.0.0.1'
export const SECRET = Buffer.from('the secret of this cluster')

export function identityOf(nodeId: NodeId, changes: Partial<NodeIdentity> = {}): NodeIdentity {
  return {
    clusterId: 100,
    clusterUuid: null,
    nodeId,
    dataUuid: `data-of-node-${nodeId}`,
    raftAddress: `${HOST}:1`,
    apiAddress: `${HOST}:2`,
    logEmpty: true,
    // The software version.
    program: '1.0.0',
    commandVersion: 2,
    // The nodes in this node's configuration.
    listed: [],
    // The cluster's initial members; null before bootstrap.
    beginning: null,
    ...changes,
  }
}

export type LogLine = { readonly level: string; readonly fields: object; readonly message: string }

/** A logger that collects its lines, except those at debug level. */
export function recordingLogger(): { readonly log: Log; readonly lines: LogLine[] } {
  const lines: LogLine[] = []
  const keep = (level: string) => (fields: object, message: string) =>
    void lines.push({ level, fields, message })
  const log = { debug: () => {}, info: keep('info'), warn: keep('warn'), error: keep('error') }
  return { log, lines }
}

export type NodeSetup = {
  readonly nodeId: NodeId
  readonly port?: number
  readonly clock?: typeof systemClock
  readonly secret?: Uint8Array
  readonly tls?: PeerTls
  readonly limits?: Partial<LinkLimits>
  readonly identity?: Partial<NodeIdentity>
  /** Returns the reason to refuse a peer, or null to accept it. */
  readonly judge?: (peer: NodeIdentity) => PeerRefusal | null
}

export type TestNode = {
  readonly nodeId: NodeId
  readonly transport: WsTransport
  /** What `policy.self()` answers; a test may change it. */
  identity: NodeIdentity
  readonly accepted: NodeIdentity[]
  readonly refused: {
    readonly peer: NodeIdentity
    readonly refusal: PeerRefusal
    readonly by: string
  }[]
  /** The peers whose link broke. */
  readonly lostPeers: NodeId[]
  readonly lines: LogLine[]
  readonly messages: { readonly from: NodeId; readonly message: Message }[]
  readonly frames: { readonly from: NodeId; readonly frame: Uint8Array }[]
  /** Every onPeer event, as `2 connected`. */
  readonly events: string[]
  readonly port: () => number
  /** Sets these nodes as this node's peers, so that it dials them. */
  readonly dialPeers: (...others: readonly TestNode[]) => void
}

/** Creates a node without starting its transport. */
export function makeNode(setup: NodeSetup): TestNode {
  const { log, lines } = recordingLogger()
  const accepted: NodeIdentity[] = []
  const refused: TestNode['refused'] = []
  const lost: NodeId[] = []
  const policy: PeerPolicy = {
    self: () => node.identity,
    checkPeer: setup.judge ?? (() => null),
    onAccepted: peer => void accepted.push(peer),
    onRefused: (peer, refusal, by) => void refused.push({ peer, refusal, by }),
    onLinkLost: nodeId => void lost.push(nodeId),
  }
  const transport = new WsTransport(
    {
      nodeId: setup.nodeId,
      listen: [{ host: HOST, port: setup.port ?? 0 }],
      secret: setup.secret ?? SECRET,
      ...(setup.tls ? { tls: setup.tls } : {}),
      ...(setup.limits ? { limits: setup.limits } : {}),
    },
    { policy, clock: setup.clock ?? systemClock, random: seededRandom(setup.nodeId), log },
  )
  const node: TestNode = {
    nodeId: setup.nodeId,
    transport,
    identity: identityOf(setup.nodeId, setup.identity),
    accepted,
    refused,
    lostPeers: lost,
    lines,
    messages: [],
    frames: [],
    events: [],
    port: () => transport.addresses[0]?.port ?? 0,
    dialPeers: (...others) =>
      transport.setPeers(
        others.map(other => ({ nodeId: other.nodeId, raftAddress: `${HOST}:${other.port()}` })),
      ),
  }
  transport.handlers = {
    onMessages: (from, messages) => {
      for (const message of messages) node.messages.push({ from, message })
    },
    onApplication: (from, frame) => void node.frames.push({ from, frame }),
    onPeer: (nodeId, state) => void node.events.push(`${nodeId} ${state}`),
  }
  return node
}

/** Creates and starts a node, and closes it when the test ends. */
export async function startNode(t: Test, setup: NodeSetup): Promise<TestNode> {
  const node = makeNode(setup)
  t.teardown(() => node.transport.close())
  await node.transport.start()
  return node
}

export async function startPair(
  t: Test,
  both: Partial<NodeSetup> = {},
): Promise<readonly [TestNode, TestNode]> {
  const one = await startNode(t, { ...both, nodeId: 1 })
  const two = await startNode(t, { ...both, nodeId: 2 })
  one.dialPeers(two)
  two.dialPeers(one)
  await until(() => isConnected(one, 2) && isConnected(two, 1))
  return [one, two]
}

export function isConnected(node: TestNode, peer: NodeId): boolean {
  return node.events.findLast(event => event.startsWith(`${peer} `)) === `${peer} connected`
}

/** Dials node 2 at the port, and waits until that has failed. */
export async function dialFailureAt(
  { transport }: TestNode,
  port: number,
): Promise<DialFailure | undefined> {
  transport.setPeers([{ nodeId: 2, raftAddress: `${HOST}:${port}` }])
  await until(() => transport.linkHealth[0]?.failure !== undefined)
  return transport.linkHealth[0]?.failure
}

export function heartbeat(from: NodeId, to: NodeId, commit: number): Message {
  return { type: 'heartbeat', from, to, term: 1, commit, round: 0, compactable: 0 }
}

/** The commit index of each heartbeat received; -1 for any other message. */
export function commits(node: TestNode): number[] {
  return node.messages.map(({ message }) => (message.type === 'heartbeat' ? message.commit : -1))
}

/** @throws when the condition does not hold within a generous limit */
export async function until(condition: () => boolean, limitMs = 20_000): Promise<void> {
  const endMs = performance.now() + limitMs
  while (!condition()) {
    if (performance.now() > endMs) throw new Error(`not within ${limitMs} ms: ${condition}`)
    await new Promise(resolve => setTimeout(resolve, 2))
  }
}

/** A port that was free a moment ago. */
export async function freePort(): Promise<number> {
  const [port = 0] = await freePorts(1)
  return port
}
