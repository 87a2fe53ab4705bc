// Test clients that behave like simple programs: each talks to one node, moves to the next only if a connection is
// refused or breaks, and never retries after an error status.
import { randomUUID } from 'node:crypto'
import http from 'node:http'
import https from 'node:https'
import { setTimeout as sleep } from 'node:timers/promises'

/** Pause after the connections to all nodes have failed, before trying them again. */
const ALL_BROKEN_PAUSE_MS = 10

/** A request that a client sends over and over. */
export type RepeatedRequest = {
  readonly method: 'GET' | 'POST'
  readonly path: string
  readonly body?: object
  /** Pause between two requests. */
  readonly everyMs: number
}

/** What the clients observed during one period. */
export type ClientStats = {
  readonly answers: number
  /** Responses with an error status, and the node that sent each. */
  readonly refusals: readonly string[]
  /** The number of failed connections, by error code and how far the request had come. */
  readonly connectionFailures: { readonly [code: string]: number }
  /** For each kind of request, the longest wait for a response in ms, including retries on other nodes. */
  readonly longestWaitsMs: { readonly [request: string]: number }
}

export class DirectClients {
  readonly #urls: readonly string[]
  readonly #headers: { readonly [name: string]: string }
  readonly #running: Promise<void>[] = []
  #isStopped = false
  #answers = 0
  #refusals: string[] = []
  #broken: { [code: string]: number } = {}
  #pauses: { [request: string]: number } = {}

  /** Starts two clients per request: one uses keep-alive, the other opens a new connection each time. */
  constructor(urls: readonly string[], token: string, requests: readonly RepeatedRequest[]) {
    this.#urls = urls
    this.#headers = {
      authorization: `Bearer ${token}`,
      'content-type': 'application/json',
      // Generous, as the machine may be busy with other tests.
      'request-timeout': '120',
    }
    for (const [index, request] of requests.entries())
      for (const keepAlive of [true, false])
        this.#running.push(this.#run(request, keepAlive, index))
  }

  /** Returns the statistics since the last call, and resets them. */
  takeStats(): ClientStats {
    const stats = {
      answers: this.#answers,
      refusals: this.#refusals,
      connectionFailures: this.#broken,
      longestWaitsMs: this.#pauses,
    }
    this.#answers = 0
    this.#refusals = []
    this.#broken = {}
    this.#pauses = {}
    return stats
  }

  async stop(): Promise<void> {
    this.#isStopped = true
    await Promise.all(this.#running)
  }

  async #run(request: RepeatedRequest, keepAlive: boolean, firstNode: number): Promise<void> {
    const { Agent } = protocolOf(this.#urls[0])
    const agent = new Agent({ keepAlive })
    let node = firstNode
    while (!this.#isStopped) {
      const key = randomUUID()
      const startMs = performance.now()
      for (let tries = 1; ; tries++) {
        const url = this.#urls[node % this.#urls.length] as string
        const answer = await this.#send(url, request, { agent, key })
        if (typeof answer !== 'string') {
          this.#record(request, url, answer, startMs)
          break
        }
        this.#broken[answer] = (this.#broken[answer] ?? 0) + 1
        node++
        if (tries % this.#urls.length === 0) await sleep(ALL_BROKEN_PAUSE_MS)
      }
      await sleep(request.everyMs)
    }
    agent.destroy()
  }

  #record(
    { method, path }: RepeatedRequest,
    url: string,
    { status, text }: Answer,
    startMs: number,
  ): void {
    this.#answers++
    const request = `${method} ${path}`
    if (status >= 400) this.#refusals.push(`${request} at ${url}: ${status} ${text.slice(0, 200)}`)
    const tookMs = Math.round(performance.now() - startMs)
    this.#pauses[request] = Math.max(tookMs, this.#pauses[request] ?? 0)
  }

  /** @returns the response, or how the connection failed */
  #send(
    url: string,
    { method, path, body }: RepeatedRequest,
    { agent, key }: { readonly agent: http.Agent; readonly key: string },
  ): Promise<Answer | string> {
    const headers = { ...this.#headers, ...(method === 'GET' ? {} : { 'idempotency-key': key }) }
    return new Promise(resolve => {
      let stage = 'while connecting'
      const fail = ({ code, message }: NodeJS.ErrnoException) =>
        resolve(`${code ?? message} ${stage}`)
      const outgoing = protocolOf(url).request(
        `${url}${path}`,
        { method, headers, agent },
        response => {
          stage = `within the response to ${method} ${path}`
          let text = ''
          response.setEncoding('utf8')
          response.on('data', piece => {
            text += piece
          })
          response.on('end', () => resolve({ status: response.statusCode ?? 0, text }))
          response.on('error', fail)
        },
      )
      outgoing.once('socket', socket => {
        // Counted separately: a client may send on a reused connection before it sees the close, and should then retry
        // (RFC 9112, 9.3.1).
        if (outgoing.reusedSocket) stage = 'on a kept connection'
        else {
          socket.once('connect', () => {
            stage = 'after connecting'
          })
          socket.once('secureConnect', () => {
            stage = 'after the TLS handshake'
          })
        }
      })
      outgoing.on('error', fail)
      outgoing.end(body === undefined ? undefined : JSON.stringify(body))
    })
  }
}

type Answer = { readonly status: number; readonly text: string }

function protocolOf(url = ''): typeof http | typeof https {
  return url.startsWith('https:') ? https : http
}
