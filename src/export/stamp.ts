// The stamp of an exported row records which object the row came from, and a digest of each filled cell. An import
// uses it to tell the cells that a user has edited from the fields that have changed in the cluster since the export.
//
// A stamp is `ORIGIN-ID-DIGESTS`. Each digest follows a letter that gives the position of its field in
// `fieldsByEntryKind`. Spreadsheets leave such a text as it is.
import {
  type Entry,
  type EntryField,
  type EntryKind,
  entryKinds,
  fieldsByEntryKind,
  OBJECT_ID,
} from './entry.js'

export type Stamp = { readonly id: number; readonly digests: string }

const ALPHABET = 'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789'
/** With five characters, about one edit in a billion has the digest of the exported value. */
const DIGEST_LENGTH = 5
const STAMP = /^(\w{5})-(\d{1,15})-((?:\w{6})+)$/
/** These fields hold lists or objects, which CSV and JSON spell differently. */
const structuredFields: ReadonlySet<EntryField> = new Set<EntryField>([
  'tags',
  'holders',
  'networks',
  'ns',
  'secondaries',
  'options',
  'other_macs',
  'custom_fields',
  'host_details',
  'dhcp_settings',
  'dhcp_host_settings',
])

/** Writes and reads the stamps of one cluster. */
export class Stamps {
  /** Each kind of entry has its own origin, because ids are unique only within a kind. */
  readonly #origins: ReadonlyMap<EntryKind, string>

  constructor(clusterUuid: string) {
    this.#origins = new Map(entryKinds.map(kind => [kind, hashOf(`${kind} ${clusterUuid}`)]))
  }

  /** Sets the stamp on the entry itself, because copying a million entries would slow an export down. */
  addTo(entry: Entry): Entry {
    const fields: readonly EntryField[] = fieldsByEntryKind[entry.entry]
    let stamp = `${this.#origins.get(entry.entry)}-${entry[OBJECT_ID]}-`
    for (let at = 0; at < fields.length; at++) {
      const field = fields[at] as EntryField
      const value = entry[field]
      if (value !== undefined) stamp += ALPHABET.charAt(at) + digestOf(field, value)
    }
    return Object.assign(entry, { export_stamp: stamp })
  }

  /** @returns null if the text is not the stamp of such an entry of this cluster */
  read(kind: EntryKind, text: string): Stamp | null {
    const [, origin, id, digests = ''] = STAMP.exec(text.trim()) ?? []
    return origin === this.#origins.get(kind) ? { id: Number(id), digests } : null
  }
}

/** Whether the field had this value when it was exported. @param value that of an entry, or the text of a cell */
export function isAsExported(
  { digests }: Stamp,
  kind: EntryKind,
  field: EntryField,
  value: Entry[EntryField] | null,
): boolean {
  const fields: readonly EntryField[] = fieldsByEntryKind[kind]
  const letter = ALPHABET.charAt(fields.indexOf(field))
  const isEmpty = value === undefined || value === null
  for (let at = 0; at < digests.length; at += 1 + DIGEST_LENGTH)
    if (digests[at] === letter)
      return !isEmpty && digests.startsWith(digestOf(field, value), at + 1)
  return isEmpty
}

/** Spreadsheets write `true` in capitals and change line endings, and neither is an edit. */
function digestOf(field: EntryField, value: NonNullable<Entry[EntryField]>): string {
  if (structuredFields.has(field))
    return hashOf(structureText(typeof value === 'string' ? parseStructure(value) : value))
  const text = String(value)
  if (text === 'TRUE') return hashOf('true')
  return hashOf(text.includes('\r') ? text.replace(/\r\n?/g, '\n') : text)
}

function parseStructure(text: string): unknown {
  if (!/^\s*[[{]/.test(text)) return text.split(/,\s*/)
  try {
    return JSON.parse(text)
  } catch {
    return text
  }
}

/** The order of an object's keys does not count, because tools such as `jq -S` sort them. */
function structureText(value: unknown): string {
  if (Array.isArray(value)) return value.join('\n')
  return JSON.stringify(value, Object.keys(value as object).sort())
}

/** FNV-1a. A cryptographic hash of each cell would take longer than the rest of an export. */
function hashOf(text: string): string {
  let hash = 0x811c9dc5
  for (let at = 0; at < text.length; at++) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193)
  let rest = hash >>> 0
  let digest = ''
  for (let count = 0; count < DIGEST_LENGTH; count++) {
    digest += ALPHABET.charAt(rest % ALPHABET.length)
    rest = Math.floor(rest / ALPHABET.length)
  }
  return digest
}
