// What else a site has when one of its networks is granted: the other family, and its VLAN pools.
import type { Api, Client } from '../../../client/index.js'
import { poolsOfSite } from '../networks/network-fields.js'
import { scopeText } from './scopes.js'

/** The same grant for each of them that the user or team lacks. */
export async function restOfSite(client: Client, grant: Api.NewGrant): Promise<Api.NewGrant[]> {
  const { user, team, level, own_only, scope } = grant
  if (scope.cidr === undefined) return []
  const query = { cidr: scope.cidr, vrf: scope.vrf }
  const [network] = await client.call({ method: 'GET', path: '/api/v1/networks', query })
  if (network === undefined) return []
  // A prefix length means something else in the other family, and leaving it out would allow more.
  const others = grant.prefix_length_min === undefined ? await readOthers(client, network.id) : []
  const pools = await poolsOfSite(client, network.site)
  const rest: Api.NewGrant[] = [
    ...others.map(({ vrf, cidr }) => ({ ...grant, scope: { vrf, cidr } })),
    ...pools.map(pool => ({ user, team, level, own_only, scope: { pool } })),
  ]
  if (rest.length === 0) return []
  const given = await client.fetchAllPages('/api/v1/grants', {
    user: user ?? undefined,
    team: team ?? undefined,
  })
  return rest.filter(one => !given.some(({ scope }) => scopeText(scope) === scopeText(one.scope)))
}

function readOthers(client: Client, id: string): Promise<readonly Api.Network[]> {
  return client.call({ method: 'GET', path: '/api/v1/networks/{id}/other-family', params: { id } })
}
