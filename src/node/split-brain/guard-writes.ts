// Tells the split-brain guard when a client first changes an unused node. From then on, the node no longer yields to
// another cluster, because that would lose an acknowledged write.
import { GatewayError, type GatewayView } from '../../gateway/index.js'
import type { Command } from '../../ledger/index.js'
import type { SplitBrainGuard } from './split-brain-guard.js'

/**
 * These commands only note that something happened, so nobody misses them if the node yields. For example, clients of
 * the real cluster will try to sign in at a node that has lost its data.
 */
const BOOKKEEPING: ReadonlySet<Command['type']> = new Set([
  'backup.note',
  'dhcp.wires',
  'login.fail',
  'login.record',
  'shares.viewed',
])

/** The gateway for clients. An unused node is recorded as used before it acknowledges a write, but not for a refusal. */
export function guardWrites(
  gateway: GatewayView,
  guard: Pick<SplitBrainGuard, 'isUnused' | 'isServing' | 'recordWrite'>,
): GatewayView {
  if (!guard.isUnused) return gateway
  return {
    async submit(command, context) {
      if (BOOKKEEPING.has(command.type)) return gateway.submit(command, context)
      if (!guard.isServing) throw new GatewayError('stopping', 'known', 'this node is stopping')
      const outcome = await gateway.submit(command, context).catch(async (error: unknown) => {
        // A write that timed out may still be applied, and clients can then read its result.
        const hadNoEffect = error instanceof GatewayError && error.outcome === 'known'
        if (!hadNoEffect) await guard.recordWrite()
        throw error
      })
      if (!outcome.ok || (await guard.recordWrite())) return outcome
      throw new GatewayError('stopping', 'unknown', 'this node is stopping')
    },
    read: context => gateway.read(context),
    leaderView: (timeoutMs, options) => gateway.leaderView(timeoutMs, options),
    memberFacts: gateway.memberFacts,
    peerLinks: gateway.peerLinks,
  }
}
