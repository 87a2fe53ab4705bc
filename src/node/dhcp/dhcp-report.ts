// Keeps this node's entry in the ledger true: where it serves DHCP, or that it no longer does.
import { isDeepStrictEqual } from 'node:util'
import type { DhcpServer } from '../../dhcp/index.js'
import {
  allowList,
  type MemberDhcp,
  parseIpv4,
  RELAYS_MAX,
  SELECTIONS_MAX,
} from '../../ledger/index.js'
import type { Log } from '../../lib/index.js'
import { answeringIdAt, GatewayError, NOBODY, type Service } from '../../service/index.js'

const CHECK_EVERY_MS = 1000
const TIMEOUT_MS = 5000
/** As many as the ledger takes. */
const ENTRIES_MAX = 256
const OFF: MemberDhcp = { addresses: [], wires: [], relays: [], canProbe: false, allAnswer: [] }

/** @returns a function that stops it */
export function startDhcpReport(service: Service, server: DhcpServer | null, log: Log): () => void {
  const { nodeId } = service.cluster
  const access = service.as(NOBODY, TIMEOUT_MS)
  let timer: NodeJS.Timeout | null = null
  let isStopped = false
  let refused: MemberDhcp | null = null
  const relayCount = server?.wires().relays.length ?? 0
  if (relayCount > RELAYS_MAX)
    log.warn(
      { entries: relayCount, max: RELAYS_MAX },
      'dhcp.relays is too long to report in full, so other nodes may show scopes as not served by this node; combine addresses into CIDRs',
    )

  /** null while it cannot be reported. */
  const recorded = (): MemberDhcp | null => {
    const cluster = service.nodeView.reads.cluster()
    const member = cluster?.members.find(member => member.nodeId === nodeId)
    if (member === undefined) return null
    return member.dhcp ?? OFF
  }
  const report = async (): Promise<void> => {
    const old = recorded()
    const now = old && reportOf(service, server, old)
    if (now === null || isDeepStrictEqual(now, old) || isDeepStrictEqual(now, refused)) return
    const outcome = await access.submitUnchecked({ type: 'dhcp.wires', nodeId, ...now })
    refused = outcome.ok ? null : now
    if (!outcome.ok) log.warn({ refusal: outcome.refusal }, 'the DHCP interfaces were not recorded')
  }
  const check = async (): Promise<void> => {
    try {
      await report()
    } catch (error) {
      // Without a majority, the next check tries again.
      if (!(error instanceof GatewayError)) throw error
    }
    timer = null
    if (!isStopped) checkSoon(CHECK_EVERY_MS)
  }
  /** A node without DHCP needs no timer, unless the log shows that it once served. */
  const checkSoon = (delayMs = 0): void => {
    if (timer === null && (server !== null || (recorded() ?? OFF) !== OFF))
      timer = setTimeout(check, delayMs).unref()
  }
  const unsubscribe = service.onApplied(() => checkSoon())
  checkSoon()
  return () => {
    isStopped = true
    unsubscribe()
    if (timer !== null) clearTimeout(timer)
  }
}

function reportOf(service: Service, server: DhcpServer | null, old: MemberDhcp): MemberDhcp {
  if (server === null) return OFF
  const now = server.wires()
  // The system hides the addresses of an interface without carrier. They stay ours, and nobody may lease them.
  const kept = server.hasUnseenInterface ? old.addresses : []
  const addresses = [...new Set([...now.addresses, ...kept])].slice(0, ENTRIES_MAX).sort()
  if (addresses.length + now.relays.length === 0) return OFF
  const selections = selectionsOf(service, old, now)
  return {
    ...(selections.length > 0 && { selections }),
    addresses,
    wires: now.wires.slice(0, ENTRIES_MAX),
    relays: now.relays.slice(0, RELAYS_MAX),
    canProbe: now.canProbe,
    allAnswer: now.allAnswer.toSorted((a, b) => a - b).slice(0, ENTRIES_MAX),
  }
}

/** One for each scope. Those from before a restart stay, while their relays are trusted. */
function selectionsOf(service: Service, old: MemberDhcp, now: MemberDhcp): string[] {
  const all = [...(old.selections ?? []), ...(now.selections ?? [])]
  if (all.length === 0) return []
  const isRelay = allowList(now.relays)
  const byScope = new Map<number, string>()
  for (const pair of all) {
    const [link = '', relay = ''] = pair.split(' ')
    const id = answeringIdAt(service, parseIpv4(link))
    if (id !== null && !byScope.has(id) && isRelay(relay)) byScope.set(id, pair)
  }
  return [...byScope.values()].slice(0, SELECTIONS_MAX)
}
