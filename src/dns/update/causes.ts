// Why an update is not taken: its response code, and for the log what to do about it. DNS tells the client only the code.
import {
  COMMAND_ROWS_MAX,
  type Prerequisite,
  type Refusal,
  UPDATE_ITEMS_MAX,
  type UpdateObstacle,
} from '../../ledger/index.js'
import type { Rcode } from '../wire.js'

type Explanation = readonly [rcode: Rcode, cure: string]

const NEW_OWNER =
  'Delete the key with --all-zones, and let somebody who manages the zone make it again; --secret-file keeps its secret.'

const ofLedger = {
  'user-deleted': ['REFUSED', `The key's owner was deleted. ${NEW_OWNER}`],
  'user-inactive': ['REFUSED', `The key's owner is deactivated. ${NEW_OWNER}`],
  'token-revoked': ['REFUSED', NEW_OWNER],
  'provider-time-over': [
    'REFUSED',
    "The key's owner has not signed in at the identity provider for too long. Let them sign in, or make the key as a service account.",
  ],
  'right-lost': [
    'REFUSED',
    `The key's owner no longer manages the zone. Grant that again. Or: ${NEW_OWNER}`,
  ],
  'outside-zone': [
    'NOTZONE',
    "The name lies outside the update's zone, or in a zone below it. Send the update for the zone that contains the name.",
  ],
  'name-not-allowed': [
    'REFUSED',
    "The name fits none of the key's patterns. Make a key whose --names have it.",
  ],
  'type-not-allowed': [
    'REFUSED',
    "The type is none of the key's. Make a key whose --types have it.",
  ],
  'zone-top': [
    'REFUSED',
    "An update cannot change the SOA or the zone's own NS. Use ipam zone set.",
  ],
  'host-has-name': [
    'REFUSED',
    'A host publishes this name, or one below this delegation, and an update never changes a host. Use another name, or rename or release the host.',
  ],
  crowded: [
    'REFUSED',
    'Too many hosts have this name or lie below it to judge the update. Use ipam record.',
  ],
  'name-exists': ['NXDOMAIN', 'A prerequisite wants the name to exist, and it has no record.'],
  'name-absent': ['YXDOMAIN', 'A prerequisite wants the name unused, and a record or host has it.'],
  'set-exists': ['NXRRSET', 'A prerequisite wants a record of this type, and the name has none.'],
  'set-absent': ['YXRRSET', 'A prerequisite wants no record of this type, and the name has one.'],
  'set-has': [
    'NXRRSET',
    "A prerequisite lists the name's records of this type, and it has others.",
  ],
} satisfies Record<UpdateObstacle | Prerequisite['kind'], Explanation>

export const causes = {
  ...ofLedger,
  unsigned: [
    'REFUSED',
    'Only updates with a TSIG signature are taken. Make a key with ipam zone key add.',
  ],
  'no-owner': ['REFUSED', `The key was made without sign-in, which is now required. ${NEW_OWNER}`],
  'unknown-key': [
    'NOTAUTH',
    'No key for updates has this name. Compare it with ipam zone key list.',
  ],
  'unknown-algorithm': [
    'NOTAUTH',
    'MD5 and Kerberos are not taken. Set the algorithm of the client to hmac-sha256 (certbot: dns_rfc2136_algorithm = HMAC-SHA256); the secret stays.',
  ],
  'wrong-secret': [
    'NOTAUTH',
    "The signature does not fit the key's secret. Give the client the right one, or make a new key.",
  ],
  'wrong-time': [
    'NOTAUTH',
    "The client's clock and this node's differ by more than 5 minutes. Set them right.",
  ],
  'short-signature': ['NOTAUTH', 'The signature is truncated. Let the client send all of it.'],
  'sealed-key': [
    'NOTAUTH',
    "This node's secret does not open the key. Give it the cluster's secret, or make the key again.",
  ],
  'transfer-key': [
    'REFUSED',
    "The zone's key for transfers allows no update. Make one with ipam zone key add.",
  ],
  'no-such-zone': [
    'NOTAUTH',
    'No zone here has exactly this name. Give the client the name that ipam zone list shows.',
  ],
  'other-zone': [
    'REFUSED',
    'The key does not serve this zone. Add it with ipam zone key add --existing.',
  ],
  malformed: [
    'FORMERR',
    'The message cannot be read. Correct the record, or report it to the makers of the client.',
  ],
  'newer-edns': ['BADVERS', 'Let the client use version 0 of EDNS.'],
  'too-many-items': [
    'REFUSED',
    `Send at most ${UPDATE_ITEMS_MAX} prerequisites and ${UPDATE_ITEMS_MAX} changes in one message.`,
  ],
  'too-many-rows': [
    'REFUSED',
    `One update changes at most ${COMMAND_ROWS_MAX} records. Send it in parts.`,
  ],
  'too-many-records': [
    'REFUSED',
    'The zone has as many records as it may. Delete some, or move names to a zone of their own.',
  ],
  invalid: ['REFUSED', 'No zone here can have this record. Correct it.'],
  'too-fast': [
    'SERVFAIL',
    'The key has used up its updates for this minute. Send fewer, or raise dns.updates_per_minute.',
  ],
  overloaded: ['SERVFAIL', 'Too many updates wait on this node. Send it again in a moment.'],
  'no-majority': [
    'SERVFAIL',
    'The cluster did not decide in time, and may yet apply it. See ipam cluster status, and send it again.',
  ],
  failed: ['SERVFAIL', 'The update met a fault in the server. See ipam cluster status.'],
} satisfies Record<string, Explanation>

export type Cause = keyof typeof causes
/** `detail` names the record, or says what is wrong with it. */
export type Rejection = { readonly cause: Cause; readonly detail?: string }

export function rejectionOf(refusal: Refusal): Rejection {
  switch (refusal.code) {
    case 'dns-update-refused':
      return { cause: refusal.obstacle, detail: `${refusal.name} ${refusal.type}` }
    case 'dns-prerequisite-failed':
      return { cause: refusal.kind, detail: `${refusal.name} ${refusal.type}` }
    case 'invalid':
      return {
        cause: 'invalid',
        detail: `${refusal.field} ${refusal.value.slice(0, 255)} ${refusal.reason}`,
      }
    case 'zone-key-not-found':
      return { cause: 'unknown-key' }
    case 'too-many-rows':
    case 'too-many-records':
      return { cause: refusal.code }
    default:
      return { cause: 'failed', detail: refusal.code }
  }
}
