// Gives a static address those of its settings that are not its scope's.
import { NO_ROUTER } from '../../../lib/index.js'
import { clause } from '../../clauses/clause.js'
import type { Fields } from '../../rows.js'
import { type Carried, carry, HOST_NAME, LISTS, type Place, ROUTER } from './carry.js'
import { BOOT_FILE } from './carry-size.js'
import type { Lose } from './losses.js'
import { hexOf } from './option-values.js'
import { isSameChain, type Setting, type Settings, winnerOf } from './settings.js'

export type CarriedScope = Carried & { readonly settings: Settings }
type HostPlace = Place & { readonly hostname: string | null }

/** A host cannot have these, and they do not change what a static address is told. */
const OF_SCOPES = /^dhcp_(?:ignore_client_id|ping_check|scope_enabled)$/

export function carryHost(own: Settings, scope: CarriedScope, place: HostPlace): Fields {
  const name = winnerOf(own.get(HOST_NAME))
  const isOwnName = name?.when === true && name.value === hexOf(place.hostname ?? '')
  const settings = new Map([...own].filter(([key]) => key !== HOST_NAME || !isOwnName))
  const isLikeScope = [...settings.keys(), ...scope.settings.keys()].every(key =>
    isSameChain(settings.get(key), scope.settings.get(key)),
  )
  const fields = isLikeScope ? {} : differingFields(settings, scope, place)
  if (!isOwnName) return fields
  const forced = name.isForced && {
    dhcp_always_send: [HOST_NAME, fields.dhcp_always_send ?? []].flat().join(', '),
  }
  return { ...fields, dhcp_send_hostname: true, ...forced }
}

function differingFields(own: Settings, scope: CarriedScope, place: Place): Fields {
  const isUnset = (key: Setting['key']) => {
    const one = winnerOf(own.get(key))
    return !one?.value && !one?.lost
  }
  const lose: Lose = (source, harm) => {
    if (harm.kind !== 'no-router') place.lose(source, harm)
    else if (!isUnset(ROUTER) && !isSameChain(own.get(ROUTER), scope.settings.get(ROUTER)))
      place.lose(source, {
        effect: clause('row-loss-host'),
        ...winnerOf(own.get(ROUTER))?.lost,
        parts: harm.parts,
      })
  }
  const { gateway, customFields } = carry(own, { ...place, lose, isHost: true })
  const common = scope.customFields
  const differs = (name: string) => customFields[name] !== common[name]
  // A host's boot files replace all of the scope's.
  const hasOwnFiles = Object.keys({ ...common, ...customFields }).some(
    name => BOOT_FILE.test(name) && differs(name),
  )
  const fields = Object.entries(customFields).filter(([name, value]) =>
    BOOT_FILE.test(name)
      ? hasOwnFiles && (/_(?:file|ipxe|http)$/.test(name) || value !== customFields.dhcp_boot_file)
      : differs(name) && !OF_SCOPES.test(name),
  )
  if (gateway !== scope.gateway && (gateway !== null || isUnset(ROUTER)))
    fields.push(['dhcp_router', gateway ?? NO_ROUTER])
  for (const [name, code] of Object.entries(LISTS))
    if (name in common && isUnset(code)) fields.push([name, ''])
  loseInherited(scope, customFields, place.lose)
  return Object.fromEntries(fields)
}

/** Lists what the host did not get, and cannot do without. */
function loseInherited(
  { settings, customFields: common }: CarriedScope,
  own: Fields,
  lose: Lose,
): void {
  const hasFile = (fields: Fields) => Object.keys(fields).some(name => BOOT_FILE.test(name))
  const isGained = (name: string) => name in common && !(name in own)
  const isForced = (fields: Fields, key: Setting['key']) =>
    String(fields.dhcp_always_send).split(', ').includes(String(key))
  for (const [key, chain] of settings) {
    const one = winnerOf(chain) ?? chain.at(-1)
    const isInherited =
      isGained(`dhcp_option_${key}`) ||
      (isForced(common, key) && !isForced(own, key)) ||
      (key === 'file' && hasFile(common) && !hasFile(own)) ||
      (key === 'next-server' && isGained('dhcp_boot_server'))
    if (one && isInherited) lose(one.source, { effect: clause('row-loss-all'), parts: one.parts })
  }
}
