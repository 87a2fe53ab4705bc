// ipam rtrd: pools of route targets and route distinguishers. ipam number: pools of VLAN ids and AS numbers.

import { Argument, type Command, Option } from 'commander'
import type { Api } from '../../client/index.js'
import type { ProcessIo } from '../context.js'
import { wholeNumber } from '../parse.js'
import { type PoolFamily, poolFamilyCommand } from './pool-family.js'

/**
 * Describes the subcommands for one kind of pool. `creation`, `allocation` and `release` each add arguments to their
 * subcommand and return a function that builds the request body.
 */
type NumberFamily = PoolFamily<Api.NumberPool | Api.RtrdPool, Api.NumberClaim | Api.RtrdValue>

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
    { title: 'AVAILABLE', value: pool => pool.available_count },
    { title: 'DESCRIPTION', value: pool => pool.description, text: true },
  ],
  itemColumns: [
    { title: 'VALUE', value: row => row.value },
    { title: 'FOR', value: row => row.allocated_to, text: true },
    { title: 'SINCE', value: row => row.allocated_at, optional: true },
    { title: 'DESCRIPTION', value: row => row.description, text: true },
  ],
  rangeOf: pool => pool.format_display,
  valueOf: row => row.value,
  allocation: () => () => ({}),
  release: command => {
    command.argument('<value>', 'as it was allocated, such as 65000:1000')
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
  pools: 'VLAN ids or AS numbers',
  itemColumns: [
    { title: 'VALUE', value: row => row.value },
    { title: 'NAME', value: row => ('name' in row ? row.name : null), text: true, wide: true },
    ...shared.itemColumns.slice(1),
  ],
  allocation: command => {
    command.option('--value <number>', 'this number, instead of the lowest free one')
    command.option('--name <text>', 'a name for the number, such as the VLAN name')
    // Commander passes the options second to last, before the command itself.
    return args => {
      const { name, value } = args.at(-2) as { name?: string; value?: string }
      return { name, value }
    }
  },
  creation: command => {
    command.addArgument(new Argument('<type>').choices(['vlan', 'asn']))
    addRange(command, text => (ASDOT.test(text) ? text : wholeNumber(text)))
    command.option('--domain <name>', 'the layer-2 domain in which VLAN ids are unique')
    return ([type, first, last, options]) => {
      const { domain, description } = options as { domain?: string; description?: string }
      return {
        description,
        kind: type,
        admin_value: domain,
        range_start: first,
        range_end: last,
      }
    }
  },
}

export function routeCommand(io: ProcessIo): Command {
  return poolFamilyCommand(rtrdFamily, io)
}

export function numberCommand(io: ProcessIo): Command {
  return poolFamilyCommand(numberFamily, io)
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
