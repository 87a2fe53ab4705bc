// ipam dhcp why: what the nodes answered a client, and why.

import { Command } from 'commander'
import type { Api } from '../../../client/index.js'
import { contextOf, type ProcessIo, withListOptions } from '../../context.js'
import { formatCell, isHumanReadable, showList } from '../../output/output.js'
import { sortRows } from '../../output/sorting.js'
import { localTime } from '../../output/times.js'
import { wholeNumber } from '../../parse.js'
import { matchedText } from './dhcp-rule-text.js'

const LIMIT = 20
const PATH = '/api/v1/dhcp/decisions'
/** Also what is meant as a MAC and is none, or is an IP address: the server says what is wrong with it. */
const NO_HOSTNAME = /:|^([-. ]*[\da-f]){12}$|^([\da-f]{1,2}-){4,}[\da-f]*$|^\d+(\.\d+){3}$/i
const ONLY_OWN =
  'You see only the decisions of your own networks. If the client may be in another, ask an admin.'

type Options = { readonly limit: number; readonly failures?: true }
type Query = Options & {
  readonly mac?: string
  readonly hostname?: string
  readonly per?: 'packet'
}

export function whyCommand(io: ProcessIo): Command {
  const command = withListOptions(new Command('why'))
    .description('show recent replies to a DHCP client and their reasons, newest first')
    .argument('[client]', 'a MAC in any notation, or a host name (default: all clients)')
    .option('--failures', 'only packets that got a NAK, or no answer from any node')
    .option('--limit <count>', 'maximum number of rows', wholeNumber, LIMIT)
  return command.action(async (who: string | undefined, { limit, failures }: Options) => {
    const { client, output } = contextOf(command, io)
    const query: Query = {
      ...(who !== undefined && (NO_HOSTNAME.test(who.trim()) ? { mac: who } : { hostname: who })),
      ...(failures && { failures }),
      // Programs get a row for each node.
      ...(isHumanReadable(output) && { per: 'packet' }),
      limit,
    }
    const answer = await client.call({ method: 'GET', path: PATH, query })
    const { decisions: rows, unreachable_nodes: unreachable } = answer
    const emptyText = emptyTextOf(query, answer)
    // No table, which would cut the sentences short.
    if (isHumanReadable(output) && output.choice === null) {
      const sorted = output.sort === null ? rows : sortRows(rows, output.sort, [])
      output.write(`${Array.from(sorted, row => textOf(row)).join('\n') || emptyText}\n`)
    } else await showList(output, { answer, rows, rowsField: 'decisions', columns: [], emptyText })
    if (rows.length === limit)
      io.stderr(`These are the latest ${limit}; --limit shows any earlier ones.\n`)
    if (answer.only_own_networks && isHumanReadable(output)) io.stderr(`${ONLY_OWN}\n`)
    if (unreachable.length > 0)
      io.stderr(`Decisions may be missing: no answer from node ${unreachable.join(', ')}.\n`)
  })
}

function emptyTextOf({ mac, hostname, failures }: Query, answer: Api.DhcpDecisions): string {
  const who = mac ?? hostname
  const from = who === undefined ? '' : ` from ${formatCell(who)}`
  const where = answer.only_own_networks ? ' in a network that you may see' : ''
  const none = `No node remembers a ${failures ? 'failed ' : ''}packet${from}${where}.`
  if (failures || answer.only_own_networks) return none
  if (hostname !== undefined) return `${none} Not every client sends its name: try its MAC address.`
  return `${none} Check ${mac ? 'its' : "the clients'"} cable, VLAN and relay, and ipam dhcp list.`
}

function textOf(decision: Api.DhcpDecision): string {
  const { time, mac, hostname, cidr, relay, message, answer, ip, sentence } = decision
  const who = [mac, hostname && formatCell(hostname)].filter(Boolean).join(' ')
  const place = [nodesText(decision), cidr, relay && `relay ${relay}`].filter(Boolean).join(', ')
  const expectsNone = message === 'release' || message === 'decline'
  const outcome = expectsNone ? '' : ` -> ${answer?.toUpperCase() ?? 'no answer'}`
  const exchange = `${message.toUpperCase()}${outcome}${ip ? ` (${ip})` : ''}`
  const rules = matchedText(decision)
  const why = rules ? `${sentence} Rules: ${rules}.` : sentence
  return `${localTime(time)}  ${who}  ${place}  ${exchange}\n  ${formatCell(why)}`
}

function nodesText({ node_id: nodeId, node_ids: nodeIds }: Api.DhcpDecision): string {
  return `node ${nodeId}${nodeIds.length > 1 ? ` (heard by ${nodeIds.join(', ')})` : ''}`
}
