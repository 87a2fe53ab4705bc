// Validates and merges allocation details: device, MAC addresses, custom fields and release reason.
// "Facts" are these attributes as the client supplied them.

import { isFailure } from '../../lib/index.js'
import { parseMac } from '../address/mac-text.js'
import { type AllocationFacts, singleLineFactNames, singleLineFacts } from '../allocation-facts.js'
import { AllocationDetails, type CustomFields } from '../entities.js'
import type { HostFacts } from '../regions/entities.js'
import { checkLine, checkText } from './checks.js'
import type { CommandContext } from './command-context.js'
import { changeCustomFields } from './custom-values.js'
import { invalid, type Refused } from './decision.js'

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

const NO_HOST: HostFacts = {
  osType: null,
  application: null,
  costCenter: null,
  purpose: null,
  notes: null,
}

/** Lists and custom fields are empty; everything else is null. */
const EMPTY_DETAILS = Object.fromEntries(
  AllocationDetails.fields
    .filter(([, { isOptional }]) => !isOptional)
    .map(([name, { form }]) => {
      if (form === 'texts') return [name, []]
      return [name, form === 'custom-fields' ? {} : null]
    }),
) as unknown as AllocationDetails

/** The output of `readFacts`, where `customFields` is the full merged set rather than a patch. */
export type ValidatedFacts = Omit<AllocationFacts, 'customFields'> & {
  readonly customFields?: CustomFields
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
  const { customFields: set, ...others } = input
  const refused = checkLines(input)
  if (refused !== null) return refused
  const custom = set === undefined ? null : changeCustomFields(context, 'ip', old, set)
  if (isFailure(custom)) return custom
  const facts = custom === null ? others : { ...others, customFields: custom.fields }
  const hostRefusal = facts.host === undefined ? null : checkHost(facts.host)
  if (hostRefusal !== null) return hostRefusal
  const host = facts.host === undefined ? {} : { host: emptyToNull(facts.host) }
  if (facts.mac === undefined || facts.mac === null) return { facts: { ...facts, ...host } }
  const mac = parseMac(facts.mac)
  if (mac !== null) return { facts: { ...facts, ...host, mac } }
  return invalid('mac_address', facts.mac, 'must be 12 hexadecimal digits')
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
export function newDetails(context: CommandContext, facts: ValidatedFacts): AllocationDetails {
  const allocatedBy = context.origin.userId ?? null
  return { ...withFacts(EMPTY_DETAILS, facts), allocatedBy }
}

/**
 * Returns the updated details, which stay null until something is set.
 * @param set the output of `readFacts`; omitted fields are unchanged
 */
export function changedDetails(
  old: AllocationDetails | null,
  set: ValidatedFacts,
): AllocationDetails | null {
  const isUnchanged = detailEntries(set).length === 0 && !(set.shared || old?.shared)
  return isUnchanged ? old : withFacts(old ?? EMPTY_DETAILS, set)
}

export function releasedDetails(old: AllocationDetails | null, reason: string): AllocationDetails {
  return { ...(old ?? EMPTY_DETAILS), releaseReason: reason }
}

/** Clears the release reason. */
export function restoredDetails(old: AllocationDetails | null): AllocationDetails | null {
  return old === null ? null : { ...old, releaseReason: null }
}

/** Omitted fields are unchanged. */
function withFacts(old: AllocationDetails, set: ValidatedFacts): AllocationDetails {
  const { shared: wasShared, ...kept } = old
  const { mac, host, shared = wasShared } = set
  return {
    ...kept,
    ...(shared && { shared }),
    ...Object.fromEntries(detailEntries(set)),
    ...(mac === undefined ? {} : mergeMacs(old, mac)),
    ...(host === undefined ? {} : { host: mergeHost(old.host, host) }),
  }
}

/** The given entries that are fields of `AllocationDetails`. */
function detailEntries(set: ValidatedFacts): [string, unknown][] {
  return Object.entries(set).filter(([name, fact]) => name in EMPTY_DETAILS && fact !== undefined)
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
function mergeMacs(
  { mac: old, formerMacs }: AllocationDetails,
  mac: string | null,
): Pick<AllocationDetails, 'mac' | 'formerMacs'> {
  if (mac === null || mac === old) return { mac, formerMacs: [] }
  const former = old === null ? formerMacs : [old, ...formerMacs]
  const others = former.filter(other => other !== mac)
  return { mac, formerMacs: others.slice(0, FORMER_MACS_MAX) }
}
