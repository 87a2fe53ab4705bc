// Words a refusal for its reader. A stored refusal has ids; the CIDRs, addresses and names are looked up here.

import {
  formatAddress,
  formatCidr,
  type Refusal,
  reasonOfRefusal,
  reservationText,
} from '../../ledger/index.js'
import type { Reason } from '../../lib/index.js'
import { skippedText } from '../../lib/index.js'
import type { Reads } from '../../service/index.js'
import type { ErrorFields } from '../answer/api-error.js'
import { timestamp } from '../answer/timestamps.js'
import { withStanding } from './claim-obstacle.js'
import type { ExtraEntityKind, IdFormat } from './refusal-table.js'
import { refusalFields, refusalMessage, stepMessage } from './refusals.js'

type NameReads = Pick<
  Reads,
  'vrf' | 'network' | 'allocation' | 'reservation' | 'identities' | 'plan'
>

/** What an id stands for. The name is repeated in the error's field `field`. */
type Known = {
  readonly field: string
  readonly name: string
  readonly vrfId?: number
  readonly revision: number
}

/** Values that a refusal has for its message, and that a client needs in order to word its own. */
const PLAIN_FIELDS = new Set([
  ...['cidr', 'ip', 'vrf', 'name', 'pool', 'claim', 'hours', 'max', 'rd', 'value', 'holder'],
  ...['country', 'hostname', 'username', 'fieldName', 'nodeId', 'maxMib'],
])

type Wording = { readonly message: string; readonly fields: ErrorFields }

/**
 * Each id in the message is followed by its name, unless the message has that already: `net-26 (10.0.0.0/24)`.
 * @param revision at which it was refused. A refused transaction gives its new ids back, so what is newer than that
 * may be something else with the same id.
 */
export function describeRefusal(
  stored: Refusal,
  spell: IdFormat,
  reads: NameReads,
  revision = Number.POSITIVE_INFINITY,
): Wording & { readonly why: Reason | null } {
  const refusal = completed(stored, reads)
  const cause = refusal.code === 'step-refused' ? refusal.refusal : refusal
  const hasReason = cause.code === 'invalid' || cause.code === 'address-not-usable'
  const why = hasReason ? reasonOfRefusal(cause) : null
  const { message, fields } = wordCause(refusal, cause, spell, reads, revision)
  if (refusal.code !== 'step-refused') return { message, fields, why }
  return {
    message: stepMessage(refusal.step, message),
    fields: { ...fields, step_error: message },
    why,
  }
}

/** @param cause the refusal itself, or that of its step */
function wordCause(
  refusal: Refusal,
  cause: Refusal,
  spell: IdFormat,
  reads: NameReads,
  revision: number,
): Wording {
  const isHidden = cause.code === 'network-not-found' && reads.network(cause.id)?.isOutside === true
  // What was not found has no name, even if something of another kind has its id.
  if (cause.code.endsWith('not-found') && !isHidden)
    return {
      message: refusalMessage(cause, spell),
      fields: { ...plainFields(cause), ...refusalFields(refusal, spell) },
    }
  const words = new Set(refusalMessage(refusal, spell).split(/[\s(),;]+|[.:](?=\s|$)/))
  const names: Record<string, string> = {}
  const named = <Id extends string | number>(id: Id, known: Known | null): Id | string => {
    if (known === null || (cause !== refusal && known.revision > revision)) return id
    const vrf = known.vrfId === undefined ? null : reads.vrf(known.vrfId)
    if (vrf !== null) names.vrf ??= vrf.name
    names[known.field] ??= known.name
    return words.has(known.name) ? id : `${id} (${known.name})`
  }
  const message = refusalMessage(cause, {
    ...spell,
    vrf: id => named(spell.vrf(id), knownVrf(reads, id)),
    network: id => named(spell.network(id), knownNetwork(reads, id)),
    allocation: id => named(spell.allocation(id), knownAllocation(reads, id)),
    other: (noun, id) => named(spell.other(noun, id), knownOther(reads, noun, id)),
  })
  const fields = { ...names, ...plainFields(cause), ...refusalFields(refusal, spell) }
  if ('skipped' in cause && cause.skipped !== undefined) {
    const { skipped } = cause
    return { message: message + skippedText(skipped), fields: { ...fields, skipped } }
  }
  if (!isHidden) return { message: message + seenText(cause, reads), fields }
  return {
    message: `${message} That id only stands for what lies outside every network of VRF ${names.vrf}; create a network around those addresses first.`,
    fields: { ...fields, outside: true },
  }
}

/** Adds what only the state can tell. */
function completed(refusal: Refusal, reads: NameReads): Refusal {
  if (refusal.code === 'step-refused')
    return { ...refusal, refusal: completed(refusal.refusal, reads) }
  if (refusal.code !== 'claim-in-the-way') return refusal
  const isSame = knownAllocation(reads, refusal.allocationId)?.name === refusal.claim
  return isSame ? withStanding(refusal, reads) : refusal
}

/** Says why the reservation in the way was made, if it was discovered. */
function seenText(refusal: Refusal, reads: NameReads): string {
  const holder = 'holder' in refusal && typeof refusal.holder === 'object' ? refusal.holder : null
  const named = 'reservationId' in refusal ? refusal.reservationId : null
  const id = holder?.kind === 'reservation' ? holder.id : named
  const found = id === null ? null : reads.reservation(id)
  if (!found?.discovered) return ''
  const seen = reads.plan.sightings.at(found.vrfId, { family: found.family, value: found.first })
  if (seen === null) return ''
  const mac = seen.mac === null ? '' : ` with MAC ${seen.mac}`
  return ` ${reservationText(found)} was seen in use at ${timestamp(seen.seenMs)}${mac}.`
}

function plainFields(refusal: Refusal): ErrorFields {
  const plain = Object.entries(refusal).filter(([name]) => PLAIN_FIELDS.has(name))
  return Object.fromEntries(
    plain.map(([name, value]) => [name.replace(/[A-Z]/, '_$&').toLowerCase(), value]),
  )
}

function knownVrf(reads: NameReads, id: number): Known | null {
  const vrf = reads.vrf(id)
  return vrf && { field: 'vrf', name: vrf.name, vrfId: id, revision: vrf.revision }
}

function knownNetwork(reads: NameReads, id: number): Known | null {
  const network = reads.network(id)
  if (network === null) return null
  const name = network.isOutside ? 'outside any network' : formatCidr(network)
  return { ...network, field: network.isOutside ? 'place' : 'network', name }
}

function knownAllocation(reads: NameReads, id: number): Known | null {
  const allocation = reads.allocation(id)
  if (allocation === null) return null
  const { family, first, last, prefixLength } = allocation
  const ends = [...new Set([first, last])].map(end => formatAddress(family, end)).join('-')
  const name = prefixLength === null ? ends : formatCidr({ family, first, prefixLength })
  return { ...allocation, field: 'allocation', name }
}

function knownOther(reads: NameReads, noun: ExtraEntityKind, id: number): Known | null {
  const user = noun === 'user' ? reads.identities().user(id) : null
  if (user !== null) return { field: 'username', name: user.username, revision: user.revision }
  const reservation = noun === 'reservation' ? reads.reservation(id) : null
  return reservation && { ...reservation, field: 'reservation', name: reservationText(reservation) }
}
