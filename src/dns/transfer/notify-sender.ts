// Sends NOTIFY from an address on which this node answers DNS, as a secondary heeds only its primaries.
import { randomInt } from 'node:crypto'
import { createSocket, type RemoteInfo, type Socket } from 'node:dgram'
import { isIP } from 'node:net'
import { networkInterfaces } from 'node:os'
import dnsPacket from 'dns-packet'
import { parseAddress, type Secondary, type Zone } from '../../ledger/index.js'
import {
  HEADER_BYTES,
  readTsig,
  signRequest,
  type TsigKey,
  tsigErrorOf,
} from '../messages/index.js'
import { soaOf, toAnswer } from '../wire.js'

/** `outcome` is what is known so far, in words for the log. `forget` ends the wait for an answer. */
export type Sent = { outcome: string; forget(): void }
export const ACKNOWLEDGED = 'acknowledged'

const NOTIFY = 4 << 11
const RESPONSE = 0x8000
const RESPONSE_AND_OPCODE = 0xf800
const RCODE = 15

export class NotifySender {
  readonly #hosts: () => readonly string[]
  /** By source address; opened when first needed. */
  readonly #sockets = new Map<string, Socket>()
  readonly #awaited = new Map<string, (answer: Buffer) => void>()
  /** Counts up, so that the messages under way have different ids. */
  #id = randomInt(1 << 16)

  constructor(hosts: () => readonly string[]) {
    this.#hosts = hosts
  }

  /** It may be used again. */
  close(): void {
    for (const socket of this.#sockets.values()) socket.close()
    this.#sockets.clear()
    this.#awaited.clear()
  }

  send(zone: Zone, { address, port }: Secondary, key: TsigKey | null): Sent {
    this.#id = (this.#id + 1) % (1 << 16)
    const awaitedKey = `${address} ${port} ${this.#id}`
    const sent = { outcome: 'no answer', forget: () => void this.#awaited.delete(awaitedKey) }
    const hosts = this.#hosts()
    const source = sourceFor(address, hosts.filter(isOnThisMachine)) ?? sourceFor(address, hosts)
    if (source === null) return { ...sent, outcome: 'no address in dns.listen can reach it' }
    const plain = dnsPacket.encode({
      id: this.#id,
      flags: NOTIFY | dnsPacket.AUTHORITATIVE_ANSWER,
      questions: [{ name: zone.name, type: 'SOA' }],
      answers: [toAnswer(soaOf(zone), zone.ttl)],
    })
    const request = key === null ? null : signRequest(plain, key, Date.now())
    this.#awaited.set(awaitedKey, answer => {
      const rcode = answer.readUInt16BE(2) & RCODE
      if (rcode !== 0) sent.outcome = `refused with code ${rcode}`
      else if (request === null || isSignedBy(answer, key, request.mac)) sent.outcome = ACKNOWLEDGED
      else sent.outcome = 'its answer was not signed with the key'
    })
    this.#socketAt(source).send(request?.message ?? plain, port, address, error => {
      if (error !== null) sent.outcome = error.message
    })
    return sent
  }

  #socketAt(source: string): Socket {
    const open = this.#sockets.get(source)
    if (open !== undefined) return open
    const socket = createSocket(isIP(source) === 6 ? 'udp6' : 'udp4')
    socket.on('message', (answer, from) => this.#receive(answer, from))
    // The next try opens another.
    socket.on('error', () => {
      if (this.#sockets.get(source) === socket && this.#sockets.delete(source)) socket.close()
    })
    this.#sockets.set(source, socket.bind(0, source))
    return socket
  }

  #receive(answer: Buffer, { address, port }: RemoteInfo): void {
    if (answer.length < HEADER_BYTES) return
    if ((answer.readUInt16BE(2) & RESPONSE_AND_OPCODE) !== (RESPONSE | NOTIFY)) return
    this.#awaited.get(`${address} ${port} ${answer.readUInt16BE()}`)?.(answer)
  }
}

/** A node can listen on a floating address that another machine has now, but cannot send from it. */
function isOnThisMachine(host: string): boolean {
  // Only the first of the loopback addresses is listed.
  if (host.startsWith('127.')) return true
  const { value } = parseAddress(host) ?? {}
  try {
    const listed = Object.values(networkInterfaces()).flatMap(list => list ?? [])
    return listed.some(({ address }) => parseAddress(address)?.value === value)
  } catch {
    // Some sandboxes do not let a process list the interfaces.
    return true
  }
}

function isSignedBy(answer: Buffer, key: TsigKey | null, requestMac: Buffer): boolean {
  const signed = readTsig(answer)
  if (signed === null || signed === 'damaged') return false
  return tsigErrorOf(signed, key, Date.now(), requestMac) === null
}

/** The host that shares the most leading bits with the address. Loopback reaches only loopback. */
export function sourceFor(address: string, hosts: readonly string[]): string | null {
  const isLoopback = (text: string) => text === '::1' || text.startsWith('127.')
  const numberOf = (text: string) => parseAddress(text)?.value ?? 0n
  const distanceOf = (host: string) => numberOf(host) ^ numberOf(address)
  const able = hosts
    .filter(host => isIP(host) === isIP(address) && (isLoopback(address) || !isLoopback(host)))
    .sort((a, b) => Number(distanceOf(a) - distanceOf(b)))
  return able[0] ?? null
}
