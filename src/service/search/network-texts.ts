// Narrows a search for networks or ranges with texts that are kept between requests. Like the search index, it only
// proposes candidates: each caller still applies its own rule to them.
import { addAbortListener } from 'node:events'
import {
  addressBits,
  type Cidr,
  formatCidr,
  type LabelKey,
  labelKeys,
  labelSlugOf,
  type Network,
  type NetworkGroup,
  type Span,
} from '../../ledger/index.js'
import { foldCase, valueAt } from '../../lib/index.js'
import { beginningSpans, type Reads } from '../../store/index.js'
import type { Access, Client } from '../access.js'
import { networksOverlapping } from '../exports/narrowing.js'
import { GroupSummaries, hasGroups } from '../networks/group-summaries.js'
import { inTreeOrder } from '../networks/tree-order.js'
import type { Service } from '../service.js'
import { sortInSlices } from '../sort-in-slices.js'
import { type NetworkCandidates, visitInSlices } from '../time-slicer.js'
import { searchableRange, textsOfNetwork } from './search-matcher.js'
import type { SearchTerms, SearchWord } from './search-terms.js'

/** A network with a longer text is a candidate for every search, so that the texts take little memory. */
const TEXT_CHARS_MAX = 2000
/** The text of such a network. No other text is empty, because each has a CIDR. */
const TOO_LONG = ''
const LINE_END = '\n'

type GroupText = {
  /** One line for each network of the group. */
  readonly lines: string
  /** Each word of the lines once. This is much shorter, so it rules the group out faster. */
  readonly vocabulary: string
  readonly hasLongText: boolean
}

const groupTexts = new GroupSummaries<GroupText>('description', textOfGroup)

/** Computes the texts ahead of the first search. A search that comes earlier computes those that are still missing. */
export async function prepareNetworkTexts(service: Service, signal: AbortSignal): Promise<void> {
  const onGone: Client['onGone'] = listener => {
    const subscription = addAbortListener(signal, () => listener(signal.reason))
    return () => subscription[Symbol.dispose]()
  }
  const access = service.as({ address: null, userAgent: null, onGone }, 0)
  await groupTexts.visit(access, () => {})
}

/**
 * The networks whose text has every word. The text covers a network's own fields, those of its ranges, its own and
 * inherited labels, and the names of its VRF and VLAN.
 * @param words in folded case, without white space
 */
export async function networksWithWords(
  access: Access,
  words: readonly string[],
): Promise<NetworkCandidates> {
  if (words.length === 0 || !hasGroups(access)) return null
  return byVrf(access, await findByText(access, words))
}

/** The networks that may match the terms, or have a range that may. */
export async function networksForTerms(
  access: Access,
  { words, vlanId }: SearchTerms,
): Promise<NetworkCandidates> {
  const required = words.filter(matchesOnlyAsText).map(({ text }) => text)
  if (vlanId !== null) required.push('vlan', String(vlanId))
  const [word] = words
  if (required.length > 0 || word === undefined || !hasGroups(access))
    return networksWithWords(access, required)
  const found = new Map<number, Network>()
  const add = (network: Network | null): void => {
    if (network !== null) found.set(network.id, network)
  }
  for (const text of word.type === 'mac' ? [word.text, word.mac] : [word.text])
    await visitInSlices(access, await findByText(access, [text]), add)
  await visitInSlices(access, networksNear(access.view.reads, spansOf(word)), add)
  return byVrf(access, [...found.values()])
}

async function byVrf(access: Access, networks: readonly Network[]): Promise<NetworkCandidates> {
  const lists = new Map<number, Network[]>()
  await visitInSlices(access, await sortInSlices(access, networks, inTreeOrder), network => {
    valueAt(lists, network.vrfId, []).push(network)
  })
  return lists
}

async function findByText(access: Access, words: readonly string[]): Promise<Network[]> {
  const distinctWords = [...new Set(words)]
  const hasWords = (text: string): boolean => distinctWords.every(word => text.includes(word))
  const found: Network[] = []
  await groupTexts.visit(access, ({ lines, vocabulary, hasLongText }, group) => {
    if (!hasLongText && !hasWords(vocabulary)) return
    for (const [at, line] of lines.split(LINE_END).entries())
      if (line === TOO_LONG || hasWords(line)) found.push(group[at] as Network)
  })
  return found
}

function textOfGroup(group: NetworkGroup, { view: { reads } }: Access): GroupText {
  const labelTexts = new Map<string, string>()
  const lines = group.map(network => textOf(network, reads, labelTexts))
  const joined = lines.join(LINE_END)
  const vocabulary = [...new Set(joined.split(/[ \n]/))].join(' ')
  return { lines: joined, vocabulary, hasLongText: lines.includes(TOO_LONG) }
}

/** @param labelTexts keeps the text of each label, because neighbouring networks share most of theirs */
function textOf(network: Network, reads: Reads, labelTexts: Map<string, string>): string {
  const { id, vrfId, subnet } = network
  let text = `${formatCidr(network)} ${reads.vrf(vrfId)?.name} ${textsOfNetwork(network).join(' ')}`
  if (typeof subnet?.vlanId === 'number')
    text += ` vlan ${subnet.vlanId} ${reads.plan.vlanOf(network)?.claim.name ?? ''}`
  for (const key of labelKeys) {
    const value = reads.plan.labelOf(id, key)
    if (value === null) continue
    const join = (): string => textsOfLabel(key, value, reads).join(' ')
    text += ` ${labelTexts.getOrInsertComputed(`${key}=${value}`, join)}`
  }
  for (const range of reads.plan.rangesOf(id)) {
    if (text.length > TEXT_CHARS_MAX) break
    const { label, texts } = searchableRange(range)
    text += ` ${label} ${texts.join(' ')}`
  }
  return text.length > TEXT_CHARS_MAX ? TOO_LONG : foldCase(text).replaceAll(LINE_END, ' ')
}

/** The network's own and inherited labels, each as a tag, with its slug, and by its title. */
export function labelTextsOf({ id }: Network, reads: Reads): string[] {
  return labelKeys.flatMap(key => {
    const value = reads.plan.labelOf(id, key)
    return value === null ? [] : textsOfLabel(key, value, reads)
  })
}

function textsOfLabel(key: LabelKey, value: string, reads: Reads): string[] {
  const tag = `${key}=${value}`
  const slug = labelSlugOf(value)
  const title = reads.catalogue().tagNamed(tag)?.details?.title
  return [tag, ...(slug === value ? [] : [`${key}=${slug}`]), ...(title ? [title] : [])]
}

function matchesOnlyAsText(word: SearchWord): boolean {
  return word.type === 'cidr' || (word.type === 'text' && spansOf(word).length === 0)
}

/** The addresses that the word is, or that begin with it. */
function spansOf(word: SearchWord): Span[] {
  const spans = beginningSpans(word.text)
  if (word.type !== 'address') return spans
  const { family, value } = word.address
  return [...spans, { family, first: value, last: value }]
}

/** Includes every network that overlaps a span. It also yields null, so that the caller can pause among empty VRFs. */
function* networksNear(reads: Reads, spans: readonly Span[]): Generator<Network | null> {
  const cidrs = spans.map(cidrAround)
  for (const { id } of reads.vrfs()) {
    yield null
    for (const cidr of cidrs) yield* networksOverlapping(reads, id, cidr)
  }
}

function cidrAround({ family, first, last }: Span): Cidr {
  const hostBits = first === last ? 0 : (first ^ last).toString(2).length
  const shift = BigInt(hostBits)
  return { family, first: (first >> shift) << shift, prefixLength: addressBits(family) - hostBits }
}
