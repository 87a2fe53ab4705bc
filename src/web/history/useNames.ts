// History stores some things only by id: whom and what a grant is for, a number's pool, where an address went.
import { useQueries } from '@tanstack/react-query'
import { useNetworkTree } from '../networks/tree-query'
import { readWholeList } from '../parts/useData'
import type { Entry, EntryGroup, Values } from './entry'

const lists = {
  user: '/api/users',
  team: '/api/v1/teams',
  vrf: '/api/v1/vrfs',
  zone: '/api/v1/zones',
  number_pool: '/api/v1/number-pools',
} as const
type Listed = keyof typeof lists

/** The thing as it is now, or as the loaded entries last show it; undefined if neither has it. */
export type LookUp = (type: Listed | 'subnet', id: unknown) => Values | undefined

export const scopeTypeOf = ({ scope_kind: kind }: Values): Listed =>
  kind === 'number-pool' ? 'number_pool' : kind === 'zone' ? 'zone' : 'vrf'

function listsFor({ entity_type: type, old_values: before, new_values: after }: Entry): Listed[] {
  const values = after ?? before ?? {}
  if (type === 'number') return ['number_pool']
  // Only those who may list users and teams get a grant's values.
  if (values.scope_kind) return [values.team_id ? 'team' : 'user', scopeTypeOf(values)]
  return before && after && before.vrf_id !== after.vrf_id ? ['vrf'] : []
}

/** Reads only the lists that these groups need. */
export function useNames(groups: readonly EntryGroup[]): LookUp {
  const tree = useNetworkTree()
  const entries = groups.flatMap(group => group.entries)
  const types = [...new Set(entries.flatMap(listsFor))]
  const answers = useQueries({
    queries: types.map(type => ({
      queryKey: ['names in history', type],
      queryFn: ({ signal }: { signal: AbortSignal }) =>
        readWholeList({ path: lists[type] }, signal),
      staleTime: 0,
    })),
  })
  return (type, id) => {
    const network = type === 'subnet' && tree?.byId.get(`net-${id}`)?.network.cidr
    if (network) return { network }
    const rows = answers[types.indexOf(type as Listed)]?.data
    const row = rows?.find(each => String(each.id).split('-').at(-1) === String(id))
    if (row) return row
    const entry = entries.find(each => each.entity_type === type && each.entity_id === id)
    return entry?.new_values ?? entry?.old_values ?? undefined
  }
}
