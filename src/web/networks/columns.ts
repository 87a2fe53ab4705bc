// The optional columns of the network tree and their widths in px. `place` is a network's location.
import type { TextKey } from '../ui/i18n'
import { plainTags } from './labels'
import { type Network, type NetworkTreeData, networksIn } from './tree/tree'

/** The most useful come first, because a small window leaves out the last ones. */
export const columns = {
  free: { title: 'free', min: 98, max: 98, isNumber: true },
  vlan: { title: 'vlan', min: 50, max: 110, isNumber: false },
  gateway: { title: 'gateway', min: 116, max: 116, isNumber: false },
  site: { title: 'site', min: 40, max: 130, isNumber: false },
  role: { title: 'role', min: 40, max: 100, isNumber: false },
  tenant: { title: 'tenant', min: 40, max: 100, isNumber: false },
  status: { title: 'networkStatus', min: 40, max: 84, isNumber: false },
  source: { title: 'source', min: 40, max: 110, isNumber: false },
  place: { title: 'place', min: 40, max: 70, isNumber: false },
  tags: { title: 'tags', min: 40, max: 130, isNumber: false },
} as const satisfies Record<string, { title: TextKey; min: number; max: number; isNumber: boolean }>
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

/** In px: an average character of a name, the most that a name may claim, and the gap between columns. */
const NAME_CHARACTER_WIDTH = 7.6
const NAME_WIDTH_MAX = 160
const COLUMN_GAP = 12

/** These tell networks apart, so they get their room before the other optional columns. */
const namedColumns = ['vlan', 'site'] as const
type Widths = Readonly<Record<'cidr' | 'gateway' | (typeof namedColumns)[number], number>>

/**
 * What the longest CIDR, gateway, VLAN and site need, as a value that is cut looks like its neighbours.
 * @param marked the ids of the networks with a DHCP mark
 */
export function contentWidths({ byId }: NetworkTreeData, marked: ReadonlySet<string>): Widths {
  let cidr = 0
  let gateway = 0
  let vlan = 0
  let site = 0
  for (const { network, depth } of byId.values()) {
    const mark = network.hasDhcp || marked.has(network.id) ? MARK_WIDTH : 0
    cidr = Math.max(cidr, depth * LEVEL_WIDTH + network.cidr.length * CHARACTER_WIDTH + mark)
    gateway = Math.max(gateway, (network.gateway?.length ?? 0) * CHARACTER_WIDTH)
    vlan = Math.max(vlan, `${network.vlan ?? ''} ${network.vlanName ?? ''}`.length)
    site = Math.max(site, network.labelNames.site?.length ?? 0)
  }
  const nameWidth = (length: number): number =>
    Math.min(NAME_WIDTH_MAX, Math.ceil(length * NAME_CHARACTER_WIDTH))
  return { cidr: cidr + CONTROLS_WIDTH, gateway, vlan: nameWidth(vlan), site: nameWidth(site) }
}

/** The least and the greatest width of a column in px, of which the least prevails. null takes the room that is left. */
type Track = readonly [min: number, max: number | null]

/** The CSS `grid-template-columns` value: network, name and usage, then the chosen columns. */
export function templateOf(chosen: readonly Column[], isCompact: boolean, widths: Widths): string {
  const fixed = fixedTracks(chosen.length, isCompact, widths.cidr)
  const trackOf = (name: Column): Track => {
    const { min, max } = columns[name]
    return name === 'gateway' ? [Math.max(min, widths.gateway), min] : [min, max]
  }
  const all = [...fixed, ...chosen.map(trackOf)]
  const needed = all.reduce((sum, [min]) => sum + min + COLUMN_GAP, -COLUMN_GAP)
  const optional = chosen.map(name => {
    const named = namedColumns.find(each => each === name)
    if (named === undefined) return trackText(trackOf(name))
    const { min, max } = columns[named]
    // Its text is cut only if the row would otherwise be wider than the window.
    const share = `${min}px + (100% - ${needed}px) / ${namedColumns.length}`
    return `minmax(clamp(${min}px, ${share}, ${widths[named]}px), ${Math.max(max, widths[named])}px)`
  })
  return [...fixed.map(trackText), ...optional].join(' ')
}

const trackText = ([min, max]: Track): string =>
  `minmax(${min}px, ${max === null ? '1fr' : `${max}px`})`

function fixedTracks(optionalCount: number, isCompact: boolean, cidrWidth: number): Track[] {
  const tightCidr: Track = [Math.max(240, cidrWidth), 240]
  if (isCompact) return [tightCidr, [90, null], [110, 190]]
  if (optionalCount > ROOMY_COLUMNS_MAX) return [tightCidr, [130, null], [100, 150]]
  return [
    [Math.max(280, cidrWidth), 310],
    [150, null],
    [140, 300],
  ]
}
