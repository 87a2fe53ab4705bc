// What each CNI command asks of the cluster.
import { BlockList, isIPv6 } from 'node:net'
import type { Api } from '../../client/index.js'
import {
  type Calls,
  contains,
  findNetwork,
  findRange,
  requireInNetwork,
  withPrefixLength,
} from '../cluster.js'
import {
  isForeign,
  type Machine,
  type Origin,
  originField,
  readMachine,
  requireOwnMachine,
} from '../origin.js'
import { CniError } from './cni-error.js'
import {
  type Attachment,
  addressOf,
  type Configuration,
  demand,
  type Options,
} from './configuration.js'
import {
  argument,
  attachmentName,
  holderName,
  nodePrefix,
  ownNamings,
  podHostname,
  podPrefix,
  unnamed,
} from './holder-names.js'
import { beginUse, endUse, useTag } from './sticky-use.js'

type Place = { readonly network: Api.Network; readonly range: Api.Range | null }

export async function add(calls: Calls, configuration: Configuration): Promise<object> {
  const { cniVersion, ipam } = configuration
  const name = holderName(ipam)
  const wanted = wantedAddresses(configuration)
  const holder = (await formerName(calls, ipam)) ?? name
  const isContested = ipam.sticky === true && holder === holderName(unnamed(ipam))
  const details = {
    holder,
    hostname: podHostname(),
    ...(isContested && { tags: [useTag(ipam)] }),
  }
  if (ipam.sticky && ipam.cluster == null)
    process.stderr.write(
      `ipam-cni: warning: ${name} names no cluster, so it cannot start while a pod of that name runs in another cluster: set ipam.cluster\n`,
    )
  const places = await findPlaces(calls, ipam)
  // A sticky address moves between machines.
  const origin = ipam.sticky ? null : originOf(configuration)
  const field = origin === null ? {} : originField(origin)
  const steps = places.map((place, position) => ({
    allocate: { ...placeFields(place, wanted[position]), ...details, ...field },
  }))
  const body = { steps }
  const { results } = await calls.call({ method: 'POST', path: '/api/v1/transactions', body })
  if (isContested) await beginUse(calls, ipam, results as readonly Api.Allocation[])
  const ips = places.map(({ network }, position) => {
    const allocation = results[position] as Api.Allocation
    const { ip } = allocation
    if (origin !== null)
      requireOwnMachine(allocation, origin, { holder, remedy: 'give each host its own name' })
    requireInNetwork(holder, ip, network.cidr)
    return {
      ...(cniVersion.startsWith('0.') && { version: isIPv6(ip) ? '6' : '4' }),
      address: withPrefixLength(ip, network.cidr),
      gateway: network.gateway ?? undefined,
    }
  })
  return { cniVersion, ips, routes: ipam.routes ?? [], dns: ipam.dns ?? {} }
}

/** Within a named cluster, the names of the hosts are unique. */
function originOf({ name, ipam }: Configuration): Origin {
  return { configuration: name, machine: ipam.cluster == null ? readMachine() : undefined }
}

/** The holder from before the cluster had a name, if that has an address in these networks. */
async function formerName(calls: Calls, ipam: Options): Promise<string | null> {
  // A container's id is the same nowhere else, but a pod's name may be that of another cluster's running pod.
  if (ipam.cluster == null || (ipam.sticky && !ipam.inherit)) return null
  const name = holderName(unnamed(ipam))
  const { holders } = await calls.call({ method: 'GET', path: '/api/v1/holders', query: { name } })
  const isHere = (held: Api.Holder) =>
    ipam.networks.some(
      ({ cidr, vrf = 'default' }) => held.vrf === vrf && contains(cidr, held.value),
    )
  return holders.some(isHere) ? name : null
}

function placeFields({ network, range }: Place, ip: string | undefined): Api.AllocateStep {
  if (ip === undefined) return range === null ? { network_id: network.id } : { range_id: range.id }
  // The cluster gives the gateway to whoever names it, so that a router can be recorded.
  const { gateway, cidr } = network
  demand(
    !gateway || !isInRange({ first: gateway, last: gateway }, ip),
    `${ip} is the gateway of ${cidr}`,
  )
  if (range !== null)
    demand(isInRange(range, ip), `${ip} is not in the range ${range.first}-${range.last}`)
  return { network_id: network.id, ip }
}

/** For each configured network, the address that the runtime asks for, if any. */
function wantedAddresses({ ipam, runtimeConfig, args }: Configuration): (string | undefined)[] {
  const texts = runtimeConfig?.ips ?? args?.cni?.ips ?? argument('IP')?.split(',') ?? []
  const wanted: (string | undefined)[] = []
  for (const text of texts) {
    const ip = addressOf(text)
    const position = ipam.networks.findIndex(({ cidr }) => contains(cidr, ip))
    const cidr = ipam.networks[position]?.cidr
    demand(cidr !== undefined, `${text} is not an address in any of ipam.networks`)
    demand(
      [ip, withPrefixLength(ip, cidr)].includes(text),
      `${text} does not have the prefix length of ${cidr}`,
    )
    demand(wanted[position] === undefined, `an interface can have only one address in ${cidr}`)
    wanted[position] = ip
  }
  return wanted
}

/** Looks up no network, so that a container can go after its network has. */
export async function del(calls: Calls, configuration: Configuration): Promise<void> {
  const { ipam } = configuration
  if (ipam.sticky) {
    // No ADD succeeds without the pod's name.
    const isPod = argument('K8S_POD_NAMESPACE') && argument('K8S_POD_NAME')
    if (isPod && (ipam.cluster == null || ipam.inherit))
      await endUse(calls, ipam, holderName(unnamed(ipam)))
    return
  }
  const { machine } = originOf(configuration)
  for (const name of new Set([ipam, unnamed(ipam)].map(holderName))) {
    // A cloned machine has the container ids of its original, and a runtime sends DEL after a refused ADD.
    if (machine !== undefined && (await isOfOtherMachine(calls, name, machine))) continue
    await calls.call({ method: 'POST', path: '/api/v1/holders/release', body: { name } })
  }
}

