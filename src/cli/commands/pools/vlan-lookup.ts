// Reads VLANs with the server's filters.
import type { Api, Client } from '../../../client/index.js'
import { nullIfValueRefused } from '../../refusal-kinds.js'

type Vlan = Api.NumberClaim
type Filter = {
  readonly id?: string
  readonly name?: string
  readonly pool?: string
  readonly value?: number
}

const VLAN_NUMBER_MAX = 4094

/** The VLANs of all pools, by pool and age. */
export function readVlans(client: Client): Promise<readonly Vlan[]> {
  return readFiltered(client, {})
}

export function readVlansOfPool(client: Client, name: string): Promise<readonly Vlan[]> {
  return client.call({
    method: 'GET',
    path: '/api/v1/number-pools/{name}/allocations',
    params: { name },
  })
}

/** @param text an id, a name, a number, POOL/NUMBER or POOL/NAME */
export async function readVlansCalled(client: Client, text: string): Promise<Vlan[]> {
  const isCalled = ({ id, name, value, pool_name: pool }: Vlan): boolean =>
    [id, name, value, `${pool}/${value}`, `${pool}/${name}`].includes(text)
  const found = new Map<string, Vlan>()
  for (const filter of filtersFor(text)) {
    const vlans = (await readFiltered(client, filter).catch(nullIfValueRefused)) ?? []
    for (const vlan of vlans.filter(isCalled)) found.set(vlan.id, vlan)
  }
  return [...found.values()]
}

/** One filter for each way to read the text, because a name may look like any of the other forms. */
function* filtersFor(text: string): Generator<Filter> {
  if (/^num-\d+$/.test(text)) yield { id: text }
  yield* numberOrName(text)
  for (const { index } of text.matchAll(/\//g))
    for (const filter of numberOrName(text.slice(index + 1)))
      yield { ...filter, pool: text.slice(0, index) }
}

function numberOrName(text: string): Filter[] {
  const isNumber = /^[1-9]\d*$/.test(text) && Number(text) <= VLAN_NUMBER_MAX
  return isNumber ? [{ value: Number(text) }, { name: text }] : [{ name: text }]
}

async function readFiltered(client: Client, filter: Filter): Promise<readonly Vlan[]> {
  const query = { ...filter, bare: false }
  return (await client.call({ method: 'GET', path: '/api/v1/vlans', query })).vlans
}
