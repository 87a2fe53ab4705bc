// Warns of keys without a value in the file, which is what a template writes for an unset variable.
import { closestWord } from './closest-word.js'
import { type OptionKey, type OptionSpec, optionTable } from './option-table.js'

/** The defaults that do harm when they apply by accident. Without `auth.core`, a node listens only on loopback. */
const riskyDefaults: { readonly [Key in OptionKey]?: string } = {
  'upgrade.hold':
    'false. This node has no upgrade hold, and once no node has one, an upgrade is final and cannot be rolled back',
  'auth.core':
    'open. Everybody who can reach this node on loopback, or through a proxy, can use /api/v1 without signing in',
}

/** @param keys the empty keys that no flag or variable sets either @returns one warning line per key */
export function emptyValueWarnings(keys: readonly string[], file: string | null): string[] {
  // A section is empty whenever all of its lines are comments, as in cluster.example.yaml.
  const isSection = (key: string): boolean =>
    optionTable.some(spec => spec.key.startsWith(`${key}.`))
  return keys
    .filter(key => !isSection(key))
    .map(key => `warning: ${key} in ${file} is empty${describeEffect(key)}\n`)
}

function describeEffect(key: string): string {
  const spec: OptionSpec | undefined = optionTable.find(each => each.key === key)
  if (spec === undefined) {
    const known = optionTable.map(each => each.key)
    const hint = closestWord(key, known)
    return `, and is not a known key${hint === null ? '' : `; did you mean ${hint}?`}`
  }
  const fallback = riskyDefaults[key as OptionKey] ?? spec.default ?? spec.unset
  const effect =
    fallback === undefined ? 'the option is not set' : `its default applies: ${fallback}`
  return `, so ${effect}. Give it a value, or remove the key.`
}
