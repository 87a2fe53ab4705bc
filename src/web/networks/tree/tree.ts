// Builds the tree of networks and free ranges. Pure, and fast enough to run on every keystroke.
import type { Api, NetworkInTree } from '../../api/types'
import { normalizeForSearch } from '../../ui/normalize'
import { type Block, parseAddress, parseBlock } from '../cidr'
import type { Labels } from '../labels'
import { type Gap, gapsOf } from './gaps'

/** A `Block` is a parsed CIDR: IP `version`, prefix `length`, `start` and exclusive `end`. */
export type Network = Block & {
  readonly id: string
  readonly cidr: string
  readonly vrf: string
  readonly name: string
  readonly gateway: string | null
  /** Whether hosts may also have its first and last address. */
  readonly isAllUsable: boolean
  readonly vlan: number | null
  readonly vlanName: string | null
  /** Its own, or else those that it inherits. */
  readonly labels: Labels
  /** The same labels as people typed them. */
  readonly labelNames: Labels
  readonly inherited: Api.InheritedLabels
  /** The network's location, unless it only repeats the name of its site. */
  readonly place: string | null
  readonly tags: readonly string[]
  /** The import source that owns it, and since when that source has not listed it. */
  readonly source: string | null
  readonly missingSince: string | null
  /** Hours that a released address is held before someone else can get it. */
  readonly hold: number
  readonly used: number
  readonly reserved: number
  readonly free: number
  /** The ledger's fullness. */
  readonly percent: number
  /** The free addresses that automatic allocation can use. */
  readonly freeOutsideRanges: number
  /** How full the space outside ranges is, if hosts have nearly filled it; otherwise null. */
  readonly percentOutsideRanges: number | null
  readonly ranges: readonly Api.RangeSpan[]
  /** Whether it has addresses or ranges of its own. */
  readonly isUsed: boolean
  /** The ledger's, if it is used and has inner networks. */
  readonly freeBlocks: readonly string[]
  /** Data for the usage bar: one hex digit per segment of the range, from 0 (empty) to f (full). */
  readonly strip: string
  /** The text that the filter matches against, lowercased and normalized by `normalizeForSearch`. */
  readonly words: string
  /** The id of the VLAN that it names. */
  readonly vlanRef: string | undefined
  readonly vrfId: string | undefined
  readonly hasDhcp: boolean
  readonly childCount: number
  /** The CIDRs of its children, if they were asked for. */
  readonly childBlocks: readonly Block[] | undefined
}
/** A node of the tree. */
export type TreeNode = {
  readonly network: Network
  readonly depth: number
  readonly parent: TreeNode | null
  /** Those that are loaded. */
  readonly children: TreeNode[]
}
/** Top-level networks by VRF, in address order. */
export type Roots = ReadonlyMap<string, readonly TreeNode[]>
/** The trees of all VRFs, with an index by network id. */
export type NetworkTreeData = {
  readonly roots: Roots
  readonly byId: ReadonlyMap<string, TreeNode>
  /** The hidden networks, which hold the addresses outside every network. */
  readonly outside: readonly Api.Network[]
}

const NONE_INHERITED: Api.InheritedLabels = {}

export function readNetwork(row: NetworkInTree): Network {
  const { version, length, start, end } = parseBlock(row.cidr) as Block
  const { id, cidr, vrf, tags, used, reserved, free, strip } = row
  const [name, vlan, place] = [row.description ?? '', row.vlan_id ?? null, row.location ?? null]
  const { inherited = NONE_INHERITED } = row
  const labels = {
    tenant: row.tenant ?? inherited.tenant,
    site: row.site ?? inherited.site,
    role: row.role,
    status: row.status,
  }
  const labelNames = row.label_names ? Object.assign({}, labels, row.label_names) : labels
  const vlanName = row.vlan?.name ?? null
  const repeatsSite = place === labelNames.site
  const vlanWords = vlan === null ? '' : `vlan ${vlan} ${vlanName ?? ''}`
  const slugs = Object.entries(labels).map(([key, slug]) => slug && `${key}=${slug}`)
  const words = [
    cidr,
    name,
    vrf,
    place,
    vlanWords,
    ...tags,
    ...slugs,
    ...Object.values(row.label_names ?? {}),
  ]
  // No spread: it is a hundred times slower in V8, and there are thousands of networks.
  return {
    version,
    length,
    start,
    end,
    id,
    cidr,
    vrf,
    name,
    gateway: row.gateway ?? null,
    isAllUsable: row.all_usable ?? false,
    vlan,
    vlanName,
    labels,
    labelNames,
    inherited,
    place: repeatsSite ? null : place,
    tags,
    source: row.source ?? null,
    missingSince: row.missing_since ?? null,
    hold: row.hold_hours ?? 0,
    used,
    reserved,
    free,
    percent: percentOf(row),
    freeOutsideRanges: Number(row.fullness?.free_outside_ranges ?? free),
    percentOutsideRanges: row.fullness?.percent_outside_ranges ?? null,
    ranges: row.ranges ?? [],
    isUsed: used + reserved > 0 || row.ranges !== undefined,
    freeBlocks: row.free_blocks ?? [],
    strip,
    words: normalizeForSearch(words.join(' ')),
    vlanRef: row.vlan?.id,
    vrfId: row.vrf_id,
    hasDhcp: row.dhcp ?? false,
    childCount: row.child_count ?? 0,
    childBlocks: row.child_cidrs?.map(child => parseBlock(child) as Block),
  }
}

/** Not rounded, so that a network with one address is not empty, nor one with one free address full. */
function percentOf({ fullness }: NetworkInTree): number {
  return fullness?.size ? (100 * Number(fullness.used)) / Number(fullness.size) : 0
}

