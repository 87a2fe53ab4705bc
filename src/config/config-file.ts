// Reads the YAML file into a flat map of option keys. The values are not validated yet.
import { readFileSync } from 'node:fs'
import { parse, parseDocument, visit } from 'yaml'
import { closestWord } from './closest-word.js'
import { decodeTextFile } from './file-text.js'
import { type OptionKey, optionTable } from './option-table.js'
import { ConfigError } from './values.js'

export type ConfigFile = {
  /** By key, such as `auth.core`. Keys that are null or empty are left out. */
  readonly values: { readonly [key: string]: unknown }
  /** The keys that have nothing after their colon. They may be sections, or unknown. */
  readonly emptyKeys: readonly string[]
}

const NO_OPTIONS: ConfigFile = { values: {}, emptyKeys: [] }
/** The options whose value is one mapping, which must not be taken for a section. It is read as a list of one. */
const MAPPING_KEYS: readonly string[] = ['auth.oidc.required_claims'] satisfies OptionKey[]

/** @param path null if there is no file @throws ConfigError */
export function readConfigFile(path: string | null): ConfigFile {
  if (path === null) return NO_OPTIONS
  let text: string
  let document: unknown
  try {
    text = decodeTextFile(readFileSync(path))
    document = parse(text)
  } catch (error) {
    throw new ConfigError(`cannot read ${path}: ${(error as Error).message}`)
  }
  if (text.trim() === '') {
    throw new ConfigError(
      `${path} is empty. For a standalone node, start without a configuration file`,
    )
  }
  if (document === null) return NO_OPTIONS
  if (typeof document !== 'object' || Array.isArray(document)) {
    throw new ConfigError(`${path} must hold keys and values`)
  }
  const values = Object.fromEntries(flatten(document).filter(([, value]) => value !== null))
  const known = optionTable.map(spec => spec.key as string)
  for (const key of Object.keys(values)) {
    if (known.includes(key)) continue
    const hint = closestWord(key, known)
    throw new ConfigError(
      `${path} has an unknown key ${key}${hint === null ? '' : `; did you mean ${hint}?`}`,
    )
  }
  return { values, emptyKeys: emptyKeysOf(text) }
}

/** YAML reads both `key:` and `key: null` as null. The second is deliberate, and `editConfigText` writes it. */
function emptyKeysOf(text: string): string[] {
  const document = parseDocument(text)
  visit(document, {
    Scalar(_, scalar) {
      const isExplicitNull = scalar.value === null && scalar.source !== ''
      if (isExplicitNull) scalar.value = scalar.source
    },
  })
  return flatten(document.toJS()).flatMap(([key, value]) => (value === null ? key : []))
}

function flatten(tree: object, prefix = ''): [key: string, value: unknown][] {
  return Object.entries(tree).flatMap(([name, value]): [string, unknown][] => {
    const isSection = typeof value === 'object' && value !== null && !Array.isArray(value)
    if (isSection && MAPPING_KEYS.includes(prefix + name)) return [[prefix + name, [value]]]
    return isSection ? flatten(value, `${prefix}${name}.`) : [[prefix + name, value]]
  })
}
