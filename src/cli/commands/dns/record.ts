// ipam record: the DNS records of a zone that no allocation gives.

import { Command } from 'commander'
import { type Api, type Client, RefusedError } from '../../../client/index.js'
import { type ConfirmOptions, checkOf, mayGoOn, withConfirmOptions } from '../../confirm.js'
import { contextOf, type ProcessIo, withClientOptions, withListOptions } from '../../context.js'
import { UsageError } from '../../errors.js'
import { named } from '../../named-argument.js'
import { type Column, formatCell, show, showList } from '../../output/output.js'
import { mapRows, Spool } from '../../output/spool.js'
import { parseTtl, type Ttl, ttlOf, ZONE_HELP } from './zone.js'

const PATH = '/api/v1/zones/{name}/records'
const NAME_HELP = 'such as www, *.apps, or @ for the zone itself'

type Row = Api.DnsRecord | Api.PublishedName
type Edits = {
  readonly name?: string
  readonly type?: string
  readonly data?: string[]
  readonly strings?: true
  readonly ttl?: Ttl
}

const columns: readonly Column<Row>[] = [
  { title: 'ID', value: row => ('id' in row ? row.id : row.allocation_id) },
  { title: 'NAME', value: row => row.name },
  { title: 'TYPE', value: row => row.type },
  { title: 'DATA', value: dataOf, text: true },
  { title: 'TTL', value: row => row.ttl, optional: true },
]

/** The server judges the type. */
const parseType = (text: string) => text.toUpperCase()
const recordText = (record: Api.DnsRecord) =>
  formatCell(`${record.name} ${record.type} ${dataOf(record)}`)

function dataOf(row: Row): string {
  const strings = 'strings' in row ? row.strings : null
  return strings?.map(text => JSON.stringify(text)).join(' ') ?? row.data
}

function withTerms(command: Command): Command {
  return withClientOptions(command)
    .option(
      '--ttl <seconds>',
      "TTL of all records with this name and type; 'zone' uses the zone's TTL",
      parseTtl,
    )
    .option('--strings', 'for a TXT record, store each data argument as a separate string')
}

/** The shell has taken the quotes from `0 issue "ca.example; a=b"`, so they are put back. */
function contentOf(type: string, words: readonly string[], isStrings = false) {
  if (isStrings) return { strings: [...words] }
  const isBare = (word: string) =>
    words.length > 1 && type !== 'TXT' && /^[^"]*\s[^"]*$|^$/.test(word)
  const isString = (at: number) =>
    type === 'CAA' || type === 'URI' ? at === 2 : ['HINFO', 'NAPTR', 'SPF'].includes(type)
  return {
    data: words.map((word, at) => (isString(at) && isBare(word) ? `"${word}"` : word)).join(' '),
  }
}

export function recordCommand(io: ProcessIo): Command {
  const group = new Command('record')
  for (const make of [addCommand, editCommand, listCommand, deleteCommand])
    group.addCommand(make(io))
  return group
}

function addCommand(io: ProcessIo): Command {
  const command = withTerms(new Command('add'))
    .description('add a record to a zone')
    .addArgument(named('<zone>', 'zones', ZONE_HELP))
    .argument('<name>', NAME_HELP)
    .argument('<type>', 'A, AAAA, CNAME, MX, SRV, TXT, PTR, NS, CAA, or any other', parseType)
    .argument('<data...>', 'such as 10.0.0.5, web-1, or 10 mail')
  return command.action(
    async (zone: string, name: string, type: string, words: string[], options: Edits) => {
      const { client, output } = contextOf(command, io)
      const body = {
        name,
        type,
        ...contentOf(type, words, options.strings),
        ttl: ttlOf(options.ttl),
      }
      const answer = await client.call({ method: 'POST', path: PATH, params: { name: zone }, body })
      await show(output, answer, record => `${recordText(record)} added as ${record.id}.`)
    },
  )
}

