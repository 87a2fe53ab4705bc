// ipam search: finds addresses, ranges, VLANs and networks, as the console's search does.

import { Command } from 'commander'
import type { Api } from '../../client/index.js'
import { isUnknownParameter } from '../api.js'
import { contextOf, type ProcessIo, withListOptions } from '../context.js'
import { type Column, isHumanReadable, showList } from '../output.js'

/** The server's maximum number of results. */
const LIMIT = 100

/** In a narrow terminal, `text` columns are truncated first and `optional` ones are dropped. */
const columns: readonly Column<Api.SearchResult>[] = [
  { title: 'FOUND', value: foundText },
  { title: 'STATE', value: row => (row.ip ? (row.taken?.state ?? 'free') : row.kind) },
  { title: 'VRF', value: row => row.vrf, optional: true },
  {
    title: 'HOSTNAME',
    value: row => row.taken?.hostname ?? (row.range ?? row.vlan)?.name,
    text: true,
  },
  {
    title: 'DESCRIPTION',
    value: row => (row.ip ? row.taken : (row.range ?? row))?.description ?? null,
    text: true,
  },
]

function foundText({ ip, cidr, range, vlan }: Api.SearchResult): string | null {
  if (vlan !== undefined) return `${vlan.pool}/${vlan.number}`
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
    const kinds = isHumanReadable(output) ? 'address,range,vlan,network' : undefined
    const search = (kinds?: string) => {
      const query = { q: words.join(' '), limit: LIMIT, kinds }
      return client.callWithHeaders<Api.SearchResult[]>({
        method: 'GET',
        path: '/api/v1/search',
        query,
      })
    }
    const { answer: rows, link } = await search(kinds).catch(error => {
      if (isUnknownParameter(error, 'kinds')) return search()
      throw error
    })
    await showList(output, { answer: rows, rows, columns, emptyText: 'Nothing found.' })
    if (link !== '')
      io.stderr(`There are more than these ${rows.length}; add a word to narrow it.\n`)
  })
}
