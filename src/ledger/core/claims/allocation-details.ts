// Validates and merges allocation details: device, MAC addresses, custom fields and release reason.
// "Facts" are these attributes as the client supplied them.

import { because, isFailure, type Writable } from '../../../lib/index.js'
import { KEPT_LABELS_VERSION } from '../../declarations/command-versions.js'
import type { CustomFields } from '../../declarations/image.js'
import { parseMac } from '../../space/address/mac-text.js'
import {
  type AllocationFacts,
  factFields,
  singleLineFactNames,
  singleLineFacts,
} from '../allocation-facts.js'
import { changeCustomFields } from '../catalogue/custom-values.js'
import { checkLine, checkText } from '../checks.js'
import type { CommandContext } from '../command-context.js'
import { invalid, type Refused } from '../decision.js'
import { readHostFacts } from '../dhcp/host-facts.js'
import { type Allocation, AllocationDetails } from '../entities.js'
import { claimText } from '../history/images.js'
import type { HostFacts } from '../region-facts.js'

const FORMER_MACS_MAX = 8
/** In code points. */
const REASON_CHARACTERS_MAX = 500

type HostRule = {
  readonly field: string
  readonly charactersMax: number
  readonly isMultiline?: true
}
const hostRules: { readonly [Fact in keyof HostFacts]: HostRule } = {
  osType: { field: 'os_type', charactersMax: 100 },
  application: { field: 'application', charactersMax: 200 },
  costCenter: { field: 'cost_center', charactersMax: 100 },
  purpose: { field: 'purpose', charactersMax: 500 },
  notes: { field: 'notes', charactersMax: 2000, isMultiline: true },
}
const hostFacts = Object.keys(hostRules) as readonly (keyof HostFacts)[]

export const NO_HOST: HostFacts = {
  osType: null,
  application: null,
  costCenter: null,
  purpose: null,
  notes: null,
}

/** Lists and custom fields are empty; everything else is null. */
export const EMPTY_DETAILS = Object.fromEntries(
  AllocationDetails.fields
    .filter(([, { isOptional }]) => !isOptional)
    .map(([name, { form }]) => {
      if (form === 'texts') return [name, []]
      return [name, form === 'custom-fields' ? {} : null]
    }),
) as unknown as AllocationDetails
/** The facts that are stored under their own name in the details. */
const detailNames = Object.keys(factFields).filter(
  name => name in EMPTY_DETAILS,
) as readonly (keyof AllocationFacts)[]

/** The output of `readFacts`, where `customFields` is the full merged set rather than a patch. */
export type ValidatedFacts = Omit<AllocationFacts, 'customFields'> & {
  readonly customFields?: CustomFields
  /** A write that sets or removes the mask replaces the one that was kept. */
  readonly namesMask?: true
}

/**
 * Validates the attributes, normalizes the MAC address and turns empty host fields into null.
 * @param old the current custom fields; null for a new allocation
 */
export function readFacts(
  context: CommandContext,
  input: AllocationFacts,
  old: CustomFields | null = null,
): { readonly facts: ValidatedFacts } | Refused {
  const { customFields: set, host, mac: macText } = input
  const refused = checkLines(input) ?? checkNatInside(context, set?.nat_inside, old)
  if (refused !== null) return refused
  const custom = set === undefined ? null : changeCustomFields(context, 'ip', old, set)
  if (isFailure(custom)) return custom
  const hostRefusal = host === undefined ? null : checkHost(host)
  if (hostRefusal !== null) return hostRefusal
  // The only custom fields that `input` can have are replaced below.
  const facts = { ...input } as Writable<ValidatedFacts>
  if (custom !== null) facts.customFields = custom.fields
  if (old !== null && set?.mask_length !== undefined) facts.namesMask = true
  if (host !== undefined) facts.host = emptyToNull(host)
  if (input.dhcpSettings !== undefined || input.otherMacs !== undefined) {
    const dhcpFacts = readHostFacts(input, context.version)
    if (isFailure(dhcpFacts)) return dhcpFacts
    Object.assign(facts, dhcpFacts)
  }
  if (macText === undefined || macText === null) return { facts }
  facts.mac = parseMac(macText)
  if (facts.mac !== null) return { facts }
  return invalid('mac_address', macText, because('mac'))
}

/** Any other value than an allocation's id would end the NAT link. An undo or an import may bring a former value back. */
function checkNatInside(
  context: CommandContext,
  id: CustomFields[string] | null = null,
  old: CustomFields | null,
): Refused | null {
  if (id === null || id === old?.nat_inside || context.version < KEPT_LABELS_VERSION) return null
  if (context.isUndoOrImport) return null
  const inside = Number.isSafeInteger(id) ? context.rows.allocation(Number(id)) : null
  if (inside?.status === 'allocated' && inside.kind === 'address') return null
  const reason = 'must be the number in the id of an allocated address, such as 8 for alloc-8'
  return invalid('custom_fields.nat_inside', id, reason)
}

/** Validates the single-line text attributes, which `singleLineFacts` lists. */
function checkLines(input: AllocationFacts): Refused | null {
  for (const fact of singleLineFactNames) {
    const { name, charactersMax } = singleLineFacts[fact]
    const text = input[fact] ?? null
    const refused = text === null ? null : checkLine(name, text, charactersMax)
    if (refused !== null) return refused
  }
  return null
}

function checkHost(host: Partial<HostFacts>): Refused | null {
  for (const fact of hostFacts) {
    const text = host[fact] ?? ''
    const { field, charactersMax, isMultiline } = hostRules[fact]
    const check = isMultiline ? checkText : checkLine
    const refused = text === '' ? null : check(field, text, charactersMax)
    if (refused !== null) return refused
  }
  return null
}

