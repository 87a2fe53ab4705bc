// The time by which leases and tokens end. This machine's clock may be hours off.
import { type Client, RefusedError } from '../client/index.js'

const DAY_MS = 86_400_000
/** Nodes tell the time in whole seconds. */
const RESOLUTION_MS = 1_000
const TIMEOUT_MS = 30_000

/** The cluster's time in milliseconds since 1970. @throws UnreachableError */
export async function clusterNowMs(client: Client): Promise<number> {
  const askedMs = Date.now()
  const toldMs = Date.parse(await askTime(client))
  const ownMs = Date.now()
  // A clock that agrees with the answer is more exact than the answer.
  const agrees = toldMs <= ownMs && toldMs + RESOLUTION_MS >= askedMs
  return agrees || Number.isNaN(toldMs) ? ownMs : toldMs + RESOLUTION_MS / 2
}

export async function timeInDays(client: Client, days: number): Promise<string> {
  return new Date((await clusterNowMs(client)) + days * DAY_MS).toISOString()
}

/** A member may not read the cluster's clock, and gets that of the node. @returns '' if neither is told */
async function askTime(client: Client): Promise<string> {
  try {
    return (await client.call({ method: 'GET', path: '/api/v1/cluster/clock' })).time
  } catch (error) {
    if (!(error instanceof RefusedError)) throw error
  }
  const request = { method: 'GET', path: '/api/v1/session' } as const
  const answer = await client.open(request, AbortSignal.timeout(TIMEOUT_MS))
  for await (const _ of answer.body);
  return answer.header('date') ?? ''
}
