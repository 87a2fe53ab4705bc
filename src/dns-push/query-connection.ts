// One TCP connection to a DNS server, which carries one query at a time.
import { connect, type Socket } from 'node:net'
import { type DecodedPacket, decode, type RecordType, streamEncode } from 'dns-packet'
import { type Deferred, deferred } from '../lib/index.js'

const TIMEOUT_MS = 5000
const LENGTH_BYTES = 2

export type Response = DecodedPacket & { readonly rcode: string }

export class QueryConnection {
  readonly #socket: Socket
  #received: Buffer = Buffer.alloc(0)
  #waiting: Deferred<Buffer> | null = null
  #lastId = 0

  constructor(host: string, port: number) {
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
      this.#socket.write(streamEncode({ type: 'query', id, flags: 0, questions: [{ name, type }] }))
      const response = decode(await waiting.promise) as Response
      if (response.id !== id || !response.flag_qr || response.flag_tc)
        throw new Error('the answer is incomplete, or belongs to another query')
      return response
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