/** Keeps only the given fields, turning empty strings into null. */
function emptyToNull(host: Partial<HostFacts>): Partial<HostFacts> {
  const present = hostFacts.filter(fact => host[fact] !== undefined)
  return Object.fromEntries(present.map(fact => [fact, host[fact] === '' ? null : host[fact]]))
}

export function checkReason(reason: string): Refused | null {
  return checkText('reason', reason, REASON_CHARACTERS_MAX)
}

/** @param facts the output of `readFacts` */
export function newDetails(
  context: CommandContext,
  facts: ValidatedFacts,
): Writable<AllocationDetails> {
  const details = withFacts(EMPTY_DETAILS, facts)
  details.allocatedBy = context.origin.userId ?? null
  return details
}

/**
 * Returns the updated details, which stay null until something is set.
 * @param set the output of `readFacts`; omitted fields are unchanged
 */
export function changedDetails(
  old: AllocationDetails | null,
  set: ValidatedFacts,
): AllocationDetails | null {
  const isUnchanged =
    !detailNames.some(name => set[name] !== undefined) &&
    !(set.shared || old?.shared || set.nameFrom || old?.nameFrom) &&
    !(set.holderOrigin || old?.holderOrigin) &&
    !(set.dhcpSettings || old?.dhcpSettings || set.otherMacs?.length || old?.otherMacs)
  return isUnchanged ? old : withFacts(old ?? EMPTY_DETAILS, set)
}

export function releasedDetails(old: AllocationDetails | null, reason: string): AllocationDetails {
  return { ...(old ?? EMPTY_DETAILS), releaseReason: reason }
}

/**
 * Sets or clears the flags of the host name. `isNamed` means that a user, and not the DHCP client, named a lease.
 * `unpublished` keeps the name out of DNS. Omitted flags are unchanged.
 */
export function withNaming<Claim extends { readonly details: AllocationDetails | null }>(
  claim: Claim,
  set: Pick<AllocationFacts, 'isNamed' | 'unpublished'>,
): Claim {
  const { isNamed: wasNamed = false, unpublished: wasUnpublished = false } = claim.details ?? {}
  const { isNamed = wasNamed, unpublished = wasUnpublished } = set
  if (isNamed === wasNamed && unpublished === wasUnpublished) return claim
  const { isNamed: _, unpublished: __, ...others } = claim.details ?? EMPTY_DETAILS
  const details = { ...others, ...(isNamed && { isNamed }), ...(unpublished && { unpublished }) }
  return { ...claim, details }
}

/** The details of the old allocation after its host has moved to `next`. */
export function leftDetails({ details }: Allocation, next: Allocation): AllocationDetails {
  const movedTo = { id: next.id, vrfId: next.vrfId, ip: claimText(next) }
  return { ...(details ?? EMPTY_DETAILS), movedTo }
}

/** The details of a moved host's new allocation. DHCP promises and MAC conflicts stay with the old address. */
export function movedDetails(old: Allocation): AllocationDetails {
  const {
    promises: _,
    promisesAtMs: __,
    nameFrom: ___,
    keptMask: ____,
    ...kept
  } = old.details ?? EMPTY_DETAILS
  const movedFrom = { id: old.id, vrfId: old.vrfId, ip: claimText(old) }
  return { ...kept, formerMacs: [], movedFrom }
}

/** The details of a restored allocation, without the release reason and the destination of a move. */
export function restoredDetails(old: AllocationDetails | null): AllocationDetails | null {
  if (old === null) return null
  const { movedTo: _, ...kept } = old
  return { ...kept, releaseReason: null }
}

/**
 * Merges the facts into the details, leaving omitted fields unchanged. It makes one copy and assigns to it, because
 * each additional object spread would make another copy.
 */
function withFacts(old: AllocationDetails, set: ValidatedFacts): Writable<AllocationDetails> {
  const { mac, host, shared = old.shared, dhcpSettings, otherMacs } = set
  const details: Writable<AllocationDetails> = { ...old }
  if (old.shared !== undefined) delete details.shared
  if (shared) details.shared = shared
  if (set.namesMask) delete details.keptMask
  const byName: Record<string, unknown> = details
  for (const name of detailNames) if (set[name] !== undefined) byName[name] = set[name]
  if (mac !== undefined) details.formerMacs = formerMacsAfter(old, mac)
  if (host !== undefined) details.host = mergeHost(old.host, host)
  if (set.nameFrom) details.nameFrom = set.nameFrom
  else if (set.nameFrom === null) delete details.nameFrom
  if (set.holderOrigin) details.holderOrigin = set.holderOrigin
  else if (set.holderOrigin === null) delete details.holderOrigin
  if (dhcpSettings) details.dhcpSettings = dhcpSettings
  else if (dhcpSettings === null) delete details.dhcpSettings
  if (otherMacs?.length) {
    details.otherMacs = otherMacs
    details.formerMacs = details.formerMacs.filter(former => !otherMacs.includes(former))
  } else if (otherMacs) delete details.otherMacs
  return details
}

/** Keeps the keys in a fixed order. Returns null if every field is null. */
function mergeHost(old: HostFacts | null, set: Partial<HostFacts>): HostFacts | null {
  const host: HostFacts = { ...NO_HOST, ...old, ...set }
  return hostFacts.some(fact => host[fact] !== null) ? host : null
}

/**
 * A replaced MAC goes into `formerMacs`, which marks the address as in conflict. Setting the current MAC again, or
 * null, clears that list.
 */
function formerMacsAfter(
  { mac: old, formerMacs }: AllocationDetails,
  mac: string | null,
): readonly string[] {
  if (mac === null || mac === old) return []
  const former = old === null ? formerMacs : [old, ...formerMacs]
  return former.filter(other => other !== mac).slice(0, FORMER_MACS_MAX)
}
