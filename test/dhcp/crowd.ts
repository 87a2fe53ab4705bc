// Many simulated clients behind a relay on the lab's router.
import type { Socket } from 'node:dgram'
import type { Lab, LabNode } from './lab.js'
import { type Message, packet, readReply, textOf } from './messages.js'

export type Grant = { readonly ip: string; readonly waitMs: number }
type Reply = { readonly type: number; readonly ip: string; readonly server: string }

const RELAY = '10.64.0.1'
const [OFFER, ACK, NAK] = [2, 5, 6]
const [MESSAGE_TYPE, SERVER_ID] = [53, 54]
const AT = { xid: 4, chaddr: 28 }
const RETRY_MS = 1000
const TRIES_MAX = 120

export class Crowd {
  /** Every ACK that arrived, also those that no client waited for any more. */
  readonly acknowledged: { readonly mac: string; readonly ip: string }[] = []
  nakCount = 0
  retryCount = 0
  readonly #socket: Socket
  readonly #nodes: readonly LabNode[]
  readonly #waiting = new Map<number, (reply: Reply) => void>()
  #xid = 0

  private constructor(socket: Socket, nodes: readonly LabNode[]) {
    this.#socket = socket
    this.#nodes = nodes
    socket.setRecvBufferSize(4 << 20)
    socket.on('message', bytes => this.#receive(bytes))
  }

  static async open(lab: Lab, nodes: readonly LabNode[]): Promise<Crowd> {
    return new Crowd(await lab.router.udpSocket(RELAY, 67), nodes)
  }

  close(): void {
    this.#socket.close()
  }

  /** Takes the first offer, and begins again after a NAK or a second of silence. A late ACK still counts. */
  async lease(client: number): Promise<Grant> {
    const startedMs = performance.now()
    const xid = ++this.#xid
    for (let tries = 0; tries < TRIES_MAX; tries++) {
      let answer = await this.#ask({ type: 'discover', client }, xid)
      if (answer?.type === OFFER) {
        const choice = { requested: answer.ip, server: answer.server }
        answer = await this.#ask({ type: 'request', client, ...choice }, xid)
      }
      if (answer?.type === ACK) return { ip: answer.ip, waitMs: performance.now() - startedMs }
    }
    throw new Error(`client ${client} got no lease`)
  }

  /** @returns whether that node has extended the lease */
  async renew(client: number, ip: string, node: LabNode): Promise<boolean> {
    const xid = ++this.#xid
    for (let tries = 0; tries < TRIES_MAX; tries++) {
      const answer = await this.#ask({ type: 'request', client, ciaddr: ip }, xid, [node])
      if (answer !== null) return answer.type === ACK && answer.ip === ip
    }
    return false
  }

  /** Sends a DISCOVER and a rebooting client's REQUEST to all nodes, and waits for no answer. */
  shout(client: number, ip: string): void {
    this.#send({ type: 'discover', client }, 0, this.#nodes)
    this.#send({ type: 'request', client, requested: ip }, 0, this.#nodes)
  }

  /** @returns the first reply, or null after a second */
  #ask(message: Message, xid: number, nodes = this.#nodes): Promise<Reply | null> {
    return new Promise(resolve => {
      const settle = (reply: Reply | null): void => {
        if (reply?.type === OFFER && message.type !== 'discover') return
        clearTimeout(timer)
        this.#waiting.delete(xid)
        if (reply === null) this.retryCount++
        resolve(reply)
      }
      const timer = setTimeout(settle, RETRY_MS, null)
      this.#waiting.set(xid, settle)
      this.#send(message, xid, nodes)
    })
  }

  #send(message: Message, xid: number, nodes: readonly LabNode[]): void {
    const bytes = packet({ ...message, giaddr: RELAY })
    bytes.writeUInt32BE(xid, AT.xid)
    for (const { address } of nodes) this.#socket.send(bytes, 67, address)
  }

  #receive(bytes: Buffer): void {
    const { yiaddr: ip = '', hex } = readReply(bytes)
    const type = Number(`0x${hex[MESSAGE_TYPE]}`)
    const mac = bytes.toString('hex', AT.chaddr, AT.chaddr + 6).replaceAll(/..(?!$)/g, '$&:')
    if (type === ACK) this.acknowledged.push({ mac, ip })
    if (type === NAK) this.nakCount++
    const settle = this.#waiting.get(bytes.readUInt32BE(AT.xid))
    settle?.({ type, ip, server: textOf(Number(`0x${hex[SERVER_ID]}`)) })
  }
}

/** Calls `task` with 0 to `count` - 1, for `width` of them at a time. */
export async function inParallel(
  { count, width }: { readonly count: number; readonly width: number },
  task: (position: number) => Promise<void>,
): Promise<void> {
  let next = 0
  const work = async (): Promise<void> => {
    while (next < count) await task(next++)
  }
  await Promise.all(Array.from({ length: width }, work))
}
