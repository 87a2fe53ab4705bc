// ipam pool: named pools of addresses that hand out aligned blocks.

import { type Command, Option } from 'commander'
import type { Api } from '../../../client/index.js'
import type { ProcessIo } from '../../context.js'
import { positiveNumber, wholeNumber } from '../../parse.js'
import { type PoolFamily, poolFamilyCommand } from './pool-family.js'

const STRATEGIES = ['first', 'best', 'last', 'least_recently_released', 'sparse']

/**
 * Configures the subcommands that all kinds of pool share. `creation`, `allocation` and `release` each add their
 * arguments and return a function that builds the request body.
 */
const addressPools: PoolFamily<Api.IpPool, Api.Block> = {
  command: 'pool',
  path: '/api/v1/ip-pools',
  // `pools` and `items` are inserted into help texts.
  pools: 'addresses, from which aligned blocks are allocated',
  items: 'blocks',
  poolColumns: [
    { title: 'NAME', value: pool => pool.name, text: true },
    { title: 'CIDR', value: pool => pool.cidr },
    { title: 'ALLOCATED', value: pool => pool.allocated_count },
    { title: 'AVAILABLE', value: pool => pool.available_count },
    { title: 'DESCRIPTION', value: pool => pool.description, text: true },
  ],
  itemColumns: [
    { title: 'BLOCK', value: block => block.allocated_cidr },
    { title: 'OWNER', value: block => block.allocated_to, text: true },
    { title: 'SINCE', value: block => block.allocated_at, optional: true },
    { title: 'DESCRIPTION', value: block => block.description, text: true },
  ],
  rangeOf: pool => pool.cidr,
  valueOf: block => block.allocated_cidr,
  creation: command => {
    command
      .argument('<cidr>', 'such as 10.100.0.0/16; an existing network becomes a pool')
      .option('-d, --description <text>')
      .addOption(
        new Option('--strategy <name>', 'how the next free block is chosen').choices(STRATEGIES),
      )
    return ([cidr, options]) => {
      const { description, strategy } = options as { description?: string; strategy?: string }
      return {
        cidr,
        pool_type: String(cidr).includes(':') ? 'ipv6' : 'ipv4',
        description,
        strategy,
      }
    }
  },
  allocation: command => {
    command
      .argument('<prefix-length>', 'such as 30', wholeNumber)
      .option(
        '-T, --ttl-hours <n>',
        'release the block automatically after this many hours',
        positiveNumber,
      )
    return ([prefixLength, options]) => ({
      prefix_length: prefixLength,
      ttl_hours: (options as { ttlHours?: number }).ttlHours,
    })
  },
  release: command => {
    command.argument('<block>', 'exactly as it was allocated, such as 10.100.0.4/30')
    return ([block]) => ({ allocated_cidr: block })
  },
}

export function poolCommand(io: ProcessIo): Command {
  return poolFamilyCommand(addressPools, io)
}
