// ipam rtrd: pools of route targets and route distinguishers. ipam number: pools of VLAN ids, VNIs and AS numbers.

import { Argument, Command, Option } from 'commander'
import type { Api, Client } from '../../../client/index.js'
import { escapeControls } from '../../../lib/index.js'
import { saysYes } from '../../confirm.js'
import { contextOf, type ProcessIo, withClientOptions } from '../../context.js'
import { named } from '../../named-argument.js'
import { show } from '../../output/output.js'
import { textOrNull, wholeNumber } from '../../parse.js'
import { requireChange } from '../details.js'
import { type PoolFamily, poolFamilyCommand } from './pool-family.js'

/**
 * Describes the subcommands for one kind of pool. `creation`, `allocation` and `release` each add arguments to their
 * subcommand and return a function that builds the request body.
 */
type NumberFamily = PoolFamily<Api.NumberPool | Api.RtrdPool, Api.NumberClaim | Api.RtrdValue>

const DOMAIN_HELP = "layer-2 domain in which VLAN ids are unique; '' for the default domain"
const TWO_OCTET_ASN_MAX = 65_535
/** An AS number such as `1.10`. It is sent as text, and the server converts it. */
const ASDOT = /^\d+\.\d+$/

const shared: Omit<NumberFamily, 'command' | 'path' | 'pools' | 'creation'> = {
  items: 'values',
  poolColumns: [
    { title: 'NAME', value: pool => pool.name, text: true },
    { title: 'TYPE', value: pool => ('kind' in pool ? pool.kind : pool.pool_type) },
    { title: 'RANGE', value: pool => pool.format_display },
    { title: 'ALLOCATED', value: pool => pool.allocated_count },
    {
      title: 'AVAILABLE',
      value: pool => pool.available_count - (('kind' in pool && pool.bare_count) || 0),
    },
    { title: 'DESCRIPTION', value: pool => pool.description, text: true },
  ],
  itemColumns: [
    { title: 'VALUE', value: row => row.value },
    { title: 'OWNER', value: row => row.allocated_to, text: true },
    { title: 'SINCE', value: row => row.allocated_at, optional: true },
    { title: 'VRFS', value: row => row.vrfs?.map(({ name }) => name), sparse: true, text: true },
    { title: 'DESCRIPTION', value: row => row.description, text: true },
  ],
  rangeOf: pool => pool.format_display,
  valueOf: row => row.value,
  allocation: () => () => ({}),
  release: command => {
    command.argument('<value>', 'the allocated value, such as 65000:1000')
    return ([value]) => ({ value })
  },
}

const rtrdFamily: NumberFamily = {
  ...shared,
  command: 'rtrd',
  path: '/api/v1/rtrd-pools',
  pools: 'route targets or route distinguishers',
  creation: command => {
    command
      .addArgument(new Argument('<type>').choices(['rt', 'rd']))
      .argument('<administrator>', 'an ASN, or an IPv4 address')
    addRange(command, wholeNumber)
    command.addOption(
      new Option('-f, --format <n>', '0 two-octet ASN, 1 IPv4 address, 2 four-octet ASN').choices([
        '0',
        '1',
        '2',
      ]),
    )
    return ([type, administrator, first, last, options]) => {
      const { format, description } = options as { format?: string; description?: string }
      return {
        description,
        pool_type: type,
        format_type: format === undefined ? guessFormatType(String(administrator)) : Number(format),
        admin_value: administrator,
        range_start: first,
        range_end: last,
      }
    }
  },
}