/** @param networks sorted by VRF and address, parents before children */
export function buildNetworkTree(
  networks: readonly Network[],
  outside: readonly Api.Network[] = [],
): NetworkTreeData {
  const roots = new Map<string, TreeNode[]>()
  const byId = new Map<string, TreeNode>()
  let ancestors: TreeNode[] = []
  for (const network of networks) {
    const containsNetwork = ({ network: { vrf, version, end } }: TreeNode): boolean =>
      vrf === network.vrf && version === network.version && end > network.start
    ancestors = ancestors.filter(containsNetwork)
    const parent = ancestors.at(-1) ?? null
    const branch: TreeNode = { network, depth: ancestors.length, parent, children: [] }
    byId.set(network.id, branch)
    const siblings = parent?.children ?? roots.get(network.vrf)
    if (siblings) siblings.push(branch)
    else roots.set(network.vrf, [branch])
    ancestors.push(branch)
  }
  for (const { vrf } of outside) if (!roots.has(vrf)) roots.set(vrf, [])
  return { roots, byId, outside }
}

export { gapsOf }

export type Row =
  | {
      readonly kind: 'vrf'
      readonly key: string
      readonly vrf: string
      readonly isOpen: boolean
    }
  | {
      readonly kind: 'network'
      readonly key: string
      readonly branch: TreeNode
      readonly isOpen: boolean
      /** The row does not match the filter, but is an ancestor of one that does. */
      readonly isAncestorOnly: boolean
    }
  | { readonly kind: 'free'; readonly key: string; readonly gap: Gap }
  | { readonly kind: 'outside'; readonly key: string; readonly network: Api.Network }

export type View = {
  readonly collapsed: ReadonlySet<string>
  readonly filter: string
  /** Whether to show rows for free ranges. */
  readonly withFree: boolean
}

/** The rows to show. With a filter, these are the matches and their ancestors. */
export function rowsOf(
  { roots, outside }: NetworkTreeData,
  { collapsed, filter, withFree }: View,
): Row[] {
  const rows: Row[] = []
  const matches = matcherOf(filter)
  const isFiltered = filter.trim() !== ''
  const showsFree = withFree && !isFiltered

  /** Adds the branch's rows. @returns whether it or a network below it matches */
  const visit = (branch: TreeNode): boolean => {
    const { network, children } = branch
    const rowIndex = rows.length
    const isMatch = matches(network)
    const isOpen = isFiltered || childCountOf(branch) === 0 || !collapsed.has(network.id)
    rows.push({ kind: 'network', key: network.id, branch, isOpen, isAncestorOnly: !isMatch })
    let hasMatchBelow = false
    if (isOpen) {
      const gaps = showsFree ? [...gapsOf(branch)] : []
      const addGapsBefore = (address: bigint): void => {
        while (gaps[0] && gaps[0].start < address) rows.push(freeRow(gaps.shift() as Gap))
      }
      for (const child of children) {
        addGapsBefore(child.network.start)
        hasMatchBelow = visit(child) || hasMatchBelow
      }
      addGapsBefore(network.end)
    }
    if (!isMatch && !hasMatchBelow) rows.length = rowIndex
    return isMatch || hasMatchBelow
  }

  for (const [vrf, branches] of roots) {
    const rowIndex = rows.length
    const key = `vrf ${vrf}`
    const isOpen = isFiltered || !collapsed.has(key)
    rows.push({ kind: 'vrf', key, vrf, isOpen })
    if (isOpen) for (const branch of branches) visit(branch)
    for (const network of isOpen && !isFiltered ? outside : [])
      if (network.vrf === vrf) rows.push({ kind: 'outside', key: network.id, network })
    if (isFiltered && rows.length === rowIndex + 1) rows.length = rowIndex
  }
  return rows
}

function freeRow(gap: Gap): Row {
  return { kind: 'free', key: `free ${gap.parent.id} ${gap.start}`, gap }
}

/** All words must match, in any order. An address matches the networks that contain it. */
export function matcherOf(filter: string): (network: Network) => boolean {
  const address = parseAddress(filter.trim())
  if (address)
    return ({ version, start, end }) =>
      version === address.version && start <= address.value && address.value < end
  const words = normalizeForSearch(filter).split(/\s+/).filter(Boolean)
  // As one of every network's words, "active" would match whatever is typed of it.
  return network =>
    words.every(word =>
      word === 'status=active' ? !network.labels.status : network.words.includes(word),
    )
}

/** Also counts the children that are not loaded. */
export const childCountOf = ({ network, children }: TreeNode): number =>
  network.childCount || children.length

export const isFullyLoaded = ({ byId }: NetworkTreeData): boolean =>
  [...byId.values()].every(({ network, children }) => children.length >= network.childCount)

/** Ids of the networks at `depth` or deeper that have children. */
export function collapsibleIds(roots: Roots, depth: number): Set<string> {
  const keys = new Set<string>()
  const visit = (branch: TreeNode): void => {
    if (childCountOf(branch) > 0 && branch.depth >= depth) keys.add(branch.network.id)
    branch.children.forEach(visit)
  }
  for (const branches of roots.values()) branches.forEach(visit)
  return keys
}

/** The branch's ancestors, from the root to its parent. */
export function ancestorsOf(branch: TreeNode): TreeNode[] {
  const ancestors: TreeNode[] = []
  for (let ancestor = branch.parent; ancestor; ancestor = ancestor.parent)
    ancestors.unshift(ancestor)
  return ancestors
}

/** In tree order. */
export const networksIn = (tree: NetworkTreeData | undefined): Network[] =>
  Array.from(tree?.byId.values() ?? [], ({ network }) => network)
