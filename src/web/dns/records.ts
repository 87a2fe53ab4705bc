// A zone's records, and the calls that change them, with undo.
import { Action } from '../api/action'
import { call } from '../api/call'
import type { Entered, Request } from '../api/request'
import type { Api } from '../api/types'
import type { Edit } from '../parts/useEdit'
import { t } from '../ui/i18n'
import { quoted, withOwnQuotesEscaped } from './quoted-text'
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
export const shownValueOf = ({ type, data, strings }: DnsRecord): string =>
  strings?.map(quoted).join(' ') ?? (type === 'TXT' ? withOwnQuotesEscaped(data) : data)

export const isDelegation = ({ type, name, zone }: DnsRecord): boolean =>
  type === 'NS' && name !== zone

/** Without a final dot, a target of one label would be read as lying in the zone. */
export function dataToType({ type, data }: DnsRecord): string {
  if (type === 'TXT') return withOwnQuotesEscaped(data)
  return /^(CNAME|MX|SRV|NS|PTR)$/.test(type) && !data.includes('.') ? `${data}.` : data
}

export const titleOf = ({ name, type }: DnsRecord): string => `${name} ${type}`
const paramsOf = ({ zone, id }: DnsRecord) => ({ name: zone, id })

export const recordCreationOf = (
  zone: string,
  fields: RecordFields,
): Request<'POST', '/api/v1/zones/{name}/records'> => ({
  method: 'POST',
  path: '/api/v1/zones/{name}/records',
  params: { name: zone },
  body: fields as Api.NewDnsRecord,
})

export async function createRecord(zone: string, fields: RecordFields): Promise<void> {
  const action = new Action()
  const record = await call(recordCreationOf(zone, fields), { action })
  await report(action, t('itemCreated', { name: titleOf(record) }))
}

export const recordChangeOf = (
  record: DnsRecord,
  changes: RecordFields,
): Request<'PATCH', '/api/v1/zones/{name}/records/{id}'> => ({
  method: 'PATCH',
  path: '/api/v1/zones/{name}/records/{id}',
  params: paramsOf(record),
  body: changes as Api.DnsRecordPatch,
})

export async function changeRecord(
  changes: RecordFields,
  { opened, ifMatch }: Edit<DnsRecord>,
): Promise<void> {
  const action = new Action()
  const after = await call(recordChangeOf(opened, changes), { action, ifMatch })
  await report(action, t('itemSaved', { name: titleOf(after) }))
}

export const recordDeletionOf = (
  record: DnsRecord,
): Request<'DELETE', '/api/v1/zones/{name}/records/{id}'> => ({
  method: 'DELETE',
  path: '/api/v1/zones/{name}/records/{id}',
  params: paramsOf(record),
})

export async function deleteRecord(record: DnsRecord): Promise<void> {
  const action = new Action()
  await call(recordDeletionOf(record), { action })
  await report(action, t('itemDeleted', { name: titleOf(record) }))
}
