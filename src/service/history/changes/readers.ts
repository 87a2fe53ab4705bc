// Who may see the values in history: those who may read the thing on its own routes. It is decided when history is read,
// so it also holds for what older releases wrote. A new kind of entity does not compile until it is listed here.

import { permits } from '../../../auth/index.js'
import type { Change, EntityKind, User } from '../../../ledger/index.js'

type Readers = 'everyone' | 'owner' | 'owner-and-admins' | 'admins'

const readersOf: { readonly [Kind in EntityKind]: Readers } = {
  cluster: 'everyone',
  vrf: 'everyone',
  network: 'everyone',
  range: 'everyone',
  allocation: 'everyone',
  reservation: 'everyone',
  'number-pool': 'everyone',
  number: 'everyone',
  zone: 'everyone',
  record: 'everyone',
  'zone-key': 'everyone',
  source: 'everyone',
  tag: 'everyone',
  'custom-field': 'everyone',
  alert: 'everyone',
  country: 'everyone',
  comment: 'everyone',
  user: 'owner-and-admins',
  'api-token': 'owner-and-admins',
  team: 'admins',
  grant: 'admins',
  share: 'owner-and-admins',
  webhook: 'owner-and-admins',
  job: 'owner-and-admins',
  preferences: 'owner',
  filter: 'owner',
  notification: 'owner',
  rule: 'owner',
  settings: 'admins',
}

/** Whether every role may see the change. Views that are the same for all callers show no others. */
export function isForEveryone({ entity }: Pick<Change, 'entity'>): boolean {
  return readersOf[entity] === 'everyone'
}

/**
 * The change as this user may see it. Who did what and when always stays; images that the user may not read are emptied.
 * @param reader null = nobody in particular
 */
export function changeSeenBy<C extends Change>(reader: User | null, change: C): C {
  if (isForEveryone(change) || (reader !== null && mayRead(reader, change))) return change
  return { ...change, before: change.before && {}, after: change.after && {} }
}

function mayRead({ id, role }: User, change: Change): boolean {
  const readers = readersOf[change.entity]
  if (readers !== 'owner' && permits(role, 'admin')) return true
  return readers !== 'admins' && ownerIdOf(change) === id
}

function ownerIdOf({ entity, entityId, before, after }: Change): unknown {
  return entity === 'user' ? entityId : (after ?? before)?.user_id
}
