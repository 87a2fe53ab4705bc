// Types and helpers for the refusal table. A refusal is the state machine's reason for rejecting a command; the table
// gives each one an HTTP status, messages and machine-readable fields.
import type { ClaimHolder, PoolKind, Refusal } from '../../ledger/index.js'
import type { ErrorFields } from '../answer/api-error.js'
import { wholeSeconds } from '../answer/timestamps.js'

/** How an API spells ids, e.g. `net-12` or `12`. Parameters of this type are called `spell`. */
export type IdFormat = {
  vrf(id: number): string
  network(id: number): string | number
  allocation(id: number): string | number
  pool(kind: PoolKind, id: number): string | number
  other(noun: ExtraEntityKind, id: number): string | number
}

/** Entity types that only some APIs have. */
export type ExtraEntityKind =
  | 'user'
  | 'team'
  | 'grant'
  | 'tag'
  | 'custom-field'
  | 'reservation'
  | 'range'
  | 'zone'
  | 'record'
  | Extract<Refusal, { code: 'personal-not-found' }>['noun']

type RefusalEntry<Specific extends Refusal> = {
  readonly status: number
  /** The English message: full sentences that include the offending value. */
  readonly english: (refusal: Specific, spell: IdFormat) => string
  /** The Chinese message. It names no values; those are in `fields`. */
  readonly chinese: string
  /** Extra machine-readable fields. */
  readonly fields?: (refusal: Specific, spell: IdFormat) => ErrorFields
}

export type RefusalTable = {
  readonly [Code in Refusal['code']]: RefusalEntry<Extract<Refusal, { readonly code: Code }>>
}
export type Refusals = Partial<RefusalTable>

/** `1 host`, `2 hosts`. */
export function countWithNoun(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? '' : 's'}`
}

/** Describes what occupies an address, for an error message. */
export function holderText(holder: ClaimHolder, spell: IdFormat): string {
  if (isHidden(holder)) return 'by something outside your scope'
  const until = holder.until === null ? '' : ` until ${wholeSeconds(holder.until)}`
  const name = holder.hostname === null ? '' : ` (${holder.hostname})`
  switch (holder.kind) {
    case 'allocation':
      return `allocated to ${spell.allocation(holder.id)}${name}${until}`
    case 'hold': {
      const held = `on hold after the release of ${spell.allocation(holder.id)}${name}${until}`
      return holder.mac === undefined
        ? held
        : `${held}, as the DHCP client ${holder.mac} may still use it. If that device is gone, say so with force`
    }
    case 'reservation':
      return `reserved by ${holder.hostname ?? 'somebody'}${until}`
    case 'gateway':
      return `the gateway of network ${spell.network(holder.id)}`
  }
}

/** The same as machine-readable fields. For a reservation, `holder.hostname` is the name of whoever made it. */
export function holderFields(holder: ClaimHolder, spell: IdFormat) {
  const { kind, hostname: name, until } = holder
  if (isHidden(holder)) return null
  return {
    kind,
    id: holderId(holder, spell),
    ...(kind === 'reservation' ? { hostname: null, reserved_by: name } : { hostname: name }),
    until: until === null ? null : wholeSeconds(until),
    ...(holder.mac !== undefined && { mac_address: holder.mac }),
  }
}

/** The service puts this in place of a holder that the caller may not see. */
function isHidden({ kind, id }: ClaimHolder): boolean {
  return kind === 'allocation' && id === 0
}

function holderId({ kind, id }: ClaimHolder, spell: IdFormat): string | number {
  if (kind === 'gateway') return spell.network(id)
  return kind === 'reservation' ? spell.other('reservation', id) : spell.allocation(id)
}
