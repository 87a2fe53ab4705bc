// Converts the host fields of an /ipam request to "facts": the optional descriptive fields stored with an allocation.
import type { AllocationFacts, HostFacts } from '../../../../ledger/index.js'
import { type TagMap, tagListOf } from '../tag-map.js'
import { deviceTypes } from './host-schemas.js'

/** Text fields that only /ipam has, mapped to their internal names. */
const hostTexts = {
  os_type: 'osType',
  application: 'application',
  cost_center: 'costCenter',
  purpose: 'purpose',
  notes: 'notes',
} as const satisfies { readonly [name: string]: keyof HostFacts }
type HostText = keyof typeof hostTexts
const hostTextNames = Object.keys(hostTexts) as readonly HostText[]

export type HostInput = { readonly [Name in HostText]?: string | null } & {
  readonly device_type?: string | null
  readonly owner?: string | null
  readonly description?: string | null
  readonly tags?: TagMap
}

/** Includes only the fields present in the body. An empty string clears a field. */
export function hostFacts(body: HostInput): AllocationFacts {
  const { device_type, owner } = body
  const present = hostTextNames.filter(name => body[name] !== undefined)
  const host = Object.fromEntries(present.map(name => [hostTexts[name], body[name] || null]))
  return {
    ...(device_type === undefined ? {} : { deviceType: canonicalDeviceType(device_type) }),
    ...(owner === undefined ? {} : { owner: owner || null }),
    ...(present.length === 0 ? {} : { host }),
  }
}

export function newHost(body: HostInput) {
  return {
    description: body.description || null,
    tags: tagListOf(body.tags ?? {}),
    facts: hostFacts(body),
  }
}

/** Returns the canonical capitalization of an already validated device type. */
function canonicalDeviceType(text: string | null): string | null {
  return deviceTypes.find(type => type.toLowerCase() === text?.toLowerCase()) ?? null
}
