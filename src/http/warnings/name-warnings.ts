// Sentences for the warnings about names in DNS.
import type { NameWarning } from '../../ledger/index.js'
import type { Sentences } from './sentences.js'

export const nameWarnings: Sentences<NameWarning> = {
  'name-not-published': ({ name }) => `${name} is not published in DNS.`,
}