const numberFamily: NumberFamily = {
  ...shared,
  command: 'number',
  path: '/api/v1/number-pools',
  pools: 'VLAN ids, VXLAN ids (VNIs) or AS numbers',
  guardsContents: true,
  poolColumns: [
    ...shared.poolColumns,
    {
      title: 'DOMAIN',
      value: pool => ('kind' in pool && pool.kind === 'vlan' ? pool.admin_value : null),
      optional: true,
    },
  ],
  askAbout: askForDomain,
  itemColumns: [
    { title: 'VALUE', value: row => row.value },
    { title: 'NAME', value: row => ('name' in row ? row.name : null), text: true },
    ...shared.itemColumns.slice(1),
  ],
  allocation: command => {
    command.option('--value <number>', 'allocate this number instead of the lowest free number')
    command.option('--name <text>', 'a name for the number, such as the VLAN name')
    // Commander passes the options second to last, before the command itself.
    return args => {
      const { name, value } = args.at(-2) as { name?: string; value?: string }
      return { name, value }
    }
  },
  creation: command => {
    command.addArgument(new Argument('<type>').choices(['vlan', 'vni', 'asn']))
    addRange(command, numberOrAsdot)
    command.option('--domain <name>', DOMAIN_HELP)
    return ([type, first, last, options]) => {
      const { domain, description } = options as { domain?: string; description?: string }
      return {
        description,
        kind: type,
        admin_value: textOrNull(domain),
        range_start: first,
        range_end: last,
      }
    }
  },
}

export function routeCommand(io: ProcessIo): Command {
  return poolFamilyCommand(rtrdFamily, io).addCommand(editCommand(rtrdFamily, io))
}

export function numberCommand(io: ProcessIo): Command {
  return poolFamilyCommand(numberFamily, io).addCommand(editCommand(numberFamily, io))
}

type EditOptions = {
  readonly first?: number | string
  readonly last?: number | string
  readonly description?: string
  readonly domain?: string
}

function editCommand(family: NumberFamily, io: ProcessIo): Command {
  const command = withClientOptions(new Command('edit'))
    .description('enlarge or shrink a pool, or change its other settings')
    .addArgument(named('<name>', family.command, 'name of the pool'))
    .option('--first <number>', 'new first number of the range', numberOrAsdot)
    .option('--last <number>', 'new last number of the range', numberOrAsdot)
    .option('-d, --description <text>')
  if (family === numberFamily) command.option('--domain <name>', DOMAIN_HELP)
  return command.action(async (name: string, options: EditOptions) => {
    const { client, output } = contextOf(command, io)
    const body = requireChange({
      description: textOrNull(options.description),
      admin_value: textOrNull(options.domain),
      range_start: options.first,
      range_end: options.last,
    })
    const pool = await client.call({
      method: 'PATCH',
      path: '/api/v1/number-pools/{name}',
      params: { name },
      body,
    })
    await show(output, pool, () => `Pool ${name} changed.`)
  })
}

/** A VLAN pool that overlaps another, and is not to share its ids, gets its name as its domain. */
async function askForDomain(
  pool: Api.NewNumberPool,
  client: Client,
  io: ProcessIo,
): Promise<object> {
  if (pool.kind !== 'vlan' || pool.admin_value !== undefined) return pool
  const others = (await client.fetchAllPages('/api/v1/number-pools', { kind: 'vlan' })).filter(
    other =>
      other.name !== pool.name &&
      other.admin_value === null &&
      other.range_start <= Number(pool.range_end) &&
      other.range_end >= Number(pool.range_start),
  )
  if (others.length === 0) return pool
  const names = escapeControls(others.map(({ name }) => name).join(', '))
  io.stderr(
    `This pool overlaps ${names}. If they share their VLAN ids, an id taken in one is taken in all.\nIf not, this pool gets a layer-2 domain of its own.\n`,
  )
  return (await saysYes(io, 'Share the ids?')) ? pool : { ...pool, admin_value: pool.name }
}

function numberOrAsdot(text: string): number | string {
  return ASDOT.test(text) ? text : wholeNumber(text)
}

function addRange(command: Command, parse: (text: string) => number | string): void {
  command
    .argument('<first>', 'first number of the range', parse)
    .argument('<last>', 'last number of the range', parse)
    .option('-d, --description <text>')
}

/** Guesses the format type from the administrator field: 0 = two-octet ASN, 1 = IPv4 address, 2 = four-octet ASN. */
function guessFormatType(administrator: string): number {
  if (ASDOT.test(administrator)) return 2
  if (administrator.includes('.')) return 1
  return Number(administrator) > TWO_OCTET_ASN_MAX ? 2 : 0
}
