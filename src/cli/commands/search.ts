// ipam search: finds addresses and networks, as the console's search does.

import { Command } from 'commander'
import type { Api } from '../../client/index.js'
import { contextOf, type ProcessIo, withListOptions } from '../context.js'
import { type Column, showList } from '../output.js'

/** The server's maximum number of results. */
const LIMIT = 100

/** In a narrow terminal, `text` columns are truncated first and `optional` ones are dropped. */
const columns: readonly Column<Api.SearchResult>[] = [
  { title: 'FOUND', value: row => row.ip ?? row.cidr },
  { title: 'STATE', value: row => (row.ip ? (row.taken?.state ?? 'free') : row.kind) },
  { title: 'VRF', value: row => row.vrf, optional: true },
  { title: 'HOSTNAME', value: row => row.taken?.hostname ?? null, text: true },
  {
    title: 'DESCRIPTION',
    value: row => (row.ip ? row.taken : row)?.description ?? null,
    text: true,
  },
]

export function searchCommand(io: ProcessIo): Command {
  const command = withListOptions(new Command('search')).argument(
    '<words...>',
    `parts of an address, name, MAC, description or tag; shows the best ${LIMIT} matches`,
  )
  return command.action(async (words: string[]) => {
    const { client, output } = contextOf(command, io)
    const query = { q: words.join(' '), limit: LIMIT }
    const rows = await client.call({ method: 'GET', path: '/api/v1/search', query })
    await showList(output, { answer: rows, rows, columns, emptyText: 'Nothing found.' })
  })
}
