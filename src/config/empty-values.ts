// Checks keys without a value in the file, which is what a template writes for an unset variable.
import { closestWord } from './closest-word.js'
import { type OptionKey, type OptionSpec, optionTable } from './option-table.js'
import { ConfigError } from './values.js'

/** The options whose default removes a protection, each with what would happen if it applied by accident. */
const riskyDefaults: { readonly [Key in OptionKey]?: string } = {
  'upgrade.hold': 'an upgrade could become final, and could then not be rolled back',
  'auth.core': 'everybody who can reach this node on loopback could use /api/v1 without signing in',
  'auth.password_users': 'every local user could sign in with a password',
  'auth.oidc.required_claims': 'no claim would be required to sign in',
  'auth.ldap.user_filter': 'sign-in would not be restricted by a filter',
  'http.tls.cert': 'clients might connect without TLS',
  'http.tls.client_ca': 'clients would need no certificate',
  'dns.allow': 'every private address could query the zones',
  'webhooks.deny': 'webhooks could reach every private address',
}

/**
 * @param keys the empty keys that no flag or variable sets either
 * @returns one warning line per key
 * @throws ConfigError if a key's default is risky
 */
export function checkEmptyValues(keys: readonly string[], file: string | null): string[] {
  for (const [key, harm] of Object.entries(riskyDefaults))
    if (keys.includes(key))
      throw new ConfigError(
        `${key} in ${file} is empty, so ${harm}. Give it a value, or remove the key to use the default`,
      )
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
  const fallback = spec.default ?? spec.unset
  const effect =
    fallback === undefined ? 'the option is not set' : `its default applies: ${fallback}`
  return `, so ${effect}. Give it a value, or remove the key.`
}
