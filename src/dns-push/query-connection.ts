// One TCP connection to a DNS server, which carries one query at a time.
import { connect, type Socket } from 'node:net'
import { type DecodedPacket, decode, encode, type RecordType } from 'dns-packet'
import { readTsig, signRequest, tsigErrorNameOf } from '../dns/messages/index.js'
import { type Deferred, deferred } from '../lib/index.js'
import type { QueryKey } from './key-file.js'

const TIMEOUT_MS = 5000
const LENGTH_BYTES = 2

export type Response = DecodedPacket & {
  readonly rcode: string
  /** Why the server rejected the query's signature. */
  readonly tsigError: string | null
}

export class QueryConnection {
  readonly #socket: Socket
  readonly #key: QueryKey | null
  #received: Buffer = Buffer.alloc(0)
  #waiting: Deferred<Buffer> | null = null
  #lastId = 0

  /** @param key null for unsigned queries */
  constructor(host: string, port: number, key: QueryKey | null) {
    this.#key = key
    this.#socket = connect({ host, port, noDelay: true })
    this.#socket.on('data', (bytes: Buffer) => this.#receive(bytes))
    this.#socket.on('error', (error: NodeJS.ErrnoException) =>
      this.#waiting?.reject(new Error(error.code ?? error.message)),
    )
    this.#socket.on('close', () => this.#waiting?.reject(new Error('the connection was closed')))
  }

  get address(): string | undefined {
    return this.#socket.remoteAddress
  }

  get isOpen(): boolean {
    return this.#socket.writable
  }

  /** Asks without recursion. @throws Error, after which the connection is closed */
  async query(name: string, type: RecordType): Promise<Response> {
    const waiting = deferred<Buffer>()
    const timer = setTimeout(
      () => waiting.reject(new Error(`no answer within ${TIMEOUT_MS / 1000} seconds`)),
      TIMEOUT_MS,
    )
    this.#waiting = waiting
    this.#lastId = (this.#lastId + 1) % 65_536
    try {
      const id = this.#lastId
      this.#write(encode({ type: 'query', id, flags: 0, questions: [{ name, type }] }))
      const message = await waiting.promise
      const response = decode(message) as Response
      if (response.id !== id || !response.flag_qr || response.flag_tc)
        throw new Error('the answer is incomplete, or belongs to another query')
      const tsig = response.rcode === 'NOTAUTH' ? readTsig(message) : null
      const isSigned = tsig !== null && tsig !== 'damaged'
      return { ...response, tsigError: isSigned ? tsigErrorNameOf(tsig) : null }
    } catch (error) {
      this.close()
      throw error
    } finally {
      clearTimeout(timer)
      this.#waiting = null
    }
  }

  close(): void {
    this.#socket.destroy()
  }

  #write(query: Buffer): void {
    const key = this.#key
    const message = key ? signRequest(query, key, Date.now(), key.algorithm).message : query
    const length = Buffer.alloc(LENGTH_BYTES)
    length.writeUInt16BE(message.length)
    this.#socket.write(Buffer.concat([length, message]))
  }

  #receive(bytes: Buffer): void {
    if (this.#waiting === null) {
      this.close()
      return
    }
    const received = Buffer.concat([this.#received, bytes])
    const end = received.length < LENGTH_BYTES ? Infinity : LENGTH_BYTES + received.readUInt16BE()
    this.#received = received.length < end ? received : Buffer.alloc(0)
    if (received.length >= end) this.#waiting.resolve(received.subarray(LENGTH_BYTES, end))
  }
}
