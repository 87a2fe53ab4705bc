// Sentences for the warnings about names in DNS.
import type { NameObstacle, NameWarning } from '../../ledger/index.js'
import type { Sentences } from './sentences.js'

const reasons: { readonly [Reason in NameObstacle]: string } = {
  reserved: 'it is the name of a zone or a name server, or one that other programs trust',
  taken: 'a record or an address that you may not edit has it',
  wildcard: 'a wildcard record answers for it',
  crowded: 'too many addresses or records have that name',
}

export const nameWarnings: Sentences<NameWarning> = {
  'name-not-published': ({ name, reason }) =>
    `${name} is not published in DNS, as ${reasons[reason]}. Choose another name, or have somebody who manages the zone set this one.`,
}
