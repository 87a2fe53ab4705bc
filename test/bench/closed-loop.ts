// Measures throughput and latency with N clients, each sending its next request when the last one is answered.
import { RawClient } from './raw-client.js'
import { median } from './statistics.js'

/** One client's requests: a list that is sent over and over, or a function that makes the next. */
type Requests = readonly Buffer[] | (() => Buffer)

export type Work = {
  /** Base addresses; clients are spread over them. */
  readonly urls: readonly URL[]
  readonly clients: number
  readonly seconds: number
  readonly requests: (url: URL, client: number) => Requests
  readonly expectedStatus: number
  /** What each answer's body must contain, where the status does not tell success. */
  readonly expectedText?: string
}

export type Figures = {
  readonly perSecond: number
  readonly p50Ms: number
  readonly p99Ms: number
  readonly count: number
}

type Client = {
  readonly connection: RawClient
  readonly url: URL
  readonly requests: Requests
}

/** @throws if a response's status is not `expectedStatus` */
export async function measure(work: Work): Promise<Figures> {
  const clients = await Promise.all(Array.from({ length: work.clients }, (_, n) => open(work, n)))
  const latencies: number[] = []
  const start = performance.now()
  const end = start + work.seconds * 1000
  await Promise.all(clients.map(client => run(client, { work, end, latencies })))
  const seconds = (performance.now() - start) / 1000
  latencies.sort((a, b) => a - b)
  const quantile = (fraction: number): number =>
    latencies[Math.floor((latencies.length - 1) * fraction)] ?? 0
  return {
    perSecond: latencies.length / seconds,
    p50Ms: quantile(0.5),
    p99Ms: quantile(0.99),
    count: latencies.length,
  }
}

export function medians(all: readonly Figures[]): Figures {
  const medianOf = (name: keyof Figures) => median(all.map(one => one[name]))
  return {
    perSecond: medianOf('perSecond'),
    p50Ms: medianOf('p50Ms'),
    p99Ms: medianOf('p99Ms'),
    count: medianOf('count'),
  }
}

export function formatFigures({ perSecond, p50Ms, p99Ms }: Figures): string {
  return `${Math.round(perSecond)}/s p50 ${p50Ms.toFixed(2)} p99 ${p99Ms.toFixed(2)} ms`
}

async function open(work: Work, client: number): Promise<Client> {
  const url = work.urls[client % work.urls.length] as URL
  const connection = await RawClient.open(url)
  return { connection, url, requests: work.requests(url, client) }
}

type Run = { readonly work: Work; readonly end: number; readonly latencies: number[] }

function run({ connection, url, requests }: Client, { work, end, latencies }: Run): Promise<void> {
  return new Promise((resolve, reject) => {
    let sentCount = 0
    let sentAtMs = performance.now()
    const send = () =>
      connection.send(
        typeof requests === 'function'
          ? requests()
          : (requests[sentCount++ % requests.length] as Buffer),
      )
    connection.onAnswer = answer => {
      const now = performance.now()
      if (answer instanceof Error) {
        reject(new Error(`${url.origin}: ${answer.message}`, { cause: answer }))
        return
      }
      const { status, body } = answer
      const lacksText = work.expectedText !== undefined && !body.includes(work.expectedText)
      if (status !== work.expectedStatus || lacksText) {
        const text = body.toString('utf8', 0, 300)
        reject(new Error(`${url.origin} answered ${status}: ${text}`))
        return
      }
      latencies.push(now - sentAtMs)
      sentAtMs = now
      if (now < end) send()
      else {
        connection.close()
        resolve()
      }
    }
    send()
  })
}