function editCommand(io: ProcessIo): Command {
  const command = withTerms(withTarget(new Command('edit')))
    .description('change a record atomically')
    .option('--name <name>', NAME_HELP)
    .option('--type <type>', 'new record type', parseType)
    .option('--data <data...>', 'new record data, as for ipam record add')
  return command.action(
    async (zone: string, name: string, type: string | undefined, edits: Edits) => {
      if (edits.strings && edits.data === undefined) throw new UsageError('--strings needs --data')
      if ([edits.name, edits.type, edits.data, edits.ttl].every(edit => edit === undefined))
        throw new UsageError('nothing to change; give --data, --ttl, --name or --type')
      const { client, output } = contextOf(command, io)
      const old = await findRecord(client, zone, { name, type })
      const content = edits.data && contentOf(edits.type ?? old.type, edits.data, edits.strings)
      const body = { name: edits.name, type: edits.type, ...content, ttl: ttlOf(edits.ttl) }
      const params = { name: zone, id: old.id }
      const answer = await client.call({ method: 'PATCH', path: `${PATH}/{id}`, params, body })
      await show(
        output,
        answer,
        record =>
          `${record.id} is now ${recordText(record)}${record.ttl === null ? '' : `, TTL ${record.ttl}`}.`,
      )
    },
  )
}

function withTarget(command: Command): Command {
  return command
    .addArgument(named('<zone>', 'zones', ZONE_HELP))
    .argument('<id-or-name>', `record-7, or a name ${NAME_HELP}`)
    .argument('[type]', 'record type; required if the name has several records', parseType)
}

function listCommand(io: ProcessIo): Command {
  const command = withListOptions(new Command('list'))
    .description("list a zone's records")
    .addArgument(named('<zone>', 'zones', ZONE_HELP))
    .option('-a, --all', 'include the host names that allocations publish in the zone')
  return command.action(async (zone: string, { all }: { all?: true }) => {
    const { client, output } = contextOf(command, io)
    const params = { name: zone }
    const rows = new Spool<Row>()
    for await (const page of client.fetchPages(PATH, {}, params)) rows.add(page)
    if (all)
      for await (const page of client.fetchPages('/api/v1/zones/{name}/names', {}, params))
        rows.add(page)
    const shown = all ? mapRows(rows, withFirstColumns) : rows
    await showList(output, { answer: shown, rows: shown, columns, emptyText: 'No records found.' })
  })
}

/** CSV has its columns in the order of the first row, and scripts count on those of names right after `created_at`. */
function withFirstColumns(row: Row): Row {
  if (!('id' in row)) return row
  const { strings, ttl, revision, ...first } = row
  const ofNames = { allocation_id: undefined, ip: undefined, network_id: undefined }
  return { ...first, ...ofNames, ...row }
}

function deleteCommand(io: ProcessIo): Command {
  const command = withConfirmOptions(
    withClientOptions(withTarget(new Command('delete'))),
  ).description('delete a record')
  return command.action(
    async (zone: string, name: string, type: string | undefined, options: ConfirmOptions) => {
      const { client, output } = contextOf(command, io)
      const record = await findRecord(client, zone, { name, type })
      const lines = [`This would delete ${recordText(record)}.`]
      const preview = async () => ({ answer: { deleted: record }, lines })
      const params = { name: zone, id: record.id }
      const request = { method: 'DELETE', path: `${PATH}/{id}`, params } as const
      if (!(await mayGoOn({ io, output }, options, preview, checkOf(client, request)))) return
      await client.call(request)
      await show(output, { deleted: record.id }, () => `${recordText(record)} deleted.`)
    },
  )
}

/** @throws RefusedError unless exactly one matches */
async function findRecord(
  client: Client,
  zone: string,
  { name, type }: { readonly name: string; readonly type: string | undefined },
): Promise<Api.DnsRecord> {
  const isNamed = ({ id, name: full, zone }: Api.DnsRecord) =>
    [id, full, `${full}.`, full === zone ? '@' : full.slice(0, -zone.length - 1)].includes(
      name.toLowerCase(),
    )
  const records = await client.fetchAllPages(PATH, {}, { name: zone })
  const found = records.filter(one => isNamed(one) && one.type === (type ?? one.type))
  const [record, ...others] = found
  if (record === undefined)
    throw new RefusedError(404, `${zone} has no such record ${name}; see ipam record list ${zone}`)
  if (others.length === 0) return record
  const matches = found.map(one => `${one.id} (${recordText(one)})`).join(', ')
  throw new RefusedError(409, `${name} has several records: ${matches}; give the id`)
}
