// Carries DHCP messages between clients and the nodes' responders. It loses, delays and repeats them.
import { Responder } from '../../../src/dhcp/responder.js'
import { codes, type Request } from '../../../src/dhcp/transport/message-codec.js'
import { STALL_MS } from '../../../src/dhcp/transport/stall-watch.js'
import { GatewayError } from '../../../src/gateway/index.js'
import { type Command, formatIpv4, parseIpv4 } from '../../../src/ledger/index.js'
import type { GatewayCluster, GatewayNode } from '../../support/gateway-cluster.js'

/** `wanted` is option 50, `own` is `ciaddr`, and `server` is the id of the node in option 54. */
export type Message = Pick<Request, 'type' | 'mac'> & {
  readonly wanted?: string
  readonly own?: string
  readonly server?: number
}
export type Answer = {
  readonly type: 'offer' | 'ack' | 'nak'
  readonly ip: string
  readonly server: number
  readonly leaseMs: number
}
type Delivery = { readonly isBroadcast: boolean; readonly arrivedMs: number }
type Dependencies = { readonly random: () => number; readonly onError: (error: Error) => void }

/** How long a client waits for an answer. */
export const ANSWER_MS = 4000
const READ_MS = 2000
const DELAY_MAX_MS = 500
const [LOST_RATE, DOUBLED_RATE] = [0.08, 0.05]
/** A RELEASE or DECLINE seldom meets a freeze by chance, so some wait in their node as if they had. */
const STUCK = { rate: 0.5, msMax: 300_000 }
const [YIADDR_AT, OPTIONS_AT] = [16, 240]
const addressOf = (nodeId: number) => parseIpv4(`10.0.0.${nodeId}`)

export class Wire {
  /** By process, since a node that starts again has forgotten its offers. */
  readonly #responders = new WeakMap<object, Responder>()

  constructor(
    private readonly cluster: GatewayCluster,
    private readonly dependencies: Dependencies,
  ) {}

  sleep(forMs: number): Promise<void> {
    return new Promise(resolve => this.cluster.clock.at(forMs, resolve))
  }

  /** @param to the id of a node; null for a broadcast @returns the first answer, if one comes in time */
  ask(message: Message, to: number | null = null): Promise<Answer | null> {
    const { clock, nodes } = this.cluster
    const { random, onError } = this.dependencies
    const carry = (deliver: () => void) => {
      for (const rate of [1 - LOST_RATE, DOUBLED_RATE])
        if (random() < rate) clock.at(random() * DELAY_MAX_MS, deliver)
    }
    return new Promise(resolve => {
      clock.at(ANSWER_MS, () => resolve(null))
      const serve = (node: GatewayNode, arrivedMs: number) => {
        const reply = (answer: Answer | null) => answer && carry(() => resolve(answer))
        this.#serve(node, message, { isBroadcast: to === null, arrivedMs })
          .then(reply)
          .catch(onError)
      }
      for (const node of nodes.filter(({ nodeId }) => to === null || nodeId === to))
        carry(() => {
          // A frozen node gets its packets late.
          const arrivedMs = clock.nowMs
          const isEnding = message.type === 'release' || message.type === 'decline'
          const waitMs = isEnding && random() < STUCK.rate ? random() * STUCK.msMax : 0
          if (node.alive) node.process.scheduleIo(waitMs, () => serve(node, arrivedMs))
        })
    })
  }

  async #serve(
    node: GatewayNode,
    message: Message,
    { isBroadcast, arrivedMs }: Delivery,
  ): Promise<Answer | null> {
    const { process, nodeId } = node
    try {
      await node.read({ timeoutMs: READ_MS })
    } catch (error) {
      if (error instanceof GatewayError) return null
      throw error
    }
    if (!node.alive) return null
    const responder = this.#responders.get(process) ?? responderOf(node)
    this.#responders.set(process, responder)
    const request = requestOf(message)
    const mayHaveWaited = this.cluster.clock.nowMs - arrivedMs > STALL_MS
    const port = { local: addressOf(nodeId), name: 'eth0', mask: parseIpv4('255.255.0.0') }
    const arrival = { ...port, source: request.ciaddr, isBroadcast, mayHaveWaited }
    const answer = await responder.handle(request, arrival)
    if (answer === null) return null
    const { type, bytes } = answer
    const ip = formatIpv4(bytes.readUInt32BE(YIADDR_AT))
    return { type, ip, server: nodeId, leaseMs: type === 'nak' ? 0 : leaseMsIn(bytes) }
  }
}

function responderOf(node: GatewayNode): Responder {
  const submitUnchecked = (command: Command) => node.submit(command, { timeoutMs: ANSWER_MS })
  return new Responder({
    access: { view: node.store, submitUnchecked },
    now: () => node.driver.entryTimeMs(),
    drop: () => {},
    log: node.record.log,
  })
}

function requestOf({ type, mac, wanted, own, server }: Message): Request {
  return {
    ...{ type, mac, clientId: null, packetId: 0, giaddr: 0, link: 0 },
    ...{ bytes: Buffer.alloc(OPTIONS_AT), options: new Map() },
    ciaddr: own === undefined ? 0 : parseIpv4(own),
    requested: wanted === undefined ? 0 : parseIpv4(wanted),
    serverId: server === undefined ? 0 : addressOf(server),
  }
}

function leaseMsIn(reply: Buffer): number {
  let at = OPTIONS_AT
  while (reply[at] !== codes.leaseTime) at += 2 + reply.readUInt8(at + 1)
  return reply.readUInt32BE(at + 2) * 1000
}
