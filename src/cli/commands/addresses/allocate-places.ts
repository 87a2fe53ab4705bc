// Where `ipam allocate` takes from: the options that say so, and the one or two places that they name.
import { type Command, Option } from 'commander'
import { type Api, type Client, RefusedError } from '../../../client/index.js'
import { UsageError } from '../../errors.js'
import { isHostName } from '../../host-names.js'
import { named } from '../../named-argument.js'
import {
  onlyRange,
  rangesMatching,
  readNetwork,
  resolveNetworkId,
  resolveNetworkIds,
} from '../../names.js'
import {
  addressFamilies,
  addressSpan,
  type Family,
  gathered,
  namesNetwork,
  prefixLength as parsePrefixLength,
  tagFilter,
  wholeNumber,
} from '../../parse.js'
import { hasHostBits } from '../../prefix-bits.js'

export type PlaceOptions = {
  readonly network?: readonly string[]
  readonly vrf?: string
  readonly range?: string
  readonly ip?: readonly string[]
  readonly count?: number
  readonly prefixLength?: number
  readonly tenant?: string
  readonly site?: string
  readonly role?: string
  readonly networkTags?: string
  readonly vlan?: number
  readonly parent?: string
  readonly family?: readonly Family[]
}

/** The fields of a request that say where to allocate. */
export type Place = Api.NewAllocation

const RANGE_ADVICE = '--network or --vrf, or a filter such as --site or --vlan'

export function withPlaceOptions(command: Command): Command {
  command
    .addArgument(
      named(
        '[address-or-network...]',
        'networks',
        'an address, as for --ip, or a network, as for --network',
      ),
    )
    .option(
      '-n, --network <id>',
      'network to allocate from, by id or CIDR; if repeated, the first with free space in each address family',
      gathered,
    )
    .addOption(
      new Option(
        '--range <name>',
        'range to allocate from, by name or id; --site and the other network filters choose among ranges with the same name',
      ).conflicts(['ip', 'count', 'prefixLength']),
    )
    .option('--vrf <name>', 'VRF to look up the networks, range or address in')
    .option('-k, --count <n>', 'number of consecutive addresses', wholeNumber)
    .option(
      '--ip <address>',
      'allocate this address (once per address family); with --network, also accepts a run such as 10.0.0.10-20',
      gathered,
    )
    .option(
      '--prefix-length <n>',
      'allocate an aligned block of this prefix length',
      parsePrefixLength,
    )
  const heading = 'Instead of --network, use the first matching network with free space:'
  for (const option of [
    ...['tenant', 'site', 'role'].map(
      label => new Option(`--${label} <name>`, `with this ${label}`),
    ),
    new Option('--network-tags <a,b>', 'with any of these tags').argParser(tagFilter),
    new Option('--vlan <number>', 'in this VLAN').argParser(wholeNumber),
    new Option('--parent <id|cidr>', 'inside this parent network, at any depth'),
    new Option(
      '--family <4,6>',
      'of this address family; 4,6 allocates a dual-stack pair atomically',
    ).argParser(addressFamilies),
  ])
    command.addOption(option.conflicts(['network', 'ip']).helpGroup(heading))
  return command
}

/** Adds the arguments to the options that they stand for. @throws UsageError */
export function withPlaceArguments<Options extends PlaceOptions>(
  words: readonly string[],
  options: Options,
): Options {
  if (words.length === 0) return options
  const networks = words.filter(namesNetwork)
  const ips = words.filter(word => !namesNetwork(word))
  const name = ips.find(isHostName)
  if (name !== undefined)
    throw new UsageError(
      `${name} is not an address or a network. Give a host name with --hostname, and separate the values of a list with commas`,
    )
  const masked = networks.find(hasHostBits)
  if (masked !== undefined)
    throw new UsageError(
      `${masked} is not a network. To allocate this address, leave out the mask: ipam allocate ${masked.split('/')[0]}`,
    )
  if (filteredPlaces(options) !== null)
    throw new UsageError(`${words[0]} cannot be used with a network filter, such as --site`)
  if (ips.length > 0 && options.range !== undefined)
    throw new UsageError(`${ips[0]} cannot be used with --range`)
  // The CIDR may be meant as a block inside --network, and then the next free address would be a surprise.
  if (networks.length > 0 && options.network !== undefined)
    throw new UsageError(
      `${networks[0]} cannot be used with --network; to allocate a block, use --prefix-length or --ip FIRST-LAST`,
    )
  return {
    ...options,
    ...(networks.length > 0 && { network: networks }),
    ...(ips.length > 0 && { ip: [...(options.ip ?? []), ...ips] }),
  }
}

