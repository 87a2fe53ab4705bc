// Known words for an address's status; add new synonyms here. `normalizeWord` normalizes a cell's text: `Free.` → `free`.
import { normalizeWord } from './words.js'

export type Status =
  | 'used'
  | 'free'
  | 'reserved'
  | 'dhcp'
  | 'offline'
  | 'deprecated'
  | 'container'
  | 'declined'
  | 'gateway'

const words: { readonly [Name in Status]: string } = {
  used: 'used|in use|inuse|active|online|conflict|冲突|allocated|assigned|static|taken|occupied|yes|true|wahr|x|✓|✔|oui|是|up|on|alive|activereservation|inactivereservation|belegt|vergeben|in benutzung|in verwendung|genutzt|statisch|aktiv|ja|utilisé|utilisée|occupé|attribué|actif|usado|usada|en uso|ocupado|ocupada|asignado|asignada|activo|activa|in uso|occupato|assegnato|attivo|em uso|em utilização|in gebruik|已分配|已使用|使用中|在用|占用',
  free: 'free|spare|available|unused|vacant|unassigned|unallocated|not used|not in use|open|no|false|falsch|non|否|frei|verfügbar|unbenutzt|ungenutzt|nicht belegt|leer|nein|libre|disponible|inutilisé|non utilisé|no usado|sin usar|libero|disponibile|livre|disponível|vrij|beschikbaar|空闲|可用|未使用|未分配',
  reserved:
    'reserved|keep|keep free|blocked|on hold|planned|reserviert|gesperrt|geplant|freihalten|réservé|réservée|bloqué|reservado|reservada|bloqueado|riservato|riservata|prenotato|gereserveerd|保留|已保留|预留|已预留',
  dhcp: 'dhcp|dynamic|pool|dhcp pool|dhcp range|dhcp-bereich|dynamisch|dynamique|dinámico|dinamico|动态',
  offline: 'offline|dead|inactive|down|inaktiv|hors ligne|inactif|inactivo|inattivo|离线|停用',
  deprecated:
    'deprecated|decommissioned|retired|obsolete|old|alt|veraltet|außer betrieb|stillgelegt|obsolète|obsoleto|retirado|dismesso|废弃|已废弃',
  container: 'container',
  declined: 'declined|expired|offered',
  gateway: 'gateway|router|default gateway|standardgateway|passerelle|网关',
}

const statuses: ReadonlyMap<string, Status> = new Map(
  Object.entries(words).flatMap(([status, list]) =>
    list.split('|').map(word => [word, status as Status] as const),
  ),
)

/** Yes/no words. They give a status only under a header such as "In use?", not in other columns. */
const yesNoWords: ReadonlySet<string> = new Set(
  'yes true wahr x ✓ ✔ ja oui 是 no false falsch nein non 否'.split(' '),
)
/** A word, optionally surrounded by dashes, asterisks or brackets. */
const DECORATED_WORD = /^[-–*<([ ]{0,5}(\p{L}[\p{L} ]{0,14}?)[-–*>)\].! ]{0,5}$/u

/** Recognizes a status written in place of a host name: `free`, `(spare)`, `-- reserviert --`. */
export function statusFromHostname(text: string): 'free' | 'reserved' | null {
  const word = DECORATED_WORD.exec(text)?.[1]
  const status =
    word === undefined || yesNoWords.has(normalizeWord(word)) || normalizeWord(word) === 'open'
      ? null
      : statusOf(word)
  return status === 'free' || status === 'reserved' ? status : null
}

/** The status of a cell in the column with this header. Under a header such as "Free", yes means free and no used. */
export function statusInColumn(header: string, cell: string): Status | null {
  const text = statusOf(cell) === null ? undecorated(cell) : cell
  const status = statusOf(text)
  if (!yesNoWords.has(normalizeWord(text)) || statusOf(header.replace('?', '')) !== 'free')
    return status
  return status === 'free' ? 'used' : 'free'
}

/** Without symbols around the word, and without what was there before: `⚪ Free`, `Free (was till-2)`. */
function undecorated(text: string): string {
  const word = text.replace(/[(,–-] ?(?:was|formerly|previously|ex|war|ehemals|früher)\b.*/i, '')
  const bare = /^[^\p{L}\d?]{0,9}(\p{L}[\p{L} -]{0,30}?)[^\p{L}\d?]{0,9}$/u.exec(word)?.[1] ?? text
  // "❌ Available" may mean the opposite.
  const isDenied =
    /[❌✗✘✖🚫⛔~]/u.test(word) && statusOf(bare) === 'free' && !yesNoWords.has(normalizeWord(bare))
  return isDenied ? text : bare
}

/** @returns null for an unrecognized word */
export function statusOf(text: string): Status | null {
  const word = normalizeWord(text)
  return statuses.get(word) ?? statuses.get(word.replace(/[-_]/g, ' ')) ?? null
}
