// ipam pool: named pools of addresses that hand out aligned blocks.

import { Command, Option } from 'commander'
import type { Api } from '../../../client/index.js'
import { type DryRunOptions, showDryRun, withDryRunOption } from '../../confirm.js'
import { contextOf, type ProcessIo, withClientOptions } from '../../context.js'
import { named } from '../../named-argument.js'
import { formatFields, show } from '../../output/output.js'
import { prefixLength as parsePrefixLength, positiveNumber, textOrNull } from '../../parse.js'
import { requireChange } from '../details.js'
import { type PoolFamily, poolFamilyCommand } from './pool-family.js'

const STRATEGIES = ['first', 'best', 'last', 'least_recently_released', 'sparse'] as const

type EditOptions = DryRunOptions & {
  readonly cidr?: string
  readonly description?: string
  readonly strategy?: (typeof STRATEGIES)[number]
}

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
      .addOption(strategyOption())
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
      .argument('<prefix-length>', 'such as 30', parsePrefixLength)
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
  return poolFamilyCommand(addressPools, io).addCommand(editCommand(io))
}

function editCommand(io: ProcessIo): Command {
  const command = withClientOptions(new Command('edit'))
    .description('enlarge a pool, or change its other settings')
    .addArgument(named('<name>', 'pool', 'name of the pool'))
    .option(
      '--cidr <cidr>',
      'larger CIDR that contains the current one; the new space must be free',
    )
    .option('-d, --description <text>')
    .addOption(strategyOption())
  return withDryRunOption(command).action(async (name: string, options: EditOptions) => {
    const { client, output } = contextOf(command, io)
    const { cidr, description, strategy } = options
    const body = requireChange({ cidr, description: textOrNull(description), strategy })
    const path = '/api/v1/ip-pools/{name}'
    const request = { method: 'PATCH', path, params: { name }, body } as const
    if (options.dryRun)
      return showDryRun({ io, output }, async () => {
        await client.preview(request)
        const lines = [`This would change the pool ${name}:`, ...formatFields(body).split('\n')]
        return { answer: { name, ...body }, lines }
      })
    const pool = await client.call(request)
    await show(output, pool, () => `Pool ${name} changed: ${pool.cidr}.`)
  })
}

function strategyOption(): Option {
  return new Option('--strategy <name>', 'how the next free block is chosen').choices(STRATEGIES)
}
