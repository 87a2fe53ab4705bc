// A DHCP lease is an IP address with the status `dhcp`, which no tag stores.
import { type Allocation, type CustomFieldChanges, isDhcpLease } from '../../../../ledger/index.js'
import { statusOf } from '../../../../lib/index.js'
import type { Context } from '../context.js'
import { hasUserDefinedExpires } from './claims.js'

type Input = {
  readonly status?: string | null | undefined
  readonly custom_fields?: CustomFieldChanges | undefined
}

export function addressStatusOf(allocation: Allocation): string {
  return isDhcpLease(allocation) ? 'dhcp' : statusOf(allocation.tags)
}

/** Drops what a lease shows without storing it. Its client may have renewed it since that was read. */
export function withoutSentBack<Changes extends Input>(
  allocation: Allocation,
  input: Changes,
  context: Context,
): Changes {
  if (!isDhcpLease(allocation)) return input
  const { expires, ...others } = input.custom_fields ?? {}
  const isOld = typeof expires === 'string' && Date.parse(expires) <= (allocation.expiresMs ?? 0)
  return {
    ...input,
    ...(input.status === 'dhcp' && { status: undefined }),
    ...(isOld && !hasUserDefinedExpires(context) && { custom_fields: others }),
  }
}
