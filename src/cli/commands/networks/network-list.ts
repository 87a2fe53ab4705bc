// ipam network list: for people a tree with each network's fullness, for programs the server's list.
import { Command, Option } from 'commander'
import type { Api, Client } from '../../../client/index.js'
import { contextOf, type ProcessIo, withListOptions } from '../../context.js'
import { type Column, isHumanReadable, showList } from '../../output/output.js'
import { readList } from '../../output/read-list.js'
import { sortByKey } from '../../output/sorting.js'
import { type Rows, Spool } from '../../output/spool.js'
import { addressFamily, type Family, nonEmpty, tagFilter, wholeNumber } from '../../parse.js'
import { prefixBits } from '../../prefix-bits.js'
import { NETWORKS_PATH } from './network-argument.js'
import { LABELS, type LabelOptions } from './network-fields.js'
import { fullnessText } from './network-text.js'

const NEARLY_FULL_PERCENT = 90

type Row = Api.Network & { readonly depth?: number }
type Options = LabelOptions & {
  vrf?: string
  cidr?: string
  allVrfs?: boolean
  tags?: string
  vlan?: number
  parent?: string
  family?: Family
  inherited?: boolean
}

const isNearlyFull = ({ percent, percent_outside_ranges: outside = 0 }: Api.Fullness): boolean =>
  Math.max(percent, outside) >= NEARLY_FULL_PERCENT

/** The indent is blank, so that a script can split a line at its spaces. */
const columnsOf = (hasSeveralVrfs: boolean): readonly Column<Row>[] => [
  { title: 'ID', value: network => network.id },
  { title: 'CIDR', value: ({ cidr, depth = 0 }) => `${'  '.repeat(depth)}${cidr}` },
  { title: 'VRF', value: network => network.vrf, wide: !hasSeveralVrfs },
  { title: 'TAGS', value: network => network.tags, text: true },
  { title: 'CREATED', value: network => network.created_at, optional: true, wide: true },
  { title: 'VLAN', value: network => network.vlan_id },
  { title: 'LOCATION', value: network => network.location, wide: true, text: true },
  { title: 'GATEWAY', value: network => network.gateway, optional: true },
  {
    title: 'FULL',
    value: ({ fullness }) => fullness && fullnessText(fullness),
    sortValue: network => network.fullness?.percent,
    colour: ({ fullness }) => (fullness && isNearlyFull(fullness) ? 'bad' : null),
  },
  { title: 'DESCRIPTION', value: network => network.description, text: true },
]

export function listCommand(io: ProcessIo): Command {
  const command = withListOptions(new Command('list'))
    .description('list the networks of a VRF as a tree, with their utilisation')
    .option('--vrf <name>', 'VRF to list (default: default; with --tenant, --site or --role, all)')
    .addOption(
      new Option('-A, --all-vrfs', 'list the networks of all VRFs').conflicts(['vrf', 'cidr']),
    )
    .option('--cidr <cidr>', 'only with this CIDR, in all VRFs unless one is named')
    .option('-t, --tags <a,b>', 'only with any of these tags; key=* matches any value', tagFilter)
    .option('--vlan <number>', 'only in this VLAN', wholeNumber)
    .option('--parent <id|cidr>', 'only subnets of this network, at any depth', nonEmpty)
    .option('--family <4|6>', 'only networks of this address family', addressFamily)
  for (const label of LABELS) command.option(`--${label} <name>`, `only with this ${label}`)
  command
    .option('--inherited', 'include networks that inherit the --tenant or --site (default)')
    .option('--no-inherited', 'only networks that have the --tenant or --site themselves')
  return command.action(async (options: Options) => {
    const { client, output } = contextOf(command, io)
    const { vrf, cidr, allVrfs, tenant, site, role, status, tags, vlan, parent, family } = options
    const filter = { cidr, tenant, site, role, status, tags, vlan_id: vlan, parent, family }
    const vrfs = allVrfs ? await vrfNames(client) : [vrf]
    const answer = new Spool<Api.Network>()
    for (const name of vrfs) {
      const query = { vrf: name, ...filter, inherited: options.inherited }
      await readList(client, { path: NETWORKS_PATH, query }, { into: answer })
    }
    const listedVrfs = [...new Set(Iterator.from(answer).map(network => network.vrf))]
    const columns = columnsOf(listedVrfs.length > 1)
    const isTree = isHumanReadable(output)
    const tree = isTree ? inTreeOrder(answer, listedVrfs) : answer
    const rows = isTree && output.sort === null ? withDepths(tree) : tree
    await showList(output, { answer, rows, columns, emptyText: 'No networks found.' })
    const isOfDefaultVrf =
      (vrf ?? cidr ?? parent ?? allVrfs ?? tenant ?? site ?? role) === undefined
    if (!isTree || output.columns === null || !isOfDefaultVrf) return
    if ((await vrfNames(client)).length > 1)
      io.stderr(`${output.paint.faint('This is VRF default; --all-vrfs shows the others too.')}\n`)
  })
}

async function vrfNames(client: Client): Promise<string[]> {
  return (await client.fetchAllPages('/api/v1/vrfs')).map(({ name }) => name)
}

/** Within each VRF by address, with parents before their children. */
function inTreeOrder(networks: Rows<Api.Network>, vrfs: readonly string[]): Rows<Row> {
  return sortByKey(
    networks,
    network => ({ vrf: vrfs.indexOf(network.vrf), bits: prefixBits(network.cidr) }),
    (a, b) => a.vrf - b.vrf || (a.bits < b.bits ? -1 : 1),
  )
}

function withDepths(networks: Rows<Row>): Rows<Row> {
  let ancestors: string[] = []
  const indented = Iterator.from(networks).map(network => {
    const path = `${network.vrf} ${prefixBits(network.cidr)}`
    ancestors = [...ancestors.filter(ancestor => path.startsWith(ancestor)), path]
    return { ...network, depth: ancestors.length - 1 }
  })
  return new Spool<Row>().add(indented)
}