async function isOfOtherMachine(calls: Calls, name: string, machine: Machine): Promise<boolean> {
  const { holders } = await calls.call({ method: 'GET', path: '/api/v1/holders', query: { name } })
  return holders.some(held => isForeign(held, { machine }))
}

export async function check(calls: Calls, { ipam, prevResult }: Configuration): Promise<void> {
  demand(prevResult != null, 'CHECK needs prevResult')
  const name = (await formerName(calls, ipam)) ?? holderName(ipam)
  const { holders } = await calls.call({ method: 'GET', path: '/api/v1/holders', query: { name } })
  const addresses = (prevResult.ips ?? []).map(({ address }) => addressOf(address))
  // Addresses outside these networks are other plugins'.
  for (const { cidr } of ipam.networks) {
    const [used, held] = [addresses, holders.map(({ value }) => value)].map(
      ips => ips.filter(ip => contains(cidr, ip)).join(', ') || null,
    )
    if (held !== null && held === used) continue
    const facts = `${name} holds ${held ?? 'nothing'}, and prevResult has ${used ?? 'nothing'}`
    throw new CniError('notHeld', `in ${cidr}, ${facts}`)
  }
}

export async function gc(calls: Calls, configuration: Configuration): Promise<void> {
  const valid = configuration['cni.dev/valid-attachments']
  demand(valid !== undefined, 'GC needs cni.dev/valid-attachments')
  const origin = originOf(configuration)
  for (const ipam of ownNamings(configuration.ipam))
    await keepOnly(calls, ipam, origin, valid ?? [])
}

async function keepOnly(
  calls: Calls,
  ipam: Options,
  origin: Origin,
  valid: readonly Attachment[],
): Promise<void> {
  const prefix = nodePrefix(ipam)
  // First of all, as what is taken after this read stays.
  const { holders, revision } = await readHolders(calls, prefix)
  const names = valid.map(attachment => attachmentName(prefix, attachment))
  const foreign = holders.filter(held => isForeign(held, origin))
  for (const { network, range } of await findPlaces(calls, ipam)) {
    // The rest of the network may serve another configuration, whose attachments are not listed.
    const outside = holders.filter(
      ({ network_id, value }) =>
        network_id === network.id && range !== null && !isInRange(range, value),
    )
    const keep = [...new Set([...names, ...[...outside, ...foreign].map(({ name }) => name)])]
    let after: string | undefined
    do {
      const body = { prefix, keep, revision, network_ids: [network.id], after }
      const { next } = await calls.call({ method: 'POST', path: '/api/v1/holders/keep', body })
      after = next ?? undefined
    } while (after !== undefined)
  }
}

/** Needs what ADD does: a majority, a valid token, the networks, and an address in each. */
export async function status(calls: Calls, { ipam }: Configuration): Promise<void> {
  try {
    for (const place of await findPlaces(calls, ipam)) {
      if ((await hasFreeAddress(calls, place)) || (await hasStickyPods(calls, ipam, place)))
        continue
      const { network, range } = place
      const what = range === null ? network.cidr : `the range ${range.first}-${range.last}`
      throw new Error(`${what} has no free address`)
    }
  } catch (error) {
    throw new CniError('unavailable', (error as Error).message)
  }
}

async function hasFreeAddress(calls: Calls, { network, range }: Place): Promise<boolean> {
  if (range !== null) return range.next_ip !== null
  const params = { id: network.id }
  const stats = await calls.call({ method: 'GET', path: '/api/v1/networks/{id}/stats', params })
  return stats.first_available !== null
}

/** They need no free address, and a runtime that is told of a failure would not start them again. */
async function hasStickyPods(calls: Calls, ipam: Options, { network }: Place): Promise<boolean> {
  for (const prefix of ipam.sticky ? ownNamings(ipam).map(podPrefix) : []) {
    const query = { prefix, network_id: network.id, limit: 1 }
    const { holders } = await calls.call({ method: 'GET', path: '/api/v1/holders', query })
    if (holders.length > 0) return true
  }
  return false
}

async function findPlaces(calls: Calls, { networks }: Options): Promise<Place[]> {
  const places = await Promise.all(
    networks.map(async ({ range, ...source }) => {
      const network = await findNetwork(calls, source)
      return { network, range: range === undefined ? null : await findRange(calls, network, range) }
    }),
  )
  for (const [position, { network }] of places.entries()) {
    const isFirst = places.findIndex(other => other.network.id === network.id) === position
    demand(isFirst, `ipam.networks has ${network.cidr} twice`)
  }
  return places
}

/** @returns all pages, with the revision of the first */
async function readHolders(calls: Calls, prefix: string) {
  const readPage = (after?: string) =>
    calls.call({ method: 'GET', path: '/api/v1/holders', query: { prefix, after } })
  let page = await readPage()
  const all = { revision: page.revision, holders: [...page.holders] }
  while (page.next !== null) {
    page = await readPage(page.next)
    all.holders.push(...page.holders)
  }
  return all
}

function isInRange({ first, last }: Pick<Api.Range, 'first' | 'last'>, ip: string): boolean {
  const family = isIPv6(first) ? 'ipv6' : 'ipv4'
  const list = new BlockList()
  list.addRange(first, last, family)
  return list.check(ip, family)
}
