// Sentences for the warnings about DHCP scopes.
import type { ScopeWarning } from '../../ledger/index.js'
import type { Sentences } from './sentences.js'

export const scopeWarnings: Sentences<ScopeWarning> = {
  'range-has-equipment': ({ ip }) => `${ip} belongs to a server or router, so it is never leased.`,
}
