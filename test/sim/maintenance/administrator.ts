// An administrator's unforced requests. They pass the service's real checks, in the order of the HTTP routes.
import type { Command } from '../../../src/ledger/index.js'
import type { Access } from '../../../src/service/access.js'
import {
  requireLiveQuorum,
  requirePromotable,
  transferLeadership,
} from '../../../src/service/cluster/checks.js'
import type { GatewayNode } from '../../support/gateway-cluster.js'
import { raftAddress } from '../world/jobs.js'

export const ACTIONS = ['transfer', 'remove', 'demote', 'promote', 'add', 'replace'] as const

export type Request = {
  readonly action: (typeof ACTIONS)[number]
  /** The voter that is meant to lead, leave or stop voting. */
  readonly voterId: number
  /** The node that is meant to be promoted or added. */
  readonly newId: number
}

/** Long enough for an election with the slowest disks. */
const TIMEOUT_MS = 60_000

/** Resolves when the request has been accepted; a transfer, when it is complete. @throws ServiceRefused, GatewayError */
export async function send(node: GatewayNode, { action, voterId, newId }: Request): Promise<void> {
  const access = accessAt(node)
  const setVoting = { type: 'member.set-voting', forced: false } as const
  switch (action) {
    case 'transfer':
      return transferLeadership(access, { nodeId: voterId, startedMs: node.process.monotonicMs() })
    case 'remove':
      await requireLiveQuorum(access, voterId)
      return submit(node, { type: 'member.remove', nodeId: voterId })
    case 'demote':
      await requireLiveQuorum(access, voterId, 'demotion')
      return submit(node, { ...setVoting, nodeId: voterId, voting: false })
    case 'promote':
      await requirePromotable(access, newId)
      return submit(node, { ...setVoting, nodeId: newId, voting: true })
    default:
      return submit(node, addition(newId, action === 'replace' ? voterId : null))
  }
}

export function addition(
  nodeId: number,
  replaces: number | null,
): Command & { type: 'member.add' } {
  return { type: 'member.add', nodeId, raftAddress: raftAddress(nodeId), apiAddress: '', replaces }
}

export async function submit(node: GatewayNode, command: Command): Promise<void> {
  const outcome = await node.submit(command, { timeoutMs: TIMEOUT_MS })
  if (!outcome.ok) throw new Error(`${command.type} was refused: ${outcome.refusal.code}`)
}

/** The part of a request's access that the checks use. */
function accessAt({ gateway, driver, process, store }: GatewayNode): Access {
  const service = {
    raft: driver,
    leaderView: gateway.leaderView.bind(gateway),
    internal: { clock: process, gateway },
  }
  return { service, view: { reads: store.reads }, timeoutMs: TIMEOUT_MS } as unknown as Access
}
