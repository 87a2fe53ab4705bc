// An import reserves a mentioned range address by address. These functions list and cancel such a range as a whole.
import { isIP } from 'node:net'
import { type Api, type Client, RefusedError } from '../../../client/index.js'
import { counted } from '../../confirm.js'
import { UsageError } from '../../errors.js'
import { readNetworks } from '../../output/network-columns.js'
import { type Output, show } from '../../output/output.js'
import { ipv6Digits } from '../../output/sorting.js'
import { type Rows, Spool } from '../../output/spool.js'
import { addressSpan, familyOf } from '../../parse.js'

const PATH = '/api/v1/reservations'
const IN_FLIGHT_MAX = 20

type Span = { readonly first: string; readonly last: string }
type Group = Record<keyof Span, Api.Reservation>

/** Joins the rows of each mentioned range. A script may search piped output for an address, so that stays complete. */
export function withRangesJoined(
  { format, columns, choice }: Output,
  rows: Rows<Api.Reservation>,
): Rows<Api.Reservation> {
  if (format !== 'table' || columns === null || choice !== null) return rows
  const joined = groupsOf(rows).map(({ first, last }) =>
    first === last ? first : { ...first, id: '', ip: `${first.ip}-${last.ip}` },
  )
  return new Spool<Api.Reservation>().add(joined)
}

function* groupsOf(rows: Rows<Api.Reservation>): Generator<Group> {
  let group: Group | undefined
  for (const row of rows) {
    const step = group && isSameMention(group.first, row) ? stepFrom(group, row) : null
    if (group && step) group[step] = row
    else {
      if (group) yield group
      group = { first: row, last: row }
    }
  }
  if (group) yield group
}

function isSameMention(a: Api.Reservation, b: Api.Reservation): boolean {
  const hasSameSource = a.reserved_by === b.reserved_by && a.reason === b.reason
  return a.kept === true && hasSameSource && a.network_id === b.network_id
}

/** The end of the group that the row extends. An undo brings reservations back in descending order. */
function stepFrom({ first, last }: Group, { ip }: Api.Reservation): keyof Span | null {
  if (numberOf(ip) === numberOf(last.ip) + 1n) return 'last'
  return numberOf(ip) === numberOf(first.ip) - 1n ? 'first' : null
}

/** @returns null if the text is not meant as a range; a host name may also contain a dash */
export function parseSpan(text: string): Span | null {
  const { first, last } = addressSpan(text)
  if (last === undefined || isIP(first) === 0) return null
  if (isIP(last) !== isIP(first) || text.includes('%')) return null
  if (numberOf(last) < numberOf(first)) throw new UsageError(`${last} comes before ${first}`)
  return { first, last }
}

/** Cancels the import reservations in the range, and leaves users' own reservations alone. */
export async function cancelSpan(
  { client, output }: { readonly client: Client; readonly output: Output },
  span: Span,
  vrf: string | undefined,
): Promise<void> {
  const ids = await findKept(client, span, vrf)
  const cancel = (id: string) =>
    client.call({ method: 'DELETE', path: `${PATH}/{id}`, params: { id } })
  for (let start = 0; start < ids.length; start += IN_FLIGHT_MAX)
    await Promise.all(ids.slice(start, start + IN_FLIGHT_MAX).map(cancel))
  await show(
    output,
    { cancelled: ids },
    () => `Cancelled ${counted(ids.length, 'import reservation')}.`,
  )
}

async function findKept(client: Client, { first, last }: Span, vrf?: string): Promise<string[]> {
  const isInside = (ip: string): boolean =>
    familyOf(ip) === familyOf(first) &&
    numberOf(first) <= numberOf(ip) &&
    numberOf(ip) <= numberOf(last)
  const inside = (await client.fetchAllPages(PATH)).filter(row => row.kept && isInside(row.ip))
  const networks = await readNetworks(client, new Set(inside.flatMap(row => row.network_id ?? [])))
  const vrfOf = (row: Api.Reservation) => networks.get(row.network_id)?.vrf
  const rows = inside.filter(row => vrf === undefined || vrfOf(row) === vrf)
  const name = `${first}-${last}`
  if (rows.length === 0)
    throw new RefusedError(404, `${name} has no import reservations; see ipam reservation list`)
  if (new Set(rows.map(vrfOf)).size > 1)
    throw new RefusedError(409, `${name} has import reservations in several VRFs; give --vrf`)
  return rows.map(row => row.id)
}

function numberOf(ip: string): bigint {
  if (familyOf(ip) === 4)
    return ip.split('.').reduce((sum, octet) => sum * 256n + BigInt(octet), 0n)
  // URL rewrites an embedded IPv4 address as hexadecimal groups.
  return BigInt(`0x${ipv6Digits(new URL(`http://[${ip}]`).hostname.slice(1, -1))}`)
}
