// ipam record: the DNS records of a zone that no allocation gives.
import { Command } from 'commander'
import { type Api, type Client, RefusedError } from '../../client/index.js'
import { type ConfirmOptions, mayGoOn, withConfirmOptions } from '../confirm.js'
import { contextOf, type ProcessIo, withClientOptions, withListOptions } from '../context.js'
import { type Column, formatCell, show, showList } from '../output.js'
import { ZONE_HELP } from './zone.js'

const PATH = '/api/v1/zones/{name}/records'
const NAME_HELP = 'such as www, *.apps, or @ for the zone itself'

type Row = Api.DnsRecord | Api.PublishedName
type Type = Api.DnsRecord['type']

const columns: readonly Column<Row>[] = [
  { title: 'ID', value: row => ('id' in row ? row.id : row.allocation_id) },
  { title: 'NAME', value: row => row.name },
  { title: 'TYPE', value: row => row.type },
  { title: 'DATA', value: row => row.data, text: true },
]

/** The server judges the type. */
const parseType = (text: string) => text.toUpperCase() as Type
const recordText = ({ name, type, data }: Api.DnsRecord) => formatCell(`${name} ${type} ${data}`)

export function recordCommand(io: ProcessIo): Command {
  const group = new Command('record')
  for (const make of [addCommand, listCommand, deleteCommand]) group.addCommand(make(io))
  return group
}

function addCommand(io: ProcessIo): Command {
  const command = withClientOptions(new Command('add'))
    .description('add a record to a zone')
    .argument('<zone>', ZONE_HELP)
    .argument('<name>', NAME_HELP)
    .argument('<type>', 'A, AAAA, CNAME, MX, SRV or TXT', parseType)
    .argument('<data...>', 'such as 10.0.0.5, web-1, or 10 mail')
  return command.action(async (zone: string, name: string, type: Type, words: string[]) => {
    const { client, output } = contextOf(command, io)
    const body = { name, type, data: words.join(' ') }
    const answer = await client.call({ method: 'POST', path: PATH, params: { name: zone }, body })
    await show(output, answer, record => `${recordText(record)} added as ${record.id}.`)
  })
}

function listCommand(io: ProcessIo): Command {
  const command = withListOptions(new Command('list'))
    .description("list a zone's records")
    .argument('<zone>', ZONE_HELP)
    .option('-a, --all', 'also the names that allocations publish there')
  return command.action(async (zone: string, { all }: { all?: true }) => {
    const { client, output } = contextOf(command, io)
    const params = { name: zone }
    const rows: Row[] = [
      ...(await client.fetchAllPages(PATH, {}, params)),
      ...(all ? await client.fetchAllPages('/api/v1/zones/{name}/names', {}, params) : []),
    ]
    await showList(output, { answer: rows, rows, columns, emptyText: 'No records found.' })
  })
}

function deleteCommand(io: ProcessIo): Command {
  const command = withConfirmOptions(withClientOptions(new Command('delete')))
    .description('delete a record')
    .argument('<zone>', ZONE_HELP)
    .argument('<id-or-name>', `record-7, or a name ${NAME_HELP}`)
    .argument('[type]', 'if the name has several records', parseType)
  return command.action(
    async (zone: string, name: string, type: Type | undefined, options: ConfirmOptions) => {
      const { client, output } = contextOf(command, io)
      const record = await findRecord(client, zone, { name, type })
      const lines = [`This would delete ${recordText(record)}.`]
      const preview = async () => ({ answer: { deleted: record }, lines })
      if (!(await mayGoOn({ io, output }, options, preview))) return
      const params = { name: zone, id: record.id }
      await client.call({ method: 'DELETE', path: `${PATH}/{id}`, params })
      await show(output, { deleted: record.id }, () => `${recordText(record)} deleted.`)
    },
  )
}

/** @throws RefusedError unless exactly one matches */
async function findRecord(
  client: Client,
  zone: string,
  { name, type }: { readonly name: string; readonly type: Type | undefined },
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
