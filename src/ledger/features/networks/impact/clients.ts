// The DHCP clients whose mask is no longer that of their network after a resize, split or merge.
import type { CommandContext } from '../../../core/command-context.js'
import { promisesIn } from '../../../core/dhcp/dhcp-guards.js'
import { servingNode } from '../../../core/dhcp/served.js'
import type { Allocation } from '../../../core/entities.js'
import { claimText } from '../../../core/history/images.js'
import { READS_MAX } from '../../../core/read-budget.js'
import type { NetworkNode } from '../../../space/networks/network-node.js'
import { claimsWithin } from '../claims-within.js'
import { areaOf, type Reshaping } from '../reshape-contents.js'
import { claimsOf } from '../stretches.js'
import { type Some, someOf } from './counted-sample.js'

export type AffectedClient = {
  readonly ip: string
  readonly mac: string
  readonly hostname: string | null
}

export function affectedClients(
  context: CommandContext,
  reshaping: Reshaping,
): Some<AffectedClient> & { readonly isComplete: boolean } {
  const { sources, plans } = reshaping
  const area = areaOf(reshaping)
  const own = new Set(sources)
  const hasScope = sources.some(({ network }) => network.dhcp !== undefined)
  const length = plans[0]?.target.prefixLength
  // A client has the mask of the scope that serves it. Where that was deleted, it was its own network's.
  const getsNewMask = (node: NetworkNode | null) => {
    const serving = servingNode(node)
    // A scope that grows takes over the clients of a disabled scope around it.
    const isServedFromAbove = serving !== null && serving.network.prefixLength < area.prefixLength
    if (isServedFromAbove) return hasScope
    const masking = serving ?? node
    return masking !== null && own.has(masking) && masking.network.prefixLength !== length
  }
  const isServedInside = (node: NetworkNode) =>
    node.liveClaims > 0 && !own.has(node) && getsNewMask(node)
  const inner = hasScope ? claimsWithin(context, area, READS_MAX, isServedInside) : []
  const isAffected = ({ status, networkId }: Pick<Allocation, 'status' | 'networkId'>) =>
    status === 'allocated' && getsNewMask(context.space.node(networkId))
  const direct = claimsOf(
    context.rows,
    plans.flatMap(({ stretches }) => stretches).filter(isAffected),
  )
  const clients = [...direct, ...inner.filter(isAffected)].flatMap(claim => {
    const [promise] = promisesIn(context, claim)
    return promise ? { ip: claimText(claim), mac: promise.mac, hostname: claim.hostname } : []
  })
  return { ...someOf(clients), isComplete: inner.length < READS_MAX }
}