/** @returns one place, or that for IPv4 and then that for IPv6 @throws UsageError, RefusedError */
export async function placesOf(client: Client, options: PlaceOptions): Promise<Place[]> {
  const { network: networks = [], vrf, range, count, prefixLength } = options
  if (range !== undefined) {
    if (networks.length > 1) throw new UsageError('--range takes only one --network')
    const filtered = filteredPlaces(options)
    if (filtered !== null) return rangePlaces(client, range, filtered)
    const ranges = await rangesMatching(client, range, { network: networks[0], vrf })
    return [{ range_id: onlyRange(range, ranges, RANGE_ADVICE).id }]
  }
  const places = filteredPlaces(options) ?? (await namedPlaces(client, options))
  if (places.length > 1 && prefixLength !== undefined)
    throw new UsageError('--prefix-length is for one family at a time')
  return places.map(place => ({ ...place, count, prefix_length: prefixLength }))
}

/** @returns null without a filter; --vrf alone is none */
function filteredPlaces(options: PlaceOptions): Place[] | null {
  const { vrf, tenant, site, role, networkTags, vlan, parent, family: families } = options
  const filter = { tenant, site, role, tags: networkTags, vlan_id: vlan, parent }
  if ([families, ...Object.values(filter)].every(value => value === undefined)) return null
  return (families?.toSorted() ?? [undefined]).map(family => ({
    network_filter: { ...filter, vrf, family },
  }))
}

/** For each place, the one range of that name in the networks that match its filter. @throws RefusedError */
async function rangePlaces(
  client: Client,
  name: string,
  filtered: readonly Place[],
): Promise<Place[]> {
  const places: Place[] = []
  for (const { network_filter: filter } of filtered) {
    const ranges = await rangesMatching(client, name, { vrf: filter?.vrf })
    const networkIds = new Set<string>()
    // A parent that is given by id determines the VRF.
    const vrfs = filter?.parent?.startsWith('net-') ? [filter.vrf] : ranges.map(({ vrf }) => vrf)
    for (const vrf of new Set(vrfs)) {
      const query = { ...filter, vrf, inherited: true }
      for (const { id } of await client.fetchAllPages('/api/v1/networks', query)) networkIds.add(id)
    }
    const matching = ranges.filter(range => networkIds.has(range.network_id))
    if (ranges.length > 0 && matching.length === 0) {
      const conditions = Object.entries({ ...filter })
        .filter(([, value]) => value !== undefined)
        .map(condition => condition.join(' '))
      throw new RefusedError(
        404,
        `there is no range ${name} in a network with ${conditions.join(' and ')}; see ipam range list`,
      )
    }
    places.push({ range_id: onlyRange(name, matching, RANGE_ADVICE).id })
  }
  return places
}

async function namedPlaces(client: Client, options: PlaceOptions): Promise<Place[]> {
  const { network: networks = [], ip: ips = [], vrf } = options
  if (networks.length <= 1 && ips.length <= 1) return [await placeOf(client, options)]
  const cidrs: string[] = []
  for (const name of networks)
    cidrs.push(
      name.includes('/')
        ? name
        : (await readNetwork(client, await resolveNetworkId(client, name, vrf))).cidr,
    )
  const places: Place[] = []
  for (const isIpv6 of [false, true]) {
    const network = networks.filter((_, index) => cidrs[index]?.includes(':') === isIpv6)
    const ip = ips.filter(text => text.includes(':') === isIpv6)
    if (ip.length > 0 && networks.length > 0 && network.length !== 1)
      throw new UsageError(`--ip ${ip[0]} needs exactly one --network of its family`)
    if (network.length + ip.length > 0)
      places.push(await placeOf(client, { ...options, network, ip }))
  }
  return places
}

/** The networks and addresses must be of one family. */
async function placeOf(
  client: Client,
  { network = [], ip: [ip, otherIp] = [], vrf }: PlaceOptions,
): Promise<Place> {
  if (otherIp !== undefined) throw new UsageError('--ip may be given only once for each family')
  const ids = await resolveNetworkIds(client, network, vrf)
  if (ids.length > 1) return { network_ids: ids }
  const span = ip === undefined ? null : addressSpan(ip)
  if (ids.length === 1) return { network_id: ids[0], ip: span?.first, end_ip: span?.last }
  if (span === null)
    throw new UsageError(
      'an address, a network or --range is required, as in: ipam allocate 10.0.0.0/24',
    )
  if (span.last !== undefined) throw new UsageError(`the run ${ip} needs --network`)
  return { ip: span.first, vrf }
}
