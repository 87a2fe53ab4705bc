// One client's packets to one server, and the fields of the replies.
import type { Socket } from 'node:dgram'
import { type Message, option, packet, readReply, textOf } from '../messages.js'
import type { Visitor } from './site.js'

/** `address`, `siaddr`, `sname`, `file`, and `option-N` in hex. What is empty is absent, so silence has no fields. */
export type Fields = { readonly [field: string]: string }

export const steps = ['short offer', 'offer', 'ack'] as const
export type Visit = { readonly [step in (typeof steps)[number]]: Fields }

/** The way to a server. */
export type Line = {
  /** Resolves when the server has dealt with the message, be it in silence. */
  ask(visitor: Visitor, message: Message): Promise<Fields>
}

const FEW = [1, 3, 6, 15]
/** These steer the exchange, and no client asks for them. */
const PROTOCOL = [50, 52, 53, 55, 57, 61, 81, 82]
const ALL = Array.from({ length: 254 }, (_, n) => n + 1).filter(code => !PROTOCOL.includes(code))
const LARGE_REPLIES = option(57, [5, 220])
const NO_VISIT: Visit = { 'short offer': {}, offer: {}, ack: {} }
const at = { xid: 4, flags: 10, mac: 28 }

/** Asks for few options, then for all, and takes the address. One who tries a pool asks for all at once. */
export async function visit(line: Line, visitor: Visitor, wish?: string): Promise<Visit> {
  const discover = { type: 'discover', ...(wish && { requested: wish }) } as const
  const raw = [...option(55, ALL), ...LARGE_REPLIES]
  const first = await line.ask(visitor, { ...discover, raw: visitor.pool ? raw : option(55, FEW) })
  if (first.address === undefined) return NO_VISIT
  const offer = visitor.pool
    ? first
    : await line.ask(visitor, { type: 'discover', requested: first.address, raw })
  const [requested, server] = [offer.address ?? first.address, serverOf(first)]
  const ack = await line.ask(visitor, { type: 'request', requested, server, raw })
  return { 'short offer': visitor.pool ? {} : first, offer, ack }
}

/** Requests another address than was offered on the earlier visit. Only the ACK tells whether it may have that. */
export async function insist(
  line: Line,
  visitor: Visitor,
  wish: string,
  { offer }: Visit,
): Promise<Visit> {
  const request = { type: 'request', requested: wish, server: serverOf(offer) } as const
  const { address } = await line.ask(visitor, request)
  return address ? visit(line, visitor, address) : NO_VISIT
}

export async function release(line: Line, visitor: Visitor, { ack }: Visit): Promise<void> {
  if (ack.address)
    await line.ask(visitor, { type: 'release', ciaddr: ack.address, server: serverOf(ack) })
}

const serverOf = (fields: Fields): string => textOf(Number.parseInt(fields['option-54'] ?? '', 16))

/** Pairs replies with their requests. */
export class Mailbox {
  readonly #waiting = new Map<number, (fields: Fields) => void>()
  #lastId = 0

  /** @param sockets the first one sends */
  constructor(private readonly sockets: readonly [Socket, ...Socket[]]) {
    for (const socket of sockets)
      socket.on('message', bytes =>
        this.#waiting.get(bytes.readUInt32BE(at.xid))?.(fieldsOf(bytes)),
      )
  }

  /** Never resolves if the server is silent. */
  send(to: string, visitor: Visitor, message: Message): Promise<Fields> {
    const bytes = packetOf(visitor, message)
    const id = ++this.#lastId
    bytes.writeUInt32BE(id, at.xid)
    this.sockets[0].send(bytes, 67, to)
    return new Promise(resolve => this.#waiting.set(id, resolve))
  }

  close(): void {
    for (const socket of this.sockets) socket.close()
  }
}

export function packetOf({ mac, options = {} }: Visitor, message: Message): Buffer {
  const own = Object.entries(options).flatMap(([code, value]) => option(Number(code), value))
  const bytes = packet({ ...message, raw: [...(message.raw ?? []), ...own] })
  bytes.writeUInt16BE(0x8000, at.flags)
  bytes.write(mac.replaceAll(':', ''), at.mac, 'hex')
  return bytes
}

export function fieldsOf(bytes: Buffer): Fields {
  const { yiaddr = '', siaddr = '', sname, file, hex } = readReply(bytes)
  const head = Object.entries({ address: yiaddr, siaddr, sname, file })
  return Object.fromEntries([
    ...head.filter(([, value]) => value !== '' && value !== '0.0.0.0'),
    ...Object.entries(hex).map(([code, value]) => [`option-${code}`, value]),
  ])
}
