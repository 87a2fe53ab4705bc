// GET /api/v1/dhcp/scopes: all DHCP scopes, or those that a page of the console shows.
import { type Static, Type } from '@sinclair/typebox'
import { dhcpOf, fillOfScope, isDhcpOn, type Network } from '../../../../ledger/index.js'
import { visitInSlices } from '../../../../service/index.js'
import { listOf } from '../../../answer/schema-parts.js'
import type { Call } from '../../../call.js'
import { KeyCursors, keyPageParameters } from '../../../lists/key-cursors.js'
import { defineRoute } from '../../../route.js'
import {
  ancestorsOf,
  networkIdsParameter,
  networksWithIds,
  subtreesOf,
  TREE_ROWS_MAX,
} from '../networks/network-tree-parts.js'
import { DhcpScope, scopeContext } from './dhcp-views.js'

type Listed = ReturnType<typeof scopeContext>

const Selection = Type.Object({
  covering: networkIdsParameter('The scopes of these networks and of their ancestors.'),
  worst_in: networkIdsParameter(
    'For each of these networks, the enabled scope in it that most needs attention: one that is not served, or else the fullest.',
  ),
  any: Type.Optional(Type.Boolean({ description: 'true: one scope, enabled if there is such.' })),
  per_state: Type.Optional(
    Type.Integer({
      minimum: 1,
      maximum: TREE_ROWS_MAX,
      description:
        'Return only this many of the scopes that agree in not_served_code, fill, and whether they are unsure or all addresses answer. `omitted` counts the rest.',
    }),
  ),
  ...keyPageParameters,
})

const cursors = new KeyCursors<[networkId: number]>('dhcp-scopes', [0])

export const listDhcpScopes = defineRoute({
  method: 'GET',
  paths: ['/api/v1/dhcp/scopes'],
  id: 'listDhcpScopes',
  tag: 'DHCP',
  summary: 'List the DHCP scopes',
  description:
    'Lists all scopes, or the union of those that `covering`, `worst_in` and `any` select.',
  permission: 'read',
  scoped: true,
  reads: true,
  query: Selection,
  answers: {
    200: {
      description:
        'The fullest first. Pages are sorted by network id, as leases would reorder them during a walk.',
      schema: listOf(DhcpScope.schema),
    },
  },
  handle: async (call, { query }) => {
    const { rows: listed, headers } = await listScopes(call, query)
    const rendered: string[] = []
    await visitInSlices(call.access, listed, context => {
      const scope = dhcpOf(context.network)
      if (scope !== null) rendered.push(DhcpScope.toJson(scope, context))
    })
    return { status: 200, body: `[${rendered.join()}]`, headers }
  },
})

async function listScopes(
  call: Call,
  query: Static<typeof Selection>,
): Promise<{ readonly rows: readonly Listed[]; readonly headers: string[] }> {
  const networks = await selectNetworks(call, query)
  if (query.per_state !== undefined) {
    const sample = firstOfEachState(await fullestFirst(call, networks), query.per_state)
    return cursors.page(call, query, sample, ({ network }) => [network.id])
  }
  if (query.limit === undefined && query.cursor === undefined)
    return { rows: await fullestFirst(call, networks), headers: [] }
  const scopes = [...networks].filter(({ dhcp }) => dhcp !== undefined)
  const { rows, headers } = cursors.page(call, query, scopes, ({ id }) => [id])
  return { rows: await contextsOf(call, rows), headers }
}

async function selectNetworks(
  call: Call,
  query: Static<typeof Selection>,
): Promise<Iterable<Network>> {
  const { reads } = call.view
  if (!query.covering && !query.worst_in && !query.any) return reads.plan.scopes()
  const selected = networksWithIds(reads, query.covering).flatMap(network => [
    network,
    ...ancestorsOf(reads, network),
  ])
  if (query.any) {
    const scopes = reads.plan.scopes()
    const one = scopes.find(isDhcpOn) ?? scopes[0]
    if (one) selected.push(one)
  }
  for (const parent of networksWithIds(reads, query.worst_in)) {
    const inside = await fullestFirst(call, subtreesOf(reads, [parent]))
    const enabled = inside.filter(({ network }) => isDhcpOn(network))
    const worst = enabled.find(({ serving }) => serving.notServed !== null) ?? enabled[0]
    if (worst) selected.push(worst.network)
  }
  return new Map(selected.map(network => [network.id, network])).values()
}

/** Leaves out the networks that have no scope. */
async function contextsOf(call: Call, networks: Iterable<Network>): Promise<Listed[]> {
  const listed: Listed[] = []
  await visitInSlices(call.access, networks, network => {
    if (network.dhcp !== undefined) listed.push(scopeContext(call, network))
  })
  return listed
}

async function fullestFirst(call: Call, networks: Iterable<Network>): Promise<Listed[]> {
  const listed = await contextsOf(call, networks)
  const freeShare = ({ tightest: { size, free } }: Listed): number => (size === 0 ? 1 : free / size)
  return listed.sort((a, b) => freeShare(a) - freeShare(b))
}

function firstOfEachState(all: readonly Listed[], max: number): Listed[] {
  const counts = new Map<string, number>()
  const kept = all.flatMap(listed => {
    const { notServed, unsureUntilMs, probing } = listed.serving
    const state = [
      notServed?.code,
      fillOfScope(listed.tightest),
      unsureUntilMs === null,
      probing === 'all-answer',
    ].join()
    const rank = (counts.get(state) ?? 0) + 1
    counts.set(state, rank)
    return rank <= max ? { listed, state, isLast: rank === max } : []
  })
  return kept.map(({ listed, state, isLast }) =>
    isLast ? { ...listed, omitted: (counts.get(state) ?? max) - max } : listed,
  )
}
