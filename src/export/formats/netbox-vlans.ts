// CSV files of VLAN groups and VLANs, which NetBox must have before it takes a prefix that names one.
import { entryFieldText } from '../entry.js'
import { netboxFormat, textCells, vlanGroupOf } from './netbox.js'
import type { Cells } from './table.js'

const VLAN_NAME_MAX = 64
const SLUG_MAX = 100

/** Adds `text` to `taken`, cut to `lengthMax` characters and numbered if it is there already. */
function takeUnique(text: string, lengthMax: number, taken: Set<string>): string {
  for (let count = 1; ; count++) {
    const suffix = count === 1 ? '' : `-${count}`
    const start = [...text].slice(0, lengthMax - suffix.length).join('')
    const name = start.trim() + suffix
    if (taken.has(name)) continue
    taken.add(name)
    return name
  }
}

/** A group for each VLAN pool, and for the networks' VLANs. */
export const netboxVlanGroups = netboxFormat(
  ['network', 'pool', 'number'],
  ['name', 'slug', 'description', 'comments'],
  () => {
    const groups = new Map<string, Cells>()
    const slugs = new Set<string>()
    const slugOf = (name: string) => {
      const words = name.toLowerCase().match(/\w+/g) ?? ['vlans']
      return takeUnique(words.join('-'), SLUG_MAX, slugs)
    }
    return {
      rowsOf(entry) {
        const name = vlanGroupOf(entry)
        if (name !== null && entry.entry === 'pool') groups.set(name, textCells(entry))
        else if (name !== null && !groups.has(name)) groups.set(name, [null, null])
        return []
      },
      flush: () => [...groups].map(([name, texts]) => [name, slugOf(name), ...texts]),
    }
  },
)

export const netboxVlans = netboxFormat(
  ['network', 'number'],
  ['group', 'vid', 'name', 'status', 'description', 'comments'],
  () => {
    /** The VLANs of networks, which come first, that have no row yet. */
    const missing = new Map<string, { readonly group: string; readonly vid: string }>()
    const namesByGroup = new Map<string, Set<string>>()
    const rowOf = (group: string, vid: string, name: string | null, texts: Cells): Cells => {
      const names = namesByGroup.get(group) ?? new Set()
      namesByGroup.set(group, names)
      const uniqueName = takeUnique(name ?? `VLAN ${vid}`, VLAN_NAME_MAX, names)
      return [group, vid, uniqueName, 'active', ...texts]
    }
    return {
      rowsOf(entry) {
        const [group, vid] = [vlanGroupOf(entry), String(entry.vlan ?? entry.number)]
        if (group === null) return []
        if (entry.entry === 'network') {
          missing.set(`${vid} ${group}`, { group, vid })
          return []
        }
        missing.delete(`${vid} ${group}`)
        return [rowOf(group, vid, entryFieldText(entry, 'name'), textCells(entry))]
      },
      flush: () =>
        [...missing.values()].map(({ group, vid }) => rowOf(group, vid, null, [null, null])),
    }
  },
)
