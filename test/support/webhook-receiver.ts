// A real HTTP server on loopback that receives webhooks. It verifies their signatures, fails as often as a test wants,
// and can be stopped and restarted on the same port.
import { createHmac, timingSafeEqual } from 'node:crypto'
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http'
import { freePorts } from './processes.js'

export type ReceivedEvent = {
  /** The path it was sent to. */
  readonly path: string
  readonly deliveryId: string
  readonly attempt: number
  readonly event: string
  readonly body: string
  readonly authorization: string | undefined
  readonly signatureIsGood: boolean
  readonly status: number
}

export class WebhookReceiver {
  readonly received: ReceivedEvent[] = []
  /** Signing secrets by path. An event sent to a path without a secret counts as badly signed. */
  readonly secrets = new Map<string, string>()
  /** The HTTP status for the nth request, counted from 0. */
  statusOf: (nth: number) => number = () => 200
  #server: Server | null = null
  #port = 0

  get url(): string {
    return `http://127.0.0.1:${this.#port}`
  }

  /** Starts listening; on the same port as before when reopened. */
  async open(): Promise<this> {
    // The system could give a port of its own choice to another program while this is closed.
    this.#port ||= (await freePorts(1))[0] ?? 0
    const server = createServer((request, response) => this.#receive(request, response))
    await new Promise<void>((ready, failed) => {
      server.once('error', failed)
      server.listen(this.#port, '127.0.0.1', ready)
    })
    this.#server = server
    return this
  }

  /** Aborts requests in progress. */
  async close(): Promise<void> {
    const server = this.#server
    if (server === null) return
    this.#server = null
    await new Promise<void>(closed => {
      server.close(() => closed())
      server.closeAllConnections()
    })
  }

  #receive(request: IncomingMessage, response: ServerResponse): void {
    const chunks: Buffer[] = []
    request.on('data', (chunk: Buffer) => chunks.push(chunk))
    // A killed leader breaks its connections. A partly received event is discarded.
    request.on('error', () => {})
    request.on('end', () => {
      const status = this.statusOf(this.received.length)
      this.received.push(this.#read(request, Buffer.concat(chunks), status))
      response.writeHead(status).end()
    })
  }

  #read({ url: path = '', headers }: IncomingMessage, body: Buffer, status: number): ReceivedEvent {
    return {
      path,
      deliveryId: String(headers['x-ipam-delivery']),
      attempt: Number(headers['x-ipam-attempt']),
      event: String(headers['x-ipam-event']),
      body: body.toString(),
      authorization: headers.authorization,
      signatureIsGood: hasValidSignature(
        body,
        String(headers['x-ipam-signature']),
        this.secrets.get(path),
      ),
      status,
    }
  }
}

function hasValidSignature(body: Buffer, signature: string, secret: string | undefined): boolean {
  if (secret === undefined) return false
  const expected = Buffer.from(`sha256=${createHmac('sha256', secret).update(body).digest('hex')}`)
  const actual = Buffer.from(signature)
  return expected.length === actual.length && timingSafeEqual(expected, actual)
}
