// Reduces what a provider says about somebody to what can be stored. People cannot change their groups, name or address
// at the provider, so a value that the ledger would refuse must not keep them out.
import type { Person } from '../../auth/index.js'
import { GROUPS_MAX } from '../../ledger/index.js'

/** Keeps the command well within the size that one node forwards to another. */
export const GROUPS_BYTES_MAX = 512 * 1024
/** The ledger's limit for the name of a group. */
const GROUP_CHARACTERS_MAX = 1000
/** More than a user name can have. The ledger shortens it further. */
const USERNAME_CHARACTERS_MAX = 100
const EMAIL_CHARACTERS_MAX = 254
const UNSTORABLE_CHARACTERS = /[\p{Control}\p{Surrogate}]/gu

type SortedGroups = {
  readonly kept: readonly string[]
  /** Their names cannot be stored. */
  readonly unusable: readonly string[]
  /** There is no room for them. */
  readonly surplus: readonly string[]
}

/** When there are too many groups, those that give a role are kept first, and then those that a team lists. */
export function storableGroups(
  groups: readonly string[],
  used: { readonly byRoles: readonly string[]; readonly byTeams: readonly string[] },
): SortedGroups {
  const distinct = [...new Set(groups)]
  const usable = new Set(
    distinct.filter(group => group !== '' && isStorable(group, GROUP_CHARACTERS_MAX)),
  )
  const wanted = [...used.byRoles, ...used.byTeams].filter(group => usable.has(group))
  const kept = new Set<string>()
  let bytes = 0
  for (const group of new Set([...wanted, ...usable])) {
    bytes += Buffer.byteLength(group)
    if (kept.size === GROUPS_MAX || bytes > GROUPS_BYTES_MAX) break
    kept.add(group)
  }
  return {
    kept: distinct.filter(group => kept.has(group)),
    unusable: distinct.filter(group => !usable.has(group)),
    surplus: [...usable].filter(group => !kept.has(group)),
  }
}

/** The name is also recorded as the actor of a first sign-in. An empty address leaves the stored one as it is. */
export function storableNames({ username, email }: Pick<Person, 'username' | 'email'>): {
  readonly username: string
  readonly email: string
} {
  const letters = [...username.replace(UNSTORABLE_CHARACTERS, '-')]
  const isEmailStorable = email !== null && isStorable(email, EMAIL_CHARACTERS_MAX)
  return {
    username: letters.slice(0, USERNAME_CHARACTERS_MAX).join(''),
    email: isEmailStorable ? email : '',
  }
}

function isStorable(text: string, charactersMax: number): boolean {
  return [...text].length <= charactersMax && text.search(UNSTORABLE_CHARACTERS) === -1
}
