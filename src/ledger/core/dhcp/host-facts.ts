// Checks the settings and further MACs that a command gives an address, and puts them in their stored form.

import {
  because,
  type HostSettings,
  hasShape,
  hostSettings,
  isFailure,
} from '../../../lib/index.js'
import { HOST_VERSION } from '../../declarations/command-versions.js'
import { parseMac } from '../../space/address/mac-text.js'
import type { AllocationFacts } from '../allocation-facts.js'
import { invalid, type Refused } from '../decision.js'
import { readHostTerms } from './dhcp-terms.js'
import { OTHER_MACS_MAX } from './host.js'

type Facts = Pick<AllocationFacts, 'dhcpSettings' | 'otherMacs'>

/** Empty settings become null. */
export function readHostFacts(
  { dhcpSettings, otherMacs }: Facts,
  version: number,
): Facts | Refused {
  // The steps of an import are text, whose version no node has checked.
  if (version < HOST_VERSION)
    return invalid('dhcp_settings', dhcpSettings, `need command version ${HOST_VERSION}`)
  const settings = typeof dhcpSettings === 'string' ? readSettings(dhcpSettings, version) : {}
  if (isFailure(settings)) return settings
  const macs = otherMacs === undefined ? {} : readOtherMacs(otherMacs)
  return isFailure(macs) ? macs : { ...settings, ...macs }
}

function readOtherMacs(texts: readonly string[]): Facts | Refused {
  if (texts.length > OTHER_MACS_MAX)
    return invalid('other_macs', texts.length, because('count-max', { max: OTHER_MACS_MAX }))
  const otherMacs: string[] = []
  for (const text of texts) {
    const mac = parseMac(text)
    if (mac === null) return invalid('other_macs', text, because('mac'))
    if (otherMacs.includes(mac)) return invalid('other_macs', text, 'is given twice')
    otherMacs.push(mac)
  }
  return { otherMacs }
}

function readSettings(json: string, version: number): Facts | Refused {
  const given = parseOrNull(json)
  if (!isObject(given)) return invalid('dhcp_settings', json, 'must be a JSON object')
  for (const [key, value] of Object.entries(given)) {
    const setting = hostSettings.find(one => one.key === key)
    if (setting === undefined)
      return invalid('dhcp_settings', key, 'is no setting of a static address')
    if (value === null || !hasShape(value, setting.shape))
      return invalid(setting.name, JSON.stringify(value), 'has the wrong type')
  }
  const terms = readHostTerms(given as HostSettings, version)
  if (isFailure(terms)) return terms
  return { dhcpSettings: Object.keys(terms).length === 0 ? null : JSON.stringify(terms) }
}

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

function parseOrNull(json: string): unknown {
  try {
    return JSON.parse(json)
  } catch {
    return null
  }
}
