// What a dry run says of zones, grants, names, access and DHCP clients, as lines of a preview.
import type { Api } from '../../../client/index.js'
import { counted } from '../../confirm.js'

export const carryKinds = ['zones', 'grants'] as const
export type CarryKind = (typeof carryKinds)[number]

type Carry = NonNullable<Api.DryRun['carry']>
type Access = NonNullable<Api.DryRun['access']>['gain']
type Some<Item> = { readonly count: number; readonly first: readonly Item[] }

/** So many fit on a line; `--dry-run --json` has more. */
const NAMED_MAX = 3

const obstacles = {
  'not-permitted': 'you may not change them',
  'other-networks': 'a zone lies in one VRF, and has networks that stay',
  taken: 'another zone has the new CIDR or its reverse names',
  limit: 'there would be too many zones, or networks in one',
} as const

export function impactLines({ carry, names, access, clients, complete }: Api.DryRun): string[] {
  const lines = carry ? carryKinds.flatMap(kind => carryLines(carry, kind)) : []
  const records = (some: NonNullable<typeof names>['appear']) =>
    listed(some, 'DNS record', ({ name, type }) => `${name} ${type}`)
  if (names?.appear.count) lines.push(`  publish ${records(names.appear)}`)
  if (names?.vanish.count) lines.push(`  drop    ${records(names.vanish)}`)
  if (access)
    lines.push(
      ...accessLines('  give    access to', access.gain),
      ...accessLines('  take    access from', access.lose),
    )
  if (clients?.count) {
    const list = listed(clients, 'DHCP client', ({ hostname, ip }) => hostname ?? ip)
    lines.push(`  change  the mask of ${list}`)
  }
  if (complete === false) lines.push('Not everything was counted: there may be more of each.')
  return lines
}

/** `2 zones: example.org, 1.0.10.in-addr.arpa (new)` */
export function carriedText({ zones, grants }: Carry, kind: CarryKind): string {
  return kind === 'zones'
    ? listed(zones, 'zone', zone => (zone.is_new ? `${zone.name} (new)` : zone.name))
    : listed(grants, 'grant', ({ user, team, level }) => `${user ?? `team ${team}`} (${level})`)
}

function carryLines(carry: Carry, kind: CarryKind): string[] {
  const { count, follows, obstacle } = carry[kind]
  if (count === 0) return []
  if (follows) return [`  carry   ${carriedText(carry, kind)}`]
  const why = obstacle === null ? `--carry ${kind} takes them along` : obstacles[obstacle]
  return [`  leave   ${carriedText(carry, kind)}; ${why}`]
}

function accessLines(start: string, { count, first }: Access): string[] {
  const lines = first.map(({ user, token, teams, from, to, networks, allocations }) => {
    const who = token === null ? user : `the token ${token} of ${user}`
    const through = teams.length === 0 ? '' : ` (team ${teams.join(', ')})`
    const level =
      from === to ? `${to}, for what others created` : `${from ?? 'none'} -> ${to ?? 'none'}`
    const where = networks.length === 0 ? '' : ` in ${networks.join(', ')}`
    const what = allocations === 0 ? '' : `, with ${counted(allocations, 'allocation')}`
    return `${start} ${who}${through}: ${level}${where}${what}`
  })
  const more = count - first.length
  if (more > 0)
    lines.push(`${start} ${more} other ${more === 1 ? 'user or token' : 'users or tokens'}`)
  return lines
}

export function listed<Item>(
  { count, first }: Some<Item>,
  noun: string,
  nameOf: (item: Item) => string,
): string {
  const names = first.slice(0, NAMED_MAX).map(nameOf)
  if (names.length === 0) return counted(count, noun)
  const more = count > names.length ? ` and ${count - names.length} more` : ''
  return `${counted(count, noun)}: ${names.join(', ')}${more}`
}
