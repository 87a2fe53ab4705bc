// VLANs as people and other programs write them: `30`, `30.0`, `VLAN 30`, `web (30)`, `30 - web`.

import { type Clause, clause } from '../clauses/clause.js'
import { excerptOf } from './field-limits.js'

export type Vlan = {
  readonly id: number | null
  readonly name: string | null
  /** Why a non-empty cell yielded no VLAN. */
  readonly note?: Clause
}

const VLAN_MAX = 4094
const NONE: Vlan = { id: null, name: null }

export function readVlan(cell: string): Vlan {
  if (cell === '') return NONE
  const text = cell.replace(/[０-９]/g, digit => digit.normalize('NFKC'))
  if (text === '0') return NONE
  const nameFirst = /^(.*)\((\d+)\)$/.exec(text)
  const idFirst = /^(?:vlan)?[\s:#–-]*(\d+)(?:[.,]0+)?(?: ?[-–—:] ?(.+)| ?\((.+)\))?$/i.exec(
    text.replace(/\s+/g, ' '),
  )
  const id = Number(nameFirst?.[2] ?? idFirst?.[1] ?? Number.NaN)
  if (!(id >= 1 && id <= VLAN_MAX))
    return { ...NONE, note: clause('row-not-vlan', { text: excerptOf(text), max: VLAN_MAX }) }
  return { id, name: nameFirst?.[1]?.trim() || idFirst?.[2] || idFirst?.[3] || null }
}
