// Changes an IP pool. A new CIDR is a resize of the pool's network, which is made in one transaction with the other
// changes.

import type { Static } from '@sinclair/typebox'
import {
  type Command,
  cidrContains,
  formatCidr,
  type Network,
  parseCidr,
} from '../../../ledger/index.js'
import { isFailure } from '../../../lib/index.js'
import { expectResult, planAndRetry, type ResultOf } from '../../../service/index.js'
import { invalidValueError } from '../../answer/api-error.js'
import type { Call } from '../../call.js'
import { submit, throwWithoutStep } from '../../commands/submit.js'
import { poolNameOf } from '../../request/pool-names.js'
import { ifMatchRevision } from '../../request/request-headers.js'
import type { IpPoolPatch } from '../../resources/ip-pools.js'
import { findIpPool } from './ip-pool-lookup.js'

/** How often a patch is planned again, if the pool changes between reading and writing it. */
const RETRIES_MAX = 4

export async function submitPoolPatch(
  call: Call,
  body: Static<typeof IpPoolPatch>,
): Promise<{ readonly pool: ResultOf<'pool'>; readonly headers: string[] }> {
  const { cidr, ...set } = body
  const ifRevision = ifMatchRevision(call)
  const update = { type: 'pool.update', name: poolNameOf(call, 'ip'), ifRevision, set } as const
  const { result, headers } = await planAndRetry({
    retriesMax: ifRevision === null ? RETRIES_MAX : 0,
    plan: async part => {
      if (cidr === undefined) return { command: update, part }
      await call.awaitLinearizableRead()
      return { command: withGrowth(update, findIpPool(call), cidr), part }
    },
    submit: ({ command, part }) => submit(call, command, body, part).catch(throwWithoutStep),
  })
  const last = result.type === 'transaction' ? result.results.at(-1) : result
  return { pool: expectResult(last ?? result, 'pool'), headers }
}

/**
 * A patch never shrinks a pool, because a client that sends back what it has read earlier would undo a growth.
 * @throws ApiError 400
 */
function withGrowth(update: Command<'pool.update'>, network: Network, text: string): Command {
  const cidr = parseCidr(text)
  if (isFailure(cidr)) throw invalidValueError('cidr', text, cidr.reason)
  const ifRevision = update.ifRevision ?? network.revision
  // With an outdated If-Match, the ledger's refusal comes first.
  if (ifRevision !== network.revision || formatCidr(cidr) === formatCidr(network)) return update
  if (!cidrContains(cidr, network)) {
    const reason = `must contain ${formatCidr(network)}; to shrink a pool, resize its network`
    throw invalidValueError('cidr', text, reason)
  }
  const resize = { type: 'network.resize', id: network.id, ifRevision, cidr: text } as const
  return { type: 'transaction', steps: [resize, { ...update, ifRevision: null }] }
}
