// New tags replace the old ones, and with them a network's tenant, site, role and status, which is rarely meant.
import { formatCidr, type Network, type Warning } from '../../ledger/index.js'
import { DEFAULT_STATUS, tagValue } from '../../lib/index.js'
import type { Call } from '../call.js'

export const labelKeys = ['tenant', 'site', 'role', 'status'] as const
export type LabelKey = (typeof labelKeys)[number]
export type Labels = { readonly [Key in LabelKey]?: string | null }

type Changes = Labels & { readonly tags?: readonly string[] | null }
type Edit = { readonly id: number; readonly set: Changes }

/** Call it before the edits are submitted. A label that an edit sets by its own field goes on purpose. */
export async function readDroppedLabels(call: Call, edits: readonly Edit[]): Promise<Warning[]> {
  const lastById = new Map(
    edits.filter(({ set }) => set.tags !== undefined).map(({ id, set }) => [id, set]),
  )
  if (lastById.size === 0) return []
  const { reads } = await call.awaitLinearizableRead()
  return [...lastById].flatMap(([id, set]): Warning[] => {
    const network = reads.network(id)
    const tags = network && droppedTags(network, set).join(', ')
    return tags ? [{ code: 'labels-dropped', cidr: formatCidr(network), tags }] : []
  })
}

function droppedTags({ tags }: Network, set: Changes): string[] {
  return labelKeys
    .filter(key => set[key] === undefined && tagValue(set.tags ?? [], key) === null)
    .flatMap(key => tags.filter(tag => tag.startsWith(`${key}=`)))
    .filter(tag => tag !== `status=${DEFAULT_STATUS}`)
}
