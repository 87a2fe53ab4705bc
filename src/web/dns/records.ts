// A zone's records, and the calls that change them, with undo.
import { call, callForRevision } from '../api/call'
import type { Entered, Request } from '../api/request'
import type { Api } from '../api/types'
import { t } from '../ui/i18n'
import { report } from './zones'

export type DnsRecord = Api.DnsRecord
/** As typed: the node checks the values. */
export type RecordFields = Entered<Api.NewDnsRecord>

const naturally = new Intl.Collator('en', { numeric: true }).compare

/** As the node sorts names: label by label from the right, with web-2 before web-10. */
export function sortRecords(records: readonly DnsRecord[]): DnsRecord[] {
  return records
    .map(record => ({ record, key: record.name.split('.').reverse().join(' ') }))
    .sort((a, b) => naturally(a.key, b.key) || naturally(lineOf(a.record), lineOf(b.record)))
    .map(({ record }) => record)
}

const lineOf = (record: DnsRecord): string =>
  `${record.name}. ${record.type} ${shownValueOf(record)}.`

export function filterRecords(records: readonly DnsRecord[], filter: string): DnsRecord[] {
  const words = filter.toLowerCase().split(/\s+/)
  return records.filter(record => words.every(word => lineOf(record).toLowerCase().includes(word)))
}

/** The data, or a TXT record's strings in quotes. */
export const shownValueOf = ({ data, strings }: DnsRecord): string =>
  strings?.map(string => `"${string}"`).join(' ') ?? data

export const isDelegation = ({ type, name, zone }: DnsRecord): boolean =>
  type === 'NS' && name !== zone

/** Without a final dot, a target of one label would be read as lying in the zone. */
export const dataToType = ({ type, data }: DnsRecord): string =>
  /^(CNAME|MX|SRV|NS|PTR)$/.test(type) && !data.includes('.') ? `${data}.` : data

export const titleOf = ({ name, type }: DnsRecord): string => `${name} ${type}`
const paramsOf = ({ zone, id }: DnsRecord) => ({ name: zone, id })

/** The node's undo also gives the other records of the name and type their TTL back. */
const undoOf = (revision: number) => (): Promise<unknown> =>
  call({ method: 'POST', path: '/api/v1/changes/{revision}/undo', params: { revision }, body: {} })

export async function createRecord(zone: string, fields: RecordFields): Promise<void> {
  const record = await call({
    method: 'POST',
    path: '/api/v1/zones/{name}/records',
    params: { name: zone },
    body: fields as Api.NewDnsRecord,
  })
  await report(t('itemCreated', { name: titleOf(record) }), undoOf(record.revision))
}

/** @throws Refusal if somebody has changed the record since `before` */
export async function changeRecord(before: DnsRecord, changes: RecordFields): Promise<void> {
  if (Object.keys(changes).length === 0) return
  const ifMatch = before.revision
  const after = await call(
    {
      method: 'PATCH',
      path: '/api/v1/zones/{name}/records/{id}',
      params: paramsOf(before),
      body: changes as Api.DnsRecordPatch,
    },
    { ifMatch },
  )
  // Another spelling of the same value changes nothing, and its revision is that of an older change.
  const undo = after.revision === before.revision ? undefined : undoOf(after.revision)
  await report(t('itemSaved', { name: titleOf(after) }), undo)
}

export const recordDeletionOf = (
  record: DnsRecord,
): Request<'DELETE', '/api/v1/zones/{name}/records/{id}'> => ({
  method: 'DELETE',
  path: '/api/v1/zones/{name}/records/{id}',
  params: paramsOf(record),
})

export async function deleteRecord(record: DnsRecord): Promise<void> {
  const revision = await callForRevision(recordDeletionOf(record))
  await report(t('itemDeleted', { name: titleOf(record) }), undoOf(revision))
}
