// Generates histories that a correct server could produce: operations take effect one after another, with overlapping
// request and response times, and some are never answered.
import type { History, ListedAllocation, Operation } from './operation.js'

export const range = { network: 'net-1', first: '10.0.0.1', last: '10.0.255.254' }

export function ipOf(offset: number): string {
  return `10.0.${Math.floor(offset / 256)}.${offset % 256}`
}

/** A minimal server: allocation ids by address offset (1 is the lowest), and how many ids it has issued. */
type Server = { readonly holders: Map<number, string>; made: number }

/**
 * Operation n takes effect at revision n and time 10 * n. Its request is sent (`from`) up to `overlap` earlier, and its
 * response arrives (`to`) up to `overlap` later. `unanswered` is the fraction of operations that get no response; half
 * of those never take effect.
 */
export function makeValidHistory(
  count: number,
  random: () => number,
  { overlap = 80, unanswered = 0.03 } = {},
): History {
  const server: Server = { holders: new Map(), made: 0 }
  const acknowledged: ListedAllocation[] = []
  const operations: Operation[] = []
  for (let revision = 1; revision <= count; revision++) {
    const client = Math.floor(random() * 8)
    const from = 10 * revision - random() * overlap
    const to = 10 * revision + random() * overlap
    const commonFields = { network: range.network, client, from }
    const isUnanswered = random() < unanswered
    const happens = !isUnanswered || random() < 0.5
    const decided = decide(server, acknowledged, random, { happens, from })
    if (decided === null) continue
    if (isUnanswered) {
      if (decided.op !== 'read' && decided.op !== 'list') {
        const request =
          decided.op === 'release' ? { op: decided.op, id: decided.id } : { op: decided.op }
        operations.push({ ...request, ...commonFields, to: null, outcome: 'unknown' })
      }
      continue
    }
    if (decided.op === 'allocate' && decided.answer !== undefined) acknowledged.push(decided.answer)
    operations.push({ ...decided, ...commonFields, to, revision })
  }
  return { networks: [range], operations }
}

type Decided =
  | { readonly op: 'allocate'; readonly outcome: 'ok'; readonly answer?: ListedAllocation }
  | { readonly op: 'release'; readonly outcome: 'ok' | 'refused'; readonly id: string }
  | {
      readonly op: 'read'
      readonly outcome: 'ok'
      readonly id: string
      readonly answer: { active: boolean }
    }
  | { readonly op: 'list'; readonly outcome: 'ok'; readonly answer: readonly ListedAllocation[] }

/** Picks a random operation and computes its response. It changes the allocations only if `happens`. */
function decide(
  server: Server,
  acknowledged: readonly ListedAllocation[],
  random: () => number,
  { happens }: { happens: boolean; from: number },
): Decided | null {
  const dice = random()
  const { holders } = server
  if (dice < 0.4 || acknowledged.length === 0) {
    let offset = 1
    while (holders.has(offset)) offset++
    const id = `ip-${++server.made}`
    if (happens) holders.set(offset, id)
    return { op: 'allocate', outcome: 'ok', answer: { id, ip: ipOf(offset) } }
  }
  if (dice < 0.95) {
    const { id } = acknowledged[Math.floor(random() * acknowledged.length)] as ListedAllocation
    const offset = [...holders].find(([, holder]) => holder === id)?.[0]
    const active = offset !== undefined
    if (dice < 0.7) return { op: 'read', outcome: 'ok', id, answer: { active } }
    if (happens && active) holders.delete(offset)
    return { op: 'release', outcome: active ? 'ok' : 'refused', id }
  }
  const answer = [...holders].map(([offset, id]) => ({ id, ip: ipOf(offset) }))
  return { op: 'list', outcome: 'ok', answer }
}
