// The optional columns of the network tree and their widths. `place` is a network's location.
import type { TextKey } from '../ui/i18n'
import { plainTags } from './labels'
import { type Network, type NetworkTreeData, networksIn } from './tree/tree'

/** The most useful come first, because a small window leaves out the last ones. */
export const columns = {
  free: { title: 'free', width: '98px', isNumber: true },
  vlan: { title: 'vlan', width: 'minmax(50px, 110px)', isNumber: false },
  gateway: { title: 'gateway', width: '116px', isNumber: false },
  site: { title: 'site', width: 'minmax(40px, 130px)', isNumber: false },
  role: { title: 'role', width: 'minmax(40px, 100px)', isNumber: false },
  tenant: { title: 'tenant', width: 'minmax(40px, 100px)', isNumber: false },
  status: { title: 'networkStatus', width: 'minmax(40px, 84px)', isNumber: false },
  source: { title: 'source', width: 'minmax(40px, 110px)', isNumber: false },
  place: { title: 'place', width: 'minmax(40px, 70px)', isNumber: false },
  tags: { title: 'tags', width: 'minmax(40px, 130px)', isNumber: false },
} as const satisfies { [name: string]: { title: TextKey; width: string; isNumber: boolean } }
export type Column = keyof typeof columns
export const allColumns = Object.keys(columns) as Column[]

const hasValue: { readonly [Name in Column]: (network: Network) => boolean } = {
  free: () => true,
  vlan: ({ vlan }) => vlan !== null,
  gateway: ({ gateway }) => gateway !== null,
  site: ({ labels }) => Boolean(labels.site),
  role: ({ labels }) => Boolean(labels.role),
  tenant: ({ labels }) => Boolean(labels.tenant),
  // A column in which every network is active says nothing.
  status: ({ labels }) => (labels.status ?? 'active') !== 'active',
  source: ({ source }) => source !== null,
  place: ({ place }) => Boolean(place),
  tags: ({ tags }) => plainTags(tags).length > 0,
}

export function columnsWithValues(tree: NetworkTreeData): Column[] {
  const networks = networksIn(tree)
  return allColumns.filter(name => networks.some(hasValue[name]))
}

const STORAGE_KEY = 'ipam.columns'

/** undefined if the user has not chosen any. */
export function rememberedColumns(): readonly Column[] | undefined {
  const saved = localStorage.getItem(STORAGE_KEY)?.split(' ')
  return saved && allColumns.filter(name => saved.includes(name))
}

export function rememberColumns(chosen: readonly Column[] | undefined): void {
  if (chosen) localStorage.setItem(STORAGE_KEY, chosen.join(' '))
  else localStorage.removeItem(STORAGE_KEY)
}

/** In px: a character of an address, a level of the tree, and the checkbox and arrow before a CIDR. */
const CHARACTER_WIDTH = 8
export const LEVEL_WIDTH = 18
const CONTROLS_WIDTH = 48
/** In px: the DHCP mark after a CIDR, on two lines. */
const MARK_WIDTH = 76

/** With more optional columns than this, the network and its usage bar give up their spare room. */
export const ROOMY_COLUMNS_MAX = 4

type Widths = { readonly cidr: number; readonly gateway: number }

/**
 * What the longest CIDR and gateway need, as an address that is cut looks like its neighbours.
 * @param marked the ids of the networks with a DHCP mark
 */
export function addressWidths({ byId }: NetworkTreeData, marked: ReadonlySet<string>): Widths {
  let [cidr, gateway] = [0, 0]
  for (const { network, depth } of byId.values()) {
    const mark = network.hasDhcp || marked.has(network.id) ? MARK_WIDTH : 0
    cidr = Math.max(cidr, depth * LEVEL_WIDTH + network.cidr.length * CHARACTER_WIDTH + mark)
    gateway = Math.max(gateway, (network.gateway?.length ?? 0) * CHARACTER_WIDTH)
  }
  return { cidr: cidr + CONTROLS_WIDTH, gateway }
}

/** The CSS `grid-template-columns` value: network, name and usage, then the chosen columns. */
export function templateOf(chosen: readonly Column[], isCompact: boolean, widths: Widths): string {
  const tightCidr = `max(240px, ${widths.cidr}px)`
  const fullPageColumns =
    chosen.length > ROOMY_COLUMNS_MAX
      ? `${tightCidr} minmax(130px, 1fr) minmax(100px, 150px)`
      : `minmax(max(280px, ${widths.cidr}px), 310px) minmax(150px, 1fr) minmax(140px, 300px)`
  const fixedColumns = isCompact
    ? `${tightCidr} minmax(90px, 1fr) minmax(110px, 190px)`
    : fullPageColumns
  const widthOf = (name: Column): string =>
    name === 'gateway' ? `max(${columns.gateway.width}, ${widths.gateway}px)` : columns[name].width
  return `${fixedColumns} ${chosen.map(widthOf).join(' ')}`
}
