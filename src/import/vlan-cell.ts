// VLANs as people and other programs write them: `30`, `VLAN 30`, `web (30)`, `30 - web`.
import { short } from './fitting.js'

export type Vlan = {
  readonly id: number | null
  readonly name: string | null
  /** Why a non-empty cell yielded no VLAN. */
  readonly note?: string
}

const VLAN_MAX = 4094
const NONE: Vlan = { id: null, name: null }

export function readVlan(text: string): Vlan {
  if (text === '' || text === '0') return NONE
  const behind = /^(.*)\((\d+)\)$/.exec(text)
  const before = /^(?:vlan)?[\s:#–-]*(\d+)(?: ?[-–—:] ?(.+)| ?\((.+)\))?$/i.exec(
    text.replace(/\s+/g, ' '),
  )
  const id = Number(behind?.[2] ?? before?.[1] ?? Number.NaN)
  if (!(id >= 1 && id <= VLAN_MAX))
    return { ...NONE, note: `VLAN '${short(text)}' is not a number from 1 to ${VLAN_MAX}` }
  return { id, name: behind?.[1]?.trim() || before?.[2] || before?.[3] || null }
}
