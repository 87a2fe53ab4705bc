// ipam search: finds addresses, ranges, VLANs, networks, VRFs, AS numbers, route targets and DNS data, as the console's search does.

import { Command } from 'commander'
import type { Api } from '../../client/index.js'
import { contextOf, type ProcessIo, withListOptions } from '../context.js'
import { type Column, isHumanReadable, showList } from '../output/output.js'
import { localTime } from '../output/times.js'

/** The server's maximum number of results. */
const LIMIT = 100
const KINDS = 'address,range,vlan,network,zone,record,former,vrf,number'

/** In a narrow terminal, `text` columns are truncated first and `optional` ones are dropped. */
const columns: readonly Column<Api.SearchResult>[] = [
  { title: 'FOUND', value: foundText },
  {
    title: 'STATE',
    value: row => (row.ip ? (row.taken?.state ?? row.unusable ?? 'free') : row.kind),
  },
  { title: 'VRF', value: row => row.vrf, optional: true },
  {
    title: 'HOSTNAME',
    value: row =>
      (row.taken ?? row.former)?.hostname ?? (row.range ?? row.vlan ?? row.number)?.name,
    text: true,
  },
  {
    title: 'DESCRIPTION',
    value: descriptionOf,
    text: true,
  },
]

function descriptionOf(row: Api.SearchResult): string | null {
  const { record, former } = row
  if (record) return `${record.type} ${record.data}`
  if (former?.until) return `${former.state} ${localTime(former.until)}`
  return (row.ip ? row.taken : (row.range ?? row))?.description ?? null
}

function foundText({
  ip,
  cidr,
  range,
  vlan,
  zone,
  record,
  former,
  number,
  vrf_details: vrf,
}: Api.SearchResult): string | null {
  if (zone !== undefined) return record?.name ?? zone
  if (former !== undefined) return former.ip
  if (vlan !== undefined) return `${vlan.pool}/${vlan.number}`
  if (number !== undefined) return `${number.pool}/${number.value}`
  if (vrf !== undefined) return vrf.name
  return ip ?? (range === undefined ? cidr : `${range.first}-${range.last}`)
}

export function searchCommand(io: ProcessIo): Command {
  const command = withListOptions(new Command('search')).argument(
    '<words...>',
    `parts of an address, name, MAC, description or tag; shows the best ${LIMIT} matches`,
  )
  return command.action(async (words: string[]) => {
    const { client, output } = contextOf(command, io)
    // Programs expect a VRF in each result, which a VLAN does not have.
    const kinds = isHumanReadable(output) ? KINDS : undefined
    const { answer: rows, link } = await client.callWithHeaders<Api.SearchResult[]>({
      method: 'GET',
      path: '/api/v1/search',
      query: { q: words.join(' '), limit: LIMIT, kinds },
    })
    await showList(output, { answer: rows, rows, columns, emptyText: 'Nothing found.' })
    if (link !== '')
      io.stderr(`There are more than these ${rows.length}; add a word to narrow it.\n`)
  })
}
