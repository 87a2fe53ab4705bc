// The free ranges of a network, and the blocks to suggest from them. `length` is a prefix length.
import {
  type Block,
  firstBlock,
  formatAddress,
  parseAddress,
  parseBlock,
  sizeOf,
  widthOf,
} from '../cidr'
import type { Network, TreeNode } from './tree'

/** Less than this between two hosts is not worth a row. */
const HOST_GAP_SIZE_MIN = 4n
/** How many lengths are offered beyond the suggested one. */
const SMALLER_CHOICES = 8
/** The usual sizes of a site and of a subnet. An empty network is offered the first that is smaller than it. */
const usualLengths = { 4: [16, 24], 6: [48, 64] }
/** A smaller empty network is taken to be for hosts. */
const PARENT_LENGTH_MAX = { 4: 20, 6: 63 }

type Span = { readonly start: bigint; readonly end: bigint }

export type Gap = Span & {
  readonly parent: Network
  readonly depth: number
  /** The suggested block's CIDR, and its prefix length. */
  readonly block: string
  readonly length: number
  /** How many blocks of that length fit. */
  readonly fits: bigint
}

const gapCache = new WeakMap<TreeNode, readonly Gap[]>()

/** Suggested blocks use the children's most common prefix length. A network of hosts has none. */
export function gapsOf(branch: TreeNode): readonly Gap[] {
  const found = gapCache.get(branch) ?? findGaps(branch)
  gapCache.set(branch, found)
  return found
}

/** The CIDRs of the network's children, whether or not the children are loaded. */
export function childBlocksOf({ network, children }: TreeNode): readonly Block[] {
  const loaded = children.map(child => child.network)
  return loaded.length < network.childCount ? (network.childBlocks ?? loaded) : loaded
}

function findGaps(branch: TreeNode): Gap[] {
  const { network, depth } = branch
  const children = childBlocksOf(branch)
  const { version } = network
  const usual = mostCommonLength(children) ?? firstSubnetLength(network)
  if (usual === undefined) return []
  const spans = network.isUsed ? joinedFreeBlocks(network) : spansBetween(network, children)
  return spans.map(({ start, end }) => {
    let length = usual
    while (firstBlock(version, start, end, length) === undefined) length++
    const first = firstBlock(version, start, end, length) as bigint
    const block = `${formatAddress(version, first)}/${length}`
    const fits = (end - first) / sizeOf(version, length)
    return { parent: network, depth: depth + 1, start, end, block, length, fits }
  })
}

function firstSubnetLength({ version, length }: Network): number | undefined {
  if (length > PARENT_LENGTH_MAX[version]) return undefined
  return usualLengths[version].find(usual => usual > length)
}

function joinedFreeBlocks({ freeBlocks }: Network): Span[] {
  const spans: Span[] = []
  for (const cidr of freeBlocks) {
    const { start, end } = parseBlock(cidr) as Block
    const before = spans.at(-1)?.end === start ? spans.pop() : undefined
    spans.push({ start: before?.start ?? start, end })
  }
  return spans.filter(({ start, end }) => end - start >= HOST_GAP_SIZE_MIN)
}

function spansBetween(network: Network, children: readonly Block[]): Span[] {
  const spans: Span[] = []
  let start = network.start
  for (const child of children) {
    if (child.start > start) spans.push({ start, end: child.start })
    start = child.end
  }
  if (network.end > start) spans.push({ start, end: network.end })
  return spans
}

function mostCommonLength(children: readonly Block[]): number | undefined {
  const lengths = new Map<number, number>()
  for (const { length } of children) lengths.set(length, (lengths.get(length) ?? 0) + 1)
  return [...lengths].sort((a, b) => b[1] - a[1])[0]?.[0]
}

/** The lengths of aligned blocks that fit, largest block first. They reach at least to that of a usual subnet. */
export function lengthChoices({ parent, start, end, length: suggested }: Gap): number[] {
  const { version } = parent
  const last = Math.max(suggested + SMALLER_CHOICES, ...usualLengths[version])
  const lengths: number[] = []
  for (let length = parent.length + 1; length <= Math.min(last, widthOf(version)); length++)
    if (firstBlock(version, start, end, length) !== undefined) lengths.push(length)
  return lengths
}

/** Where the gap's first aligned block of that length begins. */
export function firstBlockAddress(
  { parent: { version }, start, end }: Gap,
  length: number,
): string {
  return formatAddress(version, firstBlock(version, start, end, length) ?? start)
}

/** Whether the text is a CIDR without host bits that lies in the gap. */
export function isBlockOf({ parent, start, end }: Gap, cidr: string): boolean {
  const block = parseBlock(cidr)
  const address = parseAddress(cidr.slice(0, cidr.lastIndexOf('/')))
  if (block?.version !== parent.version || block.start !== address?.value) return false
  return start <= block.start && block.end <= end
}
