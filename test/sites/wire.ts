// The clients' packets and questions in a lab. Its router stands for all of them, and for their relay.
import { setTimeout as sleep } from 'node:timers/promises'
import type { Host } from '../dhcp/host.js'
import type { Message } from '../dhcp/messages.js'
import type { Visitor } from '../dhcp/sites/site.js'
import { type Fields, Mailbox } from '../dhcp/sites/visit.js'
import type { Question } from '../dns/sites/questions.js'
import { askAll } from '../dns/sites/replies.js'
import { RELAY } from './site.js'

const BROADCAST = '255.255.255.255'
const ROUTER = '10.1.0.1'
const RESEND_MS = 2000
const TRIES_MAX = 15

export class Wire {
  private constructor(
    private readonly router: Host,
    private readonly address: string,
    private readonly mailbox: Mailbox,
  ) {}

  /** @param address of the servers */
  static async open(router: Host, address: string): Promise<Wire> {
    const [clients, relay] = await Promise.all([
      router.udpSocket('0.0.0.0', 68),
      router.udpSocket(RELAY, 67),
    ])
    clients.setBroadcast(true)
    return new Wire(router, address, new Mailbox([clients, relay]))
  }

  async ask(client: Visitor, message: Message, isUnicast: boolean): Promise<Fields> {
    const send = await this.#sender(client, message, isUnicast)
    const replies: Promise<Fields>[] = []
    while (replies.length < TRIES_MAX) {
      replies.push(send())
      const reply = await Promise.race([...replies, sleep(RESEND_MS, null, { ref: false })])
      if (reply !== null) return reply
    }
    return {}
  }

  async sendRelease(client: Visitor, ciaddr: string): Promise<void> {
    const send = await this.#sender(client, { type: 'release', ciaddr, server: this.address }, true)
    void send()
  }

  async resolve(questions: readonly Question[]): Promise<string[]> {
    const server = { host: this.address, port: 53, wrapper: this.router.wrapper }
    return (await askAll(server, questions)).map(({ status, answer }) =>
      [status.replace(' aa', ''), ...answer.map(({ data }) => data).sort()].join(' '),
    )
  }

  close(): void {
    this.mailbox.close()
  }

  /** Gives the router the address that the message must come from. */
  async #sender(client: Visitor, message: Message, isUnicast: boolean) {
    const giaddr = isUnicast ? undefined : client.relay
    const source = giaddr ?? message.ciaddr ?? ROUTER
    const to = isUnicast || giaddr ? this.address : BROADCAST
    await this.router.ip(
      `addr replace ${source}/32 dev lo`,
      `route replace ${to}/32 dev e0 src ${source}`,
    )
    return () => this.mailbox.send(to, client, { ...message, ...(giaddr && { giaddr }) })
  }
}
