// Finds the networks that a request names by CIDR. The work is linear in the request and the plan, and runs in time slices.
import { type Cidr, formatCidr, type Network, parseCidr, type Vrf } from '../../ledger/index.js'
import { isFailure } from '../../lib/index.js'
import { networksOf, visitInSlices } from '../../service/index.js'
import { ApiError } from '../answer/api-error.js'
import type { Call } from '../call.js'
import { formatId, notFound } from './ids.js'

/** Above this many pairs of a CIDR and a VRF, one pass through all networks replaces the search of each VRF. */
const SEARCHES_MAX = 20_000

/** The CIDRs of a request, as sent, by the name of their VRF. The key null stands for any VRF. */
type CidrsByVrf = ReadonlyMap<string | null, ReadonlySet<string>>
type IdsByVrf = Map<string | null, Map<string, string>>
type Finder = (cidr: Cidr) => readonly Network[]

/** @returns the network ids, without the CIDRs that no network has @throws ApiError 404 for an unknown VRF, 409 */
export async function findNetworkIds(call: Call, cidrs: CidrsByVrf): Promise<IdsByVrf> {
  const inAnyVrf = await finderInAnyVrf(call, cidrs.get(null) ?? new Set())
  const ids: IdsByVrf = new Map()
  const pairs = [...cidrs].flatMap(([vrfName, texts]) =>
    Array.from(texts, text => ({ vrfName, text })),
  )
  await visitInSlices(call.access, pairs, ({ vrfName, text }) => {
    const cidr = parseCidr(text.trim())
    if (isFailure(cidr)) return
    const networks =
      vrfName === null
        ? inAnyVrf(cidr)
        : search(call, [call.view.reads.vrfNamed(vrfName) ?? notFound('VRF', vrfName)], cidr)
    if (networks.length > 1) throw ambiguousError(call, text, networks)
    const [network] = networks
    if (network === undefined) return
    const inVrf = ids.get(vrfName) ?? new Map<string, string>()
    ids.set(vrfName, inVrf.set(text, formatId.network(network.id)))
  })
  return ids
}

async function finderInAnyVrf(call: Call, texts: ReadonlySet<string>): Promise<Finder> {
  const vrfs = texts.size === 0 ? [] : call.view.reads.vrfs()
  if (texts.size * vrfs.length <= SEARCHES_MAX) return cidr => search(call, vrfs, cidr)
  const byCidr = new Map<string, Network[]>()
  await visitInSlices(call.access, texts, text => {
    const cidr = parseCidr(text.trim())
    if (!isFailure(cidr)) byCidr.set(formatCidr(cidr), [])
  })
  await visitInSlices(call.access, networksOf(call.view.reads, vrfs), ([, network]) => {
    byCidr.get(formatCidr(network))?.push(network)
  })
  return cidr => byCidr.get(formatCidr(cidr)) ?? []
}

function search({ view: { reads } }: Call, vrfs: readonly Vrf[], cidr: Cidr): Network[] {
  return vrfs.flatMap(({ id }) => reads.surroundings(id, cidr, 0).exact ?? [])
}

function ambiguousError(
  { view: { reads } }: Call,
  text: string,
  networks: readonly Network[],
): ApiError {
  const names = networks.slice(0, 10).map(({ vrfId }) => reads.vrf(vrfId)?.name)
  return new ApiError(
    409,
    'network-ambiguous',
    `Several VRFs have the network ${text}, such as ${names.join(', ')}; add ?vrf=NAME, or give its id.`,
    { vrfs: names },
  )
}
