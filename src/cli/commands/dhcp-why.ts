// ipam dhcp why: what the nodes answered a client, and why.
import { Command } from 'commander'
import type { Api } from '../../client/index.js'
import { contextOf, type ProcessIo, withListOptions } from '../context.js'
import { formatCell, isHumanReadable, showList } from '../output.js'
import { wholeNumber } from '../parse.js'
import { sortRows } from '../sorting.js'
import { localTime } from '../times.js'

const LIMIT = 20

export function whyCommand(io: ProcessIo): Command {
  const command = withListOptions(new Command('why'))
    .description('show what a client was answered, and why; the newest first')
    .argument('<mac>', 'in any notation')
    .option('--limit <count>', 'at most this many decisions', wholeNumber, LIMIT)
  return command.action(async (mac: string, { limit }: { limit: number }) => {
    const { client, output } = contextOf(command, io)
    const path = '/api/v1/dhcp/decisions'
    const answer = await client.call({ method: 'GET', path, query: { mac, limit } })
    const { decisions: rows, unreachable_nodes: unreachable } = answer
    const emptyText = `No node remembers a packet from ${formatCell(mac)} in a network that you may see. Check its cable, its VLAN and the relay, and ipam dhcp list.`
    // No table, which would cut the sentences short.
    if (isHumanReadable(output) && output.choice === null) {
      const sorted = output.sort === null ? rows : sortRows(rows, output.sort, [])
      output.write(`${sorted.map(textOf).join('\n') || emptyText}\n`)
    } else await showList(output, { answer, rows, rowsField: 'decisions', columns: [], emptyText })
    if (unreachable.length > 0)
      io.stderr(`Decisions may be missing: no answer from node ${unreachable.join(', ')}.\n`)
  })
}

function textOf(decision: Api.DhcpDecision): string {
  const { time, node_id: nodeId, cidr, relay, message, answer, ip, sentence } = decision
  const place = [`node ${nodeId}`, cidr, relay && `relay ${relay}`].filter(Boolean).join(', ')
  const exchange = `${message.toUpperCase()} -> ${answer?.toUpperCase() ?? 'no answer'}`
  return `${localTime(time)}  ${place}  ${exchange}${ip ? ` (${ip})` : ''}\n  ${formatCell(sentence)}`
}
