// Three sites, each a network namespace, whose links delay, limit and drop IP packets. Unlike a TCP proxy, this leaves
// congestion control and retransmission to work as they do on a real WAN.
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import type { Readable } from 'node:stream'
import { Host, type Running } from '../../dhcp/host.js'
import { projectRoot, type Site } from '../../support/processes.js'

export const NODE_IDS: readonly number[] = [1, 2, 3]
const BRANCH_SITE = 4

export type Link = {
  readonly roundTripMs?: number
  readonly bitsPerSecond?: number
  /** All packets are dropped, without any notice to the sender. */
  readonly isCut?: boolean
}

/** `near` joins nodes 1 and 2, and `far` joins node 3 to each of them. */
export type Layout = { readonly near: Link; readonly far: Link }

/** Call one method at a time, because the relay reads one request at a time. */
export class Wan {
  readonly sites: Site[] = []
  readonly #hosts: Host[]
  readonly #relay: Running
  readonly #replies: AsyncIterator<string>

  private constructor(hub: Host) {
    this.#hosts = [hub]
    this.#relay = hub.start(['python3', join(projectRoot(), 'test/bench/distance/relay.py')])
    this.#replies = createInterface(this.#relay.child.stdout as Readable)[Symbol.asyncIterator]()
  }

  static async open({ near, far }: Layout): Promise<Wan> {
    const hub = await Host.open()
    const wan = new Wan(hub)
    await wan.#nextReply()
    for (const nodeId of NODE_IDS) wan.sites.push(await wan.#openSite(nodeId))
    await wan.#configure(1, 2, near)
    await wan.#configure(2, 1, near)
    await wan.setLinksOf(3, far)
    return wan
  }

  /** Adds a fourth site, which has this link to each of the others. */
  async openBranch(link: Link): Promise<Site> {
    await this.setLinksOf(BRANCH_SITE, link)
    return this.#openSite(BRANCH_SITE)
  }

  async setLinksOf(nodeId: number, link: Link): Promise<void> {
    for (const other of NODE_IDS.filter(id => id !== nodeId)) {
      await this.#configure(nodeId, other, link)
      await this.#configure(other, nodeId, link)
    }
  }

  /** The bytes that have been carried to this node, including IP and TCP headers. */
  async bytesTo(nodeId: number): Promise<number> {
    let bytes = 0
    for (const from of NODE_IDS) bytes += await this.#configure(from, nodeId, {})
    return bytes
  }

  async close(): Promise<void> {
    for (const host of this.#hosts) await host.close()
  }

  async #openSite(siteId: number): Promise<Site> {
    const hub = this.#hosts[0] as Host
    const host = await Host.open()
    const address = `192.0.2.${siteId}`
    await hub.ip(`link set wan${siteId} netns ${host.pid}`)
    await host.ip(`addr add ${address}/24 dev wan${siteId}`, `link set wan${siteId} up`)
    this.#hosts.push(host)
    return { address, wrapper: host.wrapper, forward: port => host.forward(port) }
  }

  async #configure(from: number, to: number, link: Link): Promise<number> {
    this.#relay.child.stdin?.write(`${JSON.stringify([from, to, link])}\n`)
    return Number(await this.#nextReply())
  }

  async #nextReply(): Promise<string> {
    const reply = await this.#replies.next()
    if (reply.done) throw new Error(`the packet relay has ended: ${this.#relay.output()}`)
    return reply.value
  }
}
