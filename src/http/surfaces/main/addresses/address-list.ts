// A whole network's own addresses as a filtered list, and how many there are in each state.

import { Type } from '@sinclair/typebox'
import { formatAddress, lastAddress, type Network } from '../../../../ledger/index.js'
import {
  indexTerms,
  type Occupant,
  occupantMatcher,
  occupantPages,
  type Reads,
  rangeOfOccupant,
  searchTerms,
  visitInSlices,
} from '../../../../service/index.js'
import { jsonWriter } from '../../../answer/json-writer.js'
import { addExactTexts, largeCount, withExactSchemas } from '../../../answer/large-counts.js'
import { noExtraFields } from '../../../answer/schema-parts.js'
import { AddressCursors } from '../../../lists/address-cursors.js'
import { cursorParameter } from '../../../lists/key-cursors.js'
import { defineRoute, type Route } from '../../../route.js'
import { requireAddressIn } from '../networks/network-addresses.js'
import { findNetwork } from './lookups.js'
import { presentTaken, presentTakenWithSource, TakenAddress, takenStates } from './taken-address.js'

const LIMIT = 100
const LIMIT_MAX = 1000
const SOON_MS = 3 * 86_400_000
/** Counting reads every occupant, and the console counts again after each change. */
const COUNTED_MAX = 20_000

const states = ['free', 'soon', 'lease', ...takenStates] as const
type State = (typeof states)[number]
type Taken = ReturnType<typeof presentTaken>

const AddressList = Type.Object(
  {
    taken: Type.Array(TakenAddress),
    free: Type.Array(Type.Object({ first: Type.String(), last: Type.String() }, noExtraFields), {
      description: 'Free stretches, those in ranges too. None with `q` or another `state`.',
    }),
    next: Type.String({ nullable: true, description: '`from` of the next page; null at the end.' }),
  },
  { title: 'AddressList', ...noExtraFields },
)
const writeList = jsonWriter(AddressList)
const cursors = new AddressCursors('address-list', ['from'])

const listAddresses = defineRoute({
  method: 'GET',
  paths: ['/api/v1/networks/:id/address-list'],
  id: 'listNetworkAddresses',
  tag: 'Networks',
  summary: "List and filter a whole network's addresses",
  description: 'Excludes those in child networks.',
  permission: 'read',
  scoped: true,
  reads: true,
  query: Type.Object({
    q: Type.Optional(
      Type.String({
        maxLength: 200,
        description:
          'Words that must all be in the address, name, MAC, owner, description or tags.',
      }),
    ),
    state: Type.Optional(
      Type.String({
        enum: [...states],
        description:
          'soon: ends within three days, and is no DHCP lease. used includes soon, lease and conflict.',
      }),
    ),
    from: Type.Optional(Type.String({ maxLength: 64, description: 'Where the page starts.' })),
    limit: Type.Optional(Type.Integer({ minimum: 1, maximum: LIMIT_MAX, default: LIMIT })),
    cursor: cursorParameter,
  }),
  answers: { 200: { description: 'A page, in address order.', schema: AddressList } },
  handle: async (call, { query }) => {
    const { reads } = call.view
    const network = findNetwork(call)
    const { state, limit = LIMIT } = query
    const q = query.q?.trim() ?? ''
    const from =
      cursors.read(query, network) ??
      (query.from === undefined ? network.first : requireAddressIn(network, query.from))
    const matches = matcherOf(q, state, call.app.nowMs())
    const found: Occupant[] = []
    const isDone = () => state === 'free' || found.length > limit
    await visitInSlices(call.access, occupantsUntil(reads, network, from, isDone), occupant => {
      if (matches(occupant)) found.push(occupant)
    })
    const listsFree = q === '' && (state ?? 'free') === 'free' && !network.isOutside
    const free = listsFree ? reads.freeRanges(network.id, from, limit + 1) : []
    const starts = [...found.map(rangeOfOccupant), ...free].map(({ first }) => first)
    const next = starts.sort((a, b) => (a < b ? -1 : 1))[limit]
    const isOnPage = ({ first }: { readonly first: bigint }) => next === undefined || first < next
    const text = (address: bigint) => formatAddress(network.family, address)
    const body = writeList({
      taken: found
        .filter(occupant => isOnPage(rangeOfOccupant(occupant)))
        .map(occupant => presentTakenWithSource(occupant, call.view.reads)),
      free: free
        .filter(isOnPage)
        .map(({ first, last }) => ({ first: text(first), last: text(last) })),
      next: next === undefined ? null : text(next),
    })
    return { status: 200, body, headers: cursors.headers(call, network, next, limit) }
  },
})

