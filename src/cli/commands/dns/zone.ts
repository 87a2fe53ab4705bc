// ipam zone: the DNS zones that the nodes answer for.
import { Command } from 'commander'
import type { Api } from '../../../client/index.js'
import { type ConfirmOptions, checkOf, mayGoOn, withConfirmOptions } from '../../confirm.js'
import { contextOf, type ProcessIo, withClientOptions, withListOptions } from '../../context.js'
import { UsageError } from '../../errors.js'
import { named } from '../../named-argument.js'
import {
  type Column,
  formatCell,
  formatFields,
  isHumanReadable,
  show,
  showList,
} from '../../output/output.js'
import { commaSeparated, wholeNumber } from '../../parse.js'
import { requireChange } from '../details.js'
import { keyCommand } from './zone-key.js'
import { pushCommand } from './zone-push.js'

const PATH = '/api/v1/zones'
export const ZONE_HELP = 'such as lab.example, or a CIDR for its reverse zone'

/** Not null, which commander would turn into an empty text. */
export type Ttl = number | 'zone'
export const parseTtl = (text: string): Ttl => (text === 'zone' ? text : wholeNumber(text))
export const ttlOf = (ttl: Ttl | undefined) => (ttl === 'zone' ? null : ttl)

type Settings = Pick<Api.ZonePatch, 'networks' | 'ttl' | 'ns' | 'contact' | 'secondaries'> & {
  readonly tsigKey?: string
  readonly serial?: number
  readonly nsTtl?: Ttl
}

const columns: readonly Column<Api.Zone>[] = [
  { title: 'NAME', value: zone => zone.name },
  { title: 'VRF', value: zone => zone.vrf, optional: true },
  { title: 'NETWORKS', value: zone => zone.networks, text: true },
  { title: 'TTL', value: zone => zone.ttl, optional: true },
  { title: 'RECORDS', value: zone => zone.record_count, optional: true },
  { title: 'SERIAL', value: zone => zone.serial, optional: true },
  { title: 'NS', value: zone => zone.ns, wide: true, text: true },
  { title: 'CONTACT', value: zone => zone.contact, wide: true },
  { title: 'SECONDARIES', value: zone => zone.secondaries, wide: true, text: true },
  { title: 'KEY', value: zone => zone.tsig_key, wide: true },
]

export function zoneCommand(io: ProcessIo): Command {
  const group = new Command('zone')
  for (const make of [addCommand, listCommand, showCommand, setCommand, deleteCommand, keyCommand])
    group.addCommand(make(io))
  return group.addCommand(pushCommand(io))
}

function newCommand(name: string, description: string): Command {
  return withClientOptions(new Command(name))
    .description(description)
    .addArgument(named('<zone>', name === 'add' ? null : 'zones', ZONE_HELP))
}

function withSettings(command: Command): Command {
  return command
    .option(
      '--networks <cidrs>',
      'publish the host names in these CIDRs, comma-separated',
      commaSeparated,
    )
    .option('--ttl <seconds>', 'how long resolvers may cache an answer', wholeNumber)
    .option('--ns <names>', 'name servers of the zone, comma-separated', commaSeparated)
    .option('--ns-ttl <seconds>', "TTL of the NS records; 'zone' uses the zone's --ttl", parseTtl)
    .option('--contact <name>', 'contact in the SOA record, such as hostmaster.lab.example')
    .option(
      '--secondaries <addresses>',
      'secondary servers that may transfer the zone, as IP or IP:PORT, comma-separated',
      commaSeparated,
    )
    .option(
      '--serial <number>',
      'SOA serial to continue from, such as that of the previous server',
      wholeNumber,
    )
    .option(
      '--tsig-key <name>',
      'require this TSIG key for zone transfers; its secret is read from IPAM_TSIG_SECRET',
    )
}

/** The secret is no argument, which would show in the process list. @throws UsageError */
function bodyOf({ tsigKey, ...options }: Settings, { environment }: ProcessIo): Api.ZonePatch {
  const { networks, ttl, ns, contact, secondaries } = options
  const body = {
    networks,
    ttl,
    ns,
    contact,
    secondaries,
    set_serial: options.serial,
    ns_ttl: ttlOf(options.nsTtl),
  }
  if (!tsigKey) return { ...body, tsig: tsigKey === '' ? null : undefined }
  const secret = environment.IPAM_TSIG_SECRET
  if (!secret) throw new UsageError("--tsig-key needs the key's secret in IPAM_TSIG_SECRET")
  return { ...body, tsig: { name: tsigKey, secret } }
}

