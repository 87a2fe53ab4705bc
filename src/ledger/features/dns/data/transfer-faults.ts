// Finds data that can be read here, but over which BIND, Knot or NSD refuses a whole transfer.

import { opaqueLayouts } from './opaque-layouts.js'
import * as parts from './parts.js'
import { bytesOfData, type RecordData } from './record-data.js'
import { dohPathOf } from './service-parameters.js'
import { faultOfSubstitution } from './substitution.js'
import { type Bytes, bytesOfText, bytesOfWord, textOfBytes, wordsOfData } from './words.js'

/** KEY and RKEY. */
const KEY_TYPES = ['KEY', 'TYPE57']
const PRIVATE_OID_ALGORITHM = 254
/** RFC 6570. */
const VARIABLE = String.raw`(?:\w|%[\da-fA-F]{2})+(?::[1-9]\d{0,3}|\*)?`
const EXPRESSION = String.raw`\{[+#./;?&]?${VARIABLE}(?:,${VARIABLE})*\}`
const TEMPLATE = new RegExp(String.raw`^/(?:[^{%]|%[\da-fA-F]{2}|${EXPRESSION})*$`)
const DNS_VARIABLE = /\{(?:[+#./;?&]|[^}]*,)?dns[:*,}]/

/**
 * Commands are judged by it, so a change needs a command version.
 * @param record as it is stored
 * @returns why a secondary would refuse it, or null
 */
export function transferFaultOf(record: RecordData): string | null {
  const { type, data } = record
  if (type === 'NAPTR') return faultOfSubstitution(bytesOfWord(wordsOfData(data)[4] ?? '') ?? '')
  if (type === 'SVCB' || type === 'HTTPS') return faultOfService(bytesOfData(record))
  const layout = opaqueLayouts[type]
  if (layout === undefined) return null
  const bytes = bytesOfData(record)
  if (!layout.fits(bytes)) return `its bytes must be ${layout.rule}`
  const hasOid = bytes.length > 4 && bytes.charCodeAt(3) === PRIVATE_OID_ALGORITHM
  return KEY_TYPES.includes(type) && hasOid
    ? `a key of the private algorithm ${PRIVATE_OID_ALGORITHM} cannot be checked here`
    : null
}

function faultOfService(bytes: Bytes): string | null {
  const afterPriority = bytes.slice(2)
  const path = dohPathOf(afterPriority.slice(parts.name.lengthIn?.(afterPriority)))
  if (path === undefined) return null
  const isUtf8 = bytesOfText(textOfBytes(path)) === path
  return isUtf8 && TEMPLATE.test(path) && DNS_VARIABLE.test(path)
    ? null
    : 'its dohpath must be a URI template with the variable dns, such as /dns-query{?dns}'
}
