// What a DHCP server's clients lose by a row that was read well, but is refused or not applied.
import { type Clause, clause, type Loss, type Sentence, type ShownRow } from '../../import/index.js'
import { isDhcpField } from '../../ledger/index.js'
import { IMPORTED_TAG } from '../../lib/index.js'

/** `why` continues the effect. It was worded for the user who imported. */
export type ListedLoss = Loss & { readonly why?: Sentence }
type Row = Pick<ShownRow, 'row' | 'sheet' | 'type' | 'value'>

const DIFFERENCES: readonly Clause['code'][] = [
  'row-differs',
  'row-empty-here',
  'row-empty-in-file',
]

/** A loss that no line of a file stands for. */
export function generalLoss(effect: Clause, networks: Loss['networks']): Loss {
  const place = { file: null, row: null, statement: '' }
  return {
    kind: 'difference',
    ...place,
    effect,
    networks,
    clients: 'all',
    hosts: [],
    parts: ['any'],
  }
}

export function isServable({ type, value }: Row): boolean {
  return ['network', 'range', 'address', 'reservation'].includes(type) && /^[\d./-]+$/.test(value)
}

/** Whether the clause names a difference that stays, and that a client would notice. */
export function changesAnswer({ code, fields: { field, imported } }: Clause): boolean {
  if (code === 'row-gateway-unusable' || code === 'row-added-without') return true
  if (code === 'row-wire-needs-manage') return true
  if (!DIFFERENCES.includes(code)) return false
  const name = String(field)
  return (
    ['mac', 'other_macs', 'gateway'].includes(name) ||
    isDhcpField(name) ||
    imported === IMPORTED_TAG
  )
}

/** Whether it says that the host name here is not the file's. */
export function keepsOtherName({ code, fields }: Clause): boolean {
  return fields.field === 'hostname' && DIFFERENCES.includes(code)
}

/** The host still gets its address, at least by its first MAC. */
function isAboutSettings(why: Clause): boolean {
  const field = String(why.fields.field)
  return why.code === 'row-added-without' || field === 'other_macs' || isDhcpField(field)
}

/** @returns no clause if clients get what the row says */
export function whyNotApplied({ type, result, clauses }: ShownRow): Sentence {
  const exists = type === 'reservation' || clauses[0]?.code === 'row-exists'
  const isOnlyName = clauses[0]?.code === 'row-name-needs-zone'
  const isLost = result === 'refused' || (result === 'left-out' && !exists && !isOnlyName)
  return isLost ? clauses : clauses.filter(changesAnswer)
}

export function lossOfRow({ row, sheet, type, value }: Row, why: Sentence): ListedLoss {
  const place = { file: sheet, row, statement: `${type} ${value}`, why }
  if (type === 'network')
    return { ...generalLoss(clause('row-subnet-not-applied'), [value]), ...place }
  const networks = [value.includes('/') ? value : `${value.split('-')[0]}/32`]
  const loss = {
    ...generalLoss(clause('row-range-not-applied'), networks),
    ...place,
    parts: ['address' as const],
  }
  if (type !== 'address') return loss
  const hosts = [{ name: null, mac: null, ip: value }]
  const ofHost = { ...loss, effect: clause('row-host-differs'), clients: 'hosts' as const, hosts }
  if (why.every(keepsOtherName)) return { ...ofHost, parts: ['option-12'] }
  if (why.every(isAboutSettings)) return { ...ofHost, parts: ['any'] }
  return { ...ofHost, effect: clause('row-host-not-applied') }
}
