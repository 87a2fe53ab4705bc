// Reads a static address's own DHCP settings and further MACs from our own export, in the spelling that is stored.
import { fieldsOfHost, hostOfFields, parseMac, readHostTerms } from '../../ledger/index.js'
import { isFailure } from '../../lib/index.js'
import { excerptOf } from '../cells/field-limits.js'
import { uncoded } from '../clauses/clause.js'
import type { AddressItem, Fields } from '../rows.js'
import {
  type FieldGetter,
  fieldsIn,
  flagIn,
  InvalidValue,
  listIn,
  throwInvalid,
  throwQuoting,
} from './ipam-export-values.js'

/** @throws InvalidValue */
export function dhcpHostIn(get: FieldGetter): Pick<AddressItem, 'dhcpSettings' | 'otherMacs'> {
  const [settings, macs] = [get('dhcp_host_settings'), get('other_macs')]
  if (settings === null && macs === null) return {}
  const dhcpSettings = settingsIn(fieldsIn(settings))
  const otherMacs = listIn(macs, 'MACs').map(
    text => parseMac(text.trim()) ?? throwQuoting('row-not-mac', text),
  )
  if (flagIn(get, 'dhcp') && Object.keys(dhcpSettings).length + otherMacs.length > 0)
    throw new InvalidValue(uncoded('a lease has no settings or further MACs; make it static first'))
  return { dhcpSettings, otherMacs }
}

function settingsIn(fields: Fields): Fields {
  for (const [name, value] of Object.entries(fields)) {
    const one = hostOfFields({ [name]: value })
    const checked = readHostTerms(one)
    if (Object.keys(one).length === 0) throwInvalid(`${name}: ${value}`, 'a setting of a host')
    if (isFailure(checked) && 'reason' in checked.refusal)
      throw new InvalidValue(
        uncoded(`${name} '${excerptOf(String(value))}' ${checked.refusal.reason}`),
      )
  }
  const all = readHostTerms(hostOfFields(fields))
  // What is wrong only as a whole, such as too many options, is left for the ledger to name.
  return isFailure(all) ? fields : fieldsOfHost(all)
}