const count = Type.Optional(largeCount())
const AddressCounts = Type.Object(
  {
    counts: Type.Object(
      withExactSchemas({
        free: count,
        used: count,
        soon: count,
        lease: count,
        conflict: count,
        reserved: count,
        block: count,
        held: count,
        gateway: count,
      }),
      {
        description: `Addresses in each state; only free if there are over ${COUNTED_MAX} entries.`,
        ...noExtraFields,
      },
    ),
    next_ip: Type.String({
      nullable: true,
      description: 'The address that the network hands out next; never one of a range.',
    }),
  },
  { title: 'AddressCounts', ...noExtraFields },
)
const writeCounts = jsonWriter(AddressCounts)

const countAddresses = defineRoute({
  method: 'GET',
  paths: ['/api/v1/networks/:id/address-counts'],
  id: 'countNetworkAddresses',
  tag: 'Networks',
  summary: "Count a network's addresses by state",
  description: 'Excludes those in child networks.',
  permission: 'read',
  scoped: true,
  reads: true,
  answers: { 200: { description: 'The counts.', schema: AddressCounts } },
  handle: async call => {
    const { reads } = call.view
    const network = findNetwork(call)
    const nowMs = call.app.nowMs()
    const sums = new Map<State, bigint>(states.map(state => [state, 0n]))
    let seen = 0
    const addressCount = reads.claimCount(network.id, 'address')
    const isTooMany = () => Math.max(seen, addressCount) > COUNTED_MAX
    const occupants = occupantsUntil(reads, network, network.first, isTooMany)
    await visitInSlices(call.access, occupants, occupant => {
      const { first, last } = rangeOfOccupant(occupant)
      seen += 1
      for (const state of statesOf(presentTaken(occupant), nowMs))
        sums.set(state, (sums.get(state) ?? 0n) + last - first + 1n)
    })
    const free = reads.plan.fullness(network.id)?.free ?? 0n
    const [offered] = reads.plan.nextFree(network.id)
    const body = writeCounts({
      counts: addExactTexts({ ...(isTooMany() ? {} : Object.fromEntries(sums)), free }),
      next_ip: offered === undefined ? null : formatAddress(network.family, offered.first),
    })
    return { status: 200, body }
  },
})

function* occupantsUntil(
  reads: Reads,
  network: Network,
  first: bigint,
  isDone: () => boolean,
): Generator<Occupant, void, void> {
  for (const page of occupantPages(reads, network.id, { first, last: lastAddress(network) }))
    for (const occupant of page) {
      if (isDone()) return
      yield occupant
    }
}

function statesOf(taken: Taken, nowMs: number): State[] {
  const { state, ends_at: endsAt } = taken
  if (state === 'conflict') return ['used', state]
  // A DHCP lease always ends soon, and its client renews it.
  if ('dhcp' in taken && taken.dhcp) return ['used', 'lease']
  const isSoon = state === 'used' && endsAt !== null && Date.parse(endsAt) - nowMs < SOON_MS
  return isSoon ? ['used', 'soon'] : [state as State]
}

/** A word matches as in the search, or anywhere in the owner or the MAC. A hold has only its address. */
function matcherOf(q: string, state: string | undefined, nowMs: number) {
  const words = q
    .toLowerCase()
    .normalize('NFC')
    .split(/\s+/)
    .filter(Boolean)
    .map(text => ({
      text,
      isFound: occupantMatcher(indexTerms(searchTerms(text))),
    }))
  return (occupant: Occupant): boolean => {
    const taken = presentTaken(occupant)
    if (state !== undefined && !statesOf(taken, nowMs).includes(state as State)) return false
    if (words.length === 0) return true
    const mac = 'mac_address' in taken ? taken.mac_address : null
    const owner = 'owner' in taken ? taken.owner : null
    const { ip, hostname, description } = taken
    const fields = [ip, hostname, description, owner, mac, mac?.replaceAll(':', '')]
    const shown = fields.join(' ').toLowerCase().normalize('NFC')
    const isSearched = occupant.kind === 'allocation' || occupant.kind === 'reservation'
    return words.every(
      ({ text, isFound }) => shown.includes(text) || (isSearched && isFound(occupant)),
    )
  }
}

export const addressListRoutes: readonly Route[] = [listAddresses, countAddresses]
