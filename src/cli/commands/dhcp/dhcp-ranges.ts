// The ranges that `ipam dhcp set` is given, and the leases that a change of served ranges leaves outside.
import { isIPv4 } from 'node:net'
import type { Command } from 'commander'
import { type Api, type Client, RefusedError } from '../../../client/index.js'
import { counted, type Preview } from '../../confirm.js'
import { findRange, findRanges } from '../../names.js'
import { addressSpan } from '../../parse.js'

type Ends = { readonly first: string; readonly last: string }
/** `old` is the range that has these ends, or is widened to them; null if it is to be made. */
export type WantedRange = Ends & { readonly old: Api.Range | null }

const RANGE_PATH = '/api/v1/ranges/{id}'

const numberOf = (ip: string): number =>
  ip.split('.').reduce((sum, octet) => 256 * sum + Number(octet), 0)
const encloses = (outer: Ends, inner: Ends): boolean =>
  numberOf(outer.first) <= numberOf(inner.first) && numberOf(inner.last) <= numberOf(outer.last)

export function withLeaseQuestion(command: Command): Command {
  return command
    .option('-y, --yes', 'do not prompt if DHCP leases would be left outside the ranges')
    .option(
      '--dry-run',
      'count the leases that would be left outside the ranges, and change nothing',
    )
}

/** null if DHCP is off, or if there is no network around a range. */
export async function scopeOf(client: Client, id: string): Promise<Api.DhcpScope | null> {
  return client
    .call({ method: 'GET', path: '/api/v1/networks/{id}/dhcp', params: { id } })
    .catch(error => {
      if (error instanceof RefusedError && error.status === 404) return null
      throw error
    })
}

export async function previewRangeEdit(client: Client, edited: Api.Range): Promise<Preview> {
  const before = await servedRanges(client, await scopeOf(client, edited.network_id))
  const after = before.map(range => (range.id === edited.id ? edited : range))
  return previewRanges(client, edited.network_id, { before, after })
}

export async function servedRanges(
  client: Client,
  scope: Api.DhcpScope | null,
): Promise<Api.Range[]> {
  const all = scope === null ? [] : await findRanges(client, { network: scope.network_id })
  return all.filter(({ id }) => scope?.ranges.includes(id))
}

/** Ends that enclose one served range mean that range, widened. Changes nothing. */
export async function wantedRanges(
  client: Client,
  network: string,
  names: readonly string[],
  served: readonly Api.Range[],
): Promise<WantedRange[]> {
  const wanted: WantedRange[] = []
  for (const name of names)
    try {
      const old = await findRange(client, name, { network })
      wanted.push({ first: old.first, last: old.last, old })
    } catch (error) {
      const { first, last } = addressSpan(name)
      const isMissing = error instanceof RefusedError && error.status === 404
      if (!isMissing || last === undefined || !/^[\d.]+$/.test(first)) throw error
      const [old = null, other] = served.filter(range => encloses({ first, last }, range))
      wanted.push({ first, last, old: other === undefined ? old : null })
    }
  return wanted
}

/** Makes and widens the ranges for `serve`, and takes that back if anything is refused. */
export async function withRanges(
  client: Client,
  network: string,
  wanted: readonly WantedRange[],
  serve: (ids: string[]) => Promise<Api.DhcpScope>,
): Promise<Api.DhcpScope> {
  const [ids, undos]: [string[], (() => Promise<unknown>)[]] = [[], []]
  const move = (id: string, { first, last }: Ends): Promise<Api.Range> =>
    client.call({ method: 'PATCH', path: RANGE_PATH, params: { id }, body: { first, last } })
  try {
    for (const { old, ...ends } of wanted) {
      const body = { network_id: network, ...ends }
      const { id } = old ?? (await client.call({ method: 'POST', path: '/api/v1/ranges', body }))
      ids.push(id)
      if (old === null)
        undos.push(() => client.call({ method: 'DELETE', path: RANGE_PATH, params: { id } }))
      else if (!encloses(old, ends)) {
        await move(id, ends)
        undos.push(() => move(id, old))
      }
    }
    return await serve(ids)
  } catch (error) {
    if (!(error instanceof RefusedError)) throw error
    for (const undo of undos) await undo()
    throw withAdvice(error)
  }
}

/** Checks the requests with which `withRanges` would make and widen the ranges. */
export async function checkRanges(
  client: Client,
  network: string,
  wanted: readonly WantedRange[],
): Promise<void> {
  try {
    for (const { old, ...ends } of wanted)
      if (old === null)
        await client.check({
          method: 'POST',
          path: '/api/v1/ranges',
          body: { network_id: network, ...ends },
        })
      else if (!encloses(old, ends))
        await client.check({
          method: 'PATCH',
          path: RANGE_PATH,
          params: { id: old.id },
          body: ends,
        })
  } catch (error) {
    throw error instanceof RefusedError ? withAdvice(error) : error
  }
}

function withAdvice(error: RefusedError): RefusedError {
  if (error.reason === 'range-in-the-way')
    error.message += ' To move its ends: ipam range edit RANGE --first … --last …'
  return error
}

/** How many leases lie in the ranges before a change, and in none after it. */
export async function previewRanges(
  client: Client,
  id: string,
  { before, after }: Record<'before' | 'after', readonly Ends[]>,
): Promise<Preview> {
  const isValid = after.every(({ first, last }) => isIPv4(first) && isIPv4(last))
  const shrinks = isValid && before.some(old => !after.some(range => encloses(range, old)))
  const leases = shrinks
    ? await client.fetchAllPages('/api/v1/networks/{id}/dhcp/leases', {}, { id })
    : []
  const isIn = (ranges: readonly Ends[], ip: string): boolean =>
    ranges.some(range => encloses(range, { first: ip, last: ip }))
  const count = leases.filter(({ ip }) => isIn(before, ip) && !isIn(after, ip)).length
  const line =
    count === 0
      ? 'This would leave no lease outside the DHCP ranges.'
      : `This would leave ${counted(count, 'lease')} outside the DHCP ranges. Such a client must change its address at its next renewal.`
  return { answer: { leases_left_outside: count }, lines: [line], isHarmless: count === 0 }
}