function addCommand(io: ProcessIo): Command {
  const command = withSettings(newCommand('add', 'add a zone'))
    .option('--vrf <name>', "VRF of the zone's addresses (default: default)")
    .option('--reverse', 'also add the reverse zones of its networks')
  type Options = Settings & { vrf?: string; reverse?: true }
  return command.action(async (name: string, options: Options) => {
    const { client, output } = contextOf(command, io)
    const body = { name, vrf: options.vrf, reverse: options.reverse, ...bodyOf(options, io) }
    const zone = await client.call({ method: 'POST', path: PATH, body })
    const names = [zone.name, ...(zone.reverse_zones ?? [])]
    await show(output, zone, () => names.map(added => `Zone ${added} added.`).join('\n'))
    if (!isHumanReadable(output)) return
    const { listening } = await client.call({ method: 'GET', path: PATH })
    output.write(`${howToAsk(zone, listening[0])}\n`)
  })
}

function howToAsk({ name, networks, is_reverse }: Api.Zone, listening: string | undefined): string {
  if (listening === undefined)
    return 'This node does not serve DNS, as dns.listen is not set. Start it with, for example, IPAM_DNS_LISTEN=127.0.0.1:5300.'
  const [, address, port] = /^\[?(.*?)]?:(\d+)$/.exec(listening) ?? []
  const dig = `dig @${address}${port === '53' ? '' : ` -p ${port}`}`
  if (is_reverse) return `Ask with: ${dig} -x ADDRESS`
  if (networks.length > 0) return `Ask with: ${dig} HOSTNAME.${name}`
  return `Ask with: ${dig} ${name} SOA\nIt publishes no host names until it has --networks.`
}

function listCommand(io: ProcessIo): Command {
  const command = withListOptions(new Command('list')).description('list zones')
  return command.action(async () => {
    const { client, output } = contextOf(command, io)
    const { zones: rows } = await client.call({ method: 'GET', path: PATH })
    await showList(output, { answer: rows, rows, columns, emptyText: 'No zones found.' })
  })
}

function showCommand(io: ProcessIo): Command {
  const command = newCommand('show', 'show a zone, and any records omitted from zone transfers')
  return command.action(async (name: string) => {
    const { client, output } = contextOf(command, io)
    const zone = await client.call({ method: 'GET', path: `${PATH}/{name}`, params: { name } })
    await show(output, zone, formatZone)
  })
}

function formatZone({ left_out_records: leftOut, ...fields }: Api.Zone): string {
  const lines = leftOut.map(
    ({ id, name, type, reason }) =>
      `Transfers leave out ${name} ${type} (${id}): ${formatCell(reason)}`,
  )
  return [formatFields(fields), ...lines].join('\n')
}

function setCommand(io: ProcessIo): Command {
  const command = withSettings(newCommand('set', 'change a zone')).addHelpText(
    'after',
    "\nA list replaces the previous list. An empty value clears a setting: --secondaries ''",
  )
  return command.action(async (name: string, options: Settings) => {
    const { client, output } = contextOf(command, io)
    const body = requireChange(bodyOf(options, io))
    const target = { path: `${PATH}/{name}`, params: { name } } as const
    const answer = await client.call({ method: 'PATCH', ...target, body })
    await show(output, answer, zone => `Zone ${zone.name} changed.`)
  })
}

function deleteCommand(io: ProcessIo): Command {
  const command = withConfirmOptions(
    newCommand('delete', 'delete a zone that has no records or keys'),
  )
  return command.action(async (name: string, options: ConfirmOptions) => {
    const { client, output } = contextOf(command, io)
    const target = { path: `${PATH}/{name}`, params: { name } } as const
    const zone = await client.call({ method: 'GET', ...target })
    const preview = async () => {
      const lines = [`This would delete zone ${zone.name}, and its names would no longer resolve.`]
      return { answer: { deleted: zone }, lines }
    }
    const request = { method: 'DELETE', ...target } as const
    if (!(await mayGoOn({ io, output }, options, preview, checkOf(client, request)))) return
    await client.call(request)
    await show(output, { deleted: zone.id }, () => `Zone ${zone.name} deleted.`)
  })
}
