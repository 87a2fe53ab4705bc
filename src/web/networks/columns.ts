// The optional columns of the network tree and their widths. `place` is a network's location.
import type { TextKey } from '../look/i18n'

export const columns = {
  free: { title: 'free', width: '92px', isNumber: true },
  vlan: { title: 'vlan', width: '50px', isNumber: true },
  gateway: { title: 'gateway', width: '116px', isNumber: false },
  place: { title: 'place', width: '70px', isNumber: false },
  tags: { title: 'tags', width: '130px', isNumber: false },
} as const satisfies { [name: string]: { title: TextKey; width: string; isNumber: boolean } }
export type Column = keyof typeof columns
export const allColumns = Object.keys(columns) as Column[]

const STORAGE_KEY = 'ipam.columns'

export function rememberedColumns(): readonly Column[] {
  const saved = localStorage.getItem(STORAGE_KEY)?.split(' ')
  return allColumns.filter(name => (saved ? saved.includes(name) : name !== 'tags'))
}

export function rememberColumns(chosen: readonly Column[]): void {
  localStorage.setItem(STORAGE_KEY, chosen.join(' '))
}

/** The CSS `grid-template-columns` value: network, name and usage, then the chosen columns. */
export function templateOf(chosen: readonly Column[], isCompact: boolean): string {
  const fixedColumns = isCompact
    ? '240px minmax(90px, 1fr) 190px'
    : 'minmax(250px, 310px) minmax(150px, 1fr) minmax(180px, 340px)'
  return `${fixedColumns} ${chosen.map(name => columns[name].width).join(' ')}`
}
