// Keeps held networks findable by their holders' requests when they or their parents are resized, split, merged or moved.

import { holdersOf } from '../../core/claims/holder.js'
import { holderRowsOf, leaving, passRequestsTo } from '../../core/claims/holder-requests.js'
import type { CommandContext } from '../../core/command-context.js'
import { type Decision, invalid, type Refused } from '../../core/decision.js'
import type { Network } from '../../core/entities.js'
import { HOLDER_REQUEST_VERSION } from '../../declarations/command-versions.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import { cidrContains } from '../../space/address/range.js'
import type { NetworkNode } from '../../space/networks/network-node.js'

type AnswerWith = (networks: readonly Network[]) => Decision

/**
 * Call before the sources change.
 * @returns `answerWith`, extended to record the former parents and sizes that are not known from a request
 */
export function keepingRequests(
  context: CommandContext,
  sources: readonly NetworkNode[],
  answerWith: AnswerWith,
): AnswerWith {
  if (context.version < HOLDER_REQUEST_VERSION) return answerWith
  const nodes = new Set([...sources, ...sources.flatMap(({ children }) => children)])
  const former = [...nodes].flatMap(({ network, parent }) =>
    holderRowsOf(context, network).map(row => ({
      requestedLength: network.prefixLength,
      ...(parent === null ? row : leaving(context.rows.holders, row, parent.network.id)),
    })),
  )
  return networks => {
    for (const row of former) {
      // A network that was merged away may have passed its holder to the result, unless that had the same holder.
      const heir = context.space.node(row.id)?.network ?? (networks[0] as Network)
      const hasOwnRow = () => former.some(({ id, name }) => id === heir.id && name === row.name)
      if (heir.id === row.id || !hasOwnRow()) passRequestsTo(context, [row], heir)
    }
    return answerWith(networks)
  }
}

/**
 * The holder of a merged network. A network that only dissolves into a larger one does not pass its holder on, because
 * releasing that holder would delete the larger network.
 * @param sources the first one keeps its id
 */
export function mergedHolders(
  { version }: CommandContext,
  sources: readonly NetworkNode[],
): Pick<Network, 'holders'> | Refused {
  if (version < HOLDER_REQUEST_VERSION) return {}
  const networks = sources.map(({ network }) => network)
  const isDissolved = (inner: Network, index: number) =>
    index > 0 && networks.some(outer => outer !== inner && cidrContains(outer, inner))
  const [first, ...others] = networks.filter(
    (network, index) => network.holders !== undefined && !isDissolved(network, index),
  )
  if (first === undefined) return {}
  const [name] = holdersOf(first)
  const rival = others.find(network => holdersOf(network)[0] !== name)
  if (rival === undefined) return { holders: holdersOf(first) }
  const reason = `has another holder than ${formatCidr(first)}, and a network has only one; delete it with to_parent, and then resize the other network`
  return invalid('with', formatCidr(rival), reason)
}
