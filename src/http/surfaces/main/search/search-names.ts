// What /api/v1/search finds by name besides addresses: zones, records, and the addresses that a name or MAC once had.
import {
  DamagedHistoryError,
  keyOfName,
  macsOf,
  macsOfImage,
  parseAddress,
  type DnsRecord as RecordRow,
} from '../../../../ledger/index.js'
import {
  allPages,
  matchesRecord,
  onlyWord,
  type HostPeriod as Period,
  type Reads,
  type SearchTerms,
  visitInSlices,
  zoneSeenBy,
  zonesSeenBy,
} from '../../../../service/index.js'
import type { Call } from '../../../call.js'
import { withSignal } from '../../../call-signal.js'
import { DnsRecord } from '../dns/zone-views.js'
import { HostPeriod, hostOf } from '../history/host-history.js'
import { networkFields, type Result, siteField, writeResult } from './search-results.js'

/** Beyond this many records, only a whole name is found. */
const RECORDS_READ_MAX = 20_000
const PERIODS_MAX = 100

/** With `isCut`, there may be more. */
export type SomeResults = { readonly rows: readonly Result[]; readonly isCut: boolean }

/** The shortest name first, which is the one asked for if that is whole. */
export function findZones(call: Call, { words, vlanId }: SearchTerms): Result[] {
  if (vlanId !== null || words.length === 0) return []
  return zonesSeenBy(call.access)
    .filter(({ name }) => words.every(({ text }) => `${name}.`.includes(text)))
    .sort((a, b) => a.name.length - b.name.length)
    .map(
      ({ name }) =>
        () =>
          writeResult({ kind: 'zone', ...networkFields(null, null), zone: name }),
    )
}

/** Those with exactly that name come first. */
export async function findRecords(call: Call, terms: SearchTerms): Promise<SomeResults> {
  const { names } = call.view.reads
  const zoneNames = new Map(
    names.zoneIdsWithRecords().map(id => [id, zoneSeenBy(call.access, id)?.name]),
  )
  const named = names.recordsNamed(keyOfName(onlyWord(terms)?.text ?? ''))
  const found = new Map(Array.from(named, record => [record.id, record]))
  let readCount = 0
  function* candidates(): Generator<RecordRow> {
    for (const id of zoneNames.keys())
      for (const record of allPages(page => call.view.reads.names.recordPage(id, page))) {
        if (++readCount > RECORDS_READ_MAX) return
        yield record
      }
  }
  await visitInSlices(call.access, candidates(), record => {
    if (matchesRecord(record, terms)) found.set(record.id, record)
  })
  const rows = Array.from(found.values(), row => () => {
    const zone = zoneNames.get(row.zoneId) ?? ''
    const record = DnsRecord.toObject(row, zone)
    return writeResult({ kind: 'record', ...networkFields(null, null), zone, record })
  })
  return { rows, isCut: readCount > RECORDS_READ_MAX }
}

/** Each address once, with its latest period: a laptop may have had the same one every day. */
export async function findFormer(call: Call, q: string): Promise<SomeResults> {
  const query = { ...hostOf(q), vrfId: null, limit: PERIODS_MAX, isForSearch: true }
  const periods = await withSignal(call, signal =>
    call.view.searchIndex.periods(query, signal),
  ).catch(error => {
    // The other kinds need no history, and are still worth an answer.
    if (error instanceof DamagedHistoryError) return null
    throw error
  })
  if (periods === null) return { rows: [], isCut: true }
  const places = periods.map(({ image }) => `${image.vrf_id} ${image.ip}`)
  const rows = periods
    .filter((_, index) => places.indexOf(places[index] ?? '') === index)
    .flatMap(period => formerResults(call.view.reads, period))
  return { rows, isCut: periods.length === PERIODS_MAX }
}

/** None if the same host has the address again. The network is the one that has the address now. */
function formerResults(reads: Reads, period: Period): Result[] {
  const { vrf_id, ip, hostname } = period.image
  const [vrf, address] = [reads.vrf(Number(vrf_id)), parseAddress(String(ip))]
  const use = vrf && address && reads.plan.useOf(vrf.id, address)
  const now = use?.occupant?.kind === 'allocation' ? use.occupant.allocation : null
  if (
    now !== null &&
    now.hostname === hostname &&
    macsOf(now).join() === macsOfImage(period.image).join()
  )
    return []
  const network = use?.network ?? null
  const fields = { ...networkFields(network, vrf), ...siteField(reads, network) }
  return [
    () => writeResult({ kind: 'former', ...fields, former: HostPeriod.toObject(period, reads) }),
  ]
}
