// The sections of docs/reference/errors.md. A refusal explains itself by its sample's message; this file holds the words for all
// other codes, and advice where a refusal's message is not enough.

import { allocationRefusals } from '../../src/http/refusals/allocation-refusals.js'
import { catalogueRefusals } from '../../src/http/refusals/catalogue-refusals.js'
import { dhcpRefusals } from '../../src/http/refusals/dhcp-refusals.js'
import { grantRefusals } from '../../src/http/refusals/grant-refusals.js'
import { holderRefusals } from '../../src/http/refusals/holder-refusals.js'
import { identityRefusals } from '../../src/http/refusals/identity-refusals.js'
import { importRefusals } from '../../src/http/refusals/import-refusals.js'
import { memberRefusals } from '../../src/http/refusals/member-refusals.js'
import { networkRefusals } from '../../src/http/refusals/network-refusals.js'
import { personalRefusals } from '../../src/http/refusals/personal-refusals.js'
import { poolRefusals } from '../../src/http/refusals/pool-refusals.js'
import { rangeRefusals } from '../../src/http/refusals/range-refusals.js'
import { regionRefusals } from '../../src/http/refusals/region-refusals.js'
import { reservationRefusals } from '../../src/http/refusals/reservation-refusals.js'
import { zoneRefusals } from '../../src/http/refusals/zone-refusals.js'

export type Topic = {
  readonly title: string
  readonly introduction?: string
  /** A table of refusals, all of whose codes belong here. */
  readonly refusals?: object
  /** Code → what it means. For a refusal, this follows its message, and may be empty. */
  readonly words?: { readonly [code: string]: string }
}

const REPLACE = 'Ask another node, and [replace](../operate/cluster.md#a-node-is-lost) this one.'

export const topics: readonly Topic[] = [
  {
    title: 'The request',
    words: {
      invalid: '`field` says where. Missing and unknown fields are refused in the same way.',
      'body-missing': 'The request needs a JSON body.',
      'malformed-json': 'The body is not JSON in UTF-8.',
      'malformed-form': 'A multipart form is damaged, cut off, or has too many parts.',
      'malformed-path': 'The path is not validly percent-encoded.',
      'malformed-request': 'The request is not valid HTTP.',
      'no-such-path': 'Nothing is at this path; `/docs` lists the endpoints.',
      'no-console': 'This program was built without the console.',
      'not-found': 'No object of the NetBox API matches.',
      'method-not-allowed': 'The path exists; the `Allow` header lists its methods.',
      'request-timeout': 'The request did not arrive in time.',
      'body-too-large': 'The body has more than `limit_bytes`.',
      'unsupported-media-type': 'Send `Content-Type: application/json`.',
      'unsupported-content-encoding': 'The body must not be compressed.',
      'headers-too-large': 'The headers are larger than the [limit](limits.md#requests).',
      'too-many-headers': 'There are more than `headers_max` headers.',
      'rate-limited':
        'Too many [requests or failed logins](limits.md#requests), or the account is locked. Wait for `Retry-After`.',
    },
  },
  {
    title: 'Sign-in, users and tokens',
    refusals: { ...identityRefusals, ...grantRefusals },
    words: {
      unauthorized: 'The request needs a token: `Authorization: Bearer …`.',
      'invalid-credentials': 'The user name or the password is wrong.',
      'issuer-unavailable':
        "The keys of a workload token's issuer cannot be fetched now. Retry after `Retry-After`.",
      'wrong-code': 'The code does not belong to the link that `ipam login --browser` printed.',
      'provider-unreachable': 'The identity provider does not answer; try again later.',
      'provider-refused':
        'The identity provider did not confirm the sign-in; the log of the node says why.',
      'groups-left-out':
        'You are in too many groups for the provider to list. An admin must make it send only those of this application.',
      'no-access':
        'None of your groups gives access here, or your user is deactivated. Ask an admin.',
      'no-provider': 'No OpenID Connect provider is configured.',
      'sign-in-expired':
        'This sign-in is used up, too old, or was begun in another browser. Sign in again.',
      'foreign-return-path':
        '`return_to` must be a path of this server, of at most 2000 characters.',
      'password-elsewhere':
        'You sign in through the identity provider; change your password there.',
      'token-malformed': 'The `Authorization` header has no token from this server.',
      'token-invalid': 'The token is not valid.',
      'token-expired': 'The token has expired. Sign in again, or make a new permanent token.',
      'token-revoked': 'The token was revoked, or the password has changed since.',
      'user-inactive': "The token's user was deactivated.",
      'address-not-allowed': "The token is bound to other addresses than the client's.",
      'access-token-needed': 'A permanent token cannot do this. Sign in with name and password.',
      'foreign-page':
        'A web page of another site sent the request. If it may, list it in [`http.cors_origins`](options.md#http).',
      'unknown-host':
        'A request without a token names a host that this server does not know as its own. Add it to [`http.hosts`](options.md#http), or send a token.',
      'own-account': 'You cannot delete or deactivate yourself.',
      'token-shown-before':
        'An earlier try with this `Idempotency-Key` made the token, which is shown only once. Revoke `token_id`, and make another with a new key.',
      'no-users-yet': 'The cluster has no user or no signing key yet. Retry in a moment.',
    },
  },
  {
    title: 'Retries, transactions and undo',
    words: {
      'revision-mismatch': '',
      'idempotency-key-reused': '',
      'step-refused':
        "The status is that of the step's own error, whose code is in `step_reason` and whose message is in `step_error`. `step` counts from 0.",
      'too-many-rows':
        'With 413: an export has too many rows for a workbook; ask for CSV, or for a part.',
      'change-not-found': 'The revision to undo has no change.',
      'not-undoable': 'This kind of change cannot be undone; the message says why.',
      'changed-since': 'Some of the objects were changed again later, so nothing was undone.',
      'history-pruned':
        'The changes to undo or to watch are no longer kept; history begins at `oldest_revision`. To watch, read the current state and start from there.',
    },
  },
  {
    title: 'VRFs and networks',
    refusals: networkRefusals,
    words: {
      'subnet-exists': 'A subnet is a network with the fields that `/api` gives it.',
      'network-ambiguous': 'Several VRFs have a network with this CIDR. Add `?vrf=NAME`.',
    },
  },
  {
    title: 'Addresses',
    refusals: allocationRefusals,
    words: {
      'address-taken': '`holder` is the allocation, hold, reservation or gateway that has it.',
      'no-space': 'Free addresses may be too scattered for a run or an aligned block.',
    },
  },
  { title: 'Holders', refusals: holderRefusals, words: {} },
  { title: 'DNS zones and records', refusals: zoneRefusals },
  {
    title: 'DHCP',
    refusals: dhcpRefusals,
    words: { 'dhcp-is-off': 'The network has no DHCP scope.' },
  },
  {
    title: 'Discovery',
    words: { 'verdict-differs': 'The address does not have the verdict that the action is for.' },
  },
  {
    title: 'Addresses under `/api`',
    words: {
      'invalid-ip-format': 'The text is not an IP address.',
      'ip-not-usable': 'No host can have this address, such as the broadcast address.',
      'ip-not-allocated': 'The address to release is neither allocated nor reserved.',
      'ip-is-gateway': "The address to release is its subnet's gateway.",
      'ip-held': 'The address was already released, and is still on hold.',
      'ip-in-range':
        'The address to release is part of a range or block. Release the whole allocation or reservation that the error names.',
    },
  },
  { title: 'Ranges', refusals: rangeRefusals },
  { title: 'Reservations', refusals: reservationRefusals },
  { title: 'Pools', refusals: poolRefusals },
  { title: 'Tags and custom fields', refusals: catalogueRefusals },
  {
    title: 'Countries, regions and hosts',
    refusals: regionRefusals,
    words: {
      'country-range-taken': 'X is the second octet of a region, 10.X.Y.0/24.',
      'address-in-no-region': 'The reserved address cannot become a host: create its region first.',
    },
  },
  {
    title: 'Shares, filters, notifications and webhooks',
    refusals: personalRefusals,
    words: {
      'personal-not-found': 'Likewise for a filter, notification, rule, webhook or job.',
      'share-not-found': 'The public link does not exist, or has expired.',
      'secret-shown-before':
        'An earlier try with this `Idempotency-Key` made the webhook, whose secret is shown only once. Make another with a new key.',
    },
  },
  {
    title: 'Imports, exports and backups',
    refusals: importRefusals,
    words: {
      'no-room-for-import':
        'A member has too little disk space for this upload. Free some, or send a smaller file.',
      'import-under-way': 'This node is reading other files. Retry in a moment.',
      'file-empty': 'The file to import is empty.',
      'file-unknown':
        'The file is in no [known format](../use/import.md#files), or has nothing to import.',
      'file-not-readable': 'The file is damaged or was cut off.',
      'file-encrypted': 'The workbook has a password. Save it without one.',
      'file-too-large':
        'With 422: the file to import is over a [limit](limits.md#files); send it in parts. With 413: a workbook or PDF takes too much memory to write, or a cell is too long for a workbook; ask for CSV, or for fewer rows.',
      'file-too-slow': 'As `file-too-large`, but it takes [too long](limits.md#files).',
      'backup-under-way': 'This node is already sending a backup. Wait, or ask another node.',
      'other-cluster': 'The backup that was reported as checked is of another cluster.',
      'no-room':
        'This node has too little disk space for a backup. Free some, or ask another node.',
    },
  },
  {
    title: 'Members of the cluster',
    refusals: memberRefusals,
    words: {
      'too-many-members': 'Also if the cluster has [the most members](limits.md#cluster) it can.',
      'not-in-cluster-mode': 'This node runs alone.',
      'no-ca-key': 'The node lacks `tls.ca_key`, so nobody can join through it by invitation.',
      'person-needed': 'A service account cannot invite a node. Sign in as an admin.',
      'join-version': "The new node's program is older or newer than the cluster's.",
      'join-clock': "The new node's clock is more than a minute from the member's.",
      'join-unreachable': "The member cannot connect to the new node's Raft port.",
      'not-electable':
        'Leadership cannot be handed over: the target is no voter or does not answer, or no other voter does.',
      'quorum-at-risk':
        'The removal would leave no majority of reachable nodes. `force=true` removes the node anyway.',
    },
  },
  {
    title: 'The cluster cannot answer',
    introduction:
      'With `"outcome": "known"`, nothing was changed. With `"unknown"`, the write may have happened, or may still: retry with the same [`Idempotency-Key`](../integrate/http-api.md#retry-a-write). `Retry-After` says when.',
    words: {
      'no-leader': 'There was no leader in time. Retry; if it lasts, see whether a majority runs.',
      timeout: 'There was no outcome within `Request-Timeout`. Retry.',
      overloaded: 'The node or the leader has too much work of this kind. Retry.',
      'search-failed':
        'The search index of this node has failed; the message says why. Ask another node.',
      'search-not-ready': 'This node is building its search index. Retry.',
      'stale-request': '',
      'not-understood':
        "The leader's release is too old for this write. Finish the [upgrade](../operate/upgrade.md).",
      'version-gate':
        "Another member's release is too old for this write, or is not known because that member is down, or the upgrade is held. Finish the upgrade, start the member, or lift `upgrade.hold`.",
      'not-in-service': 'The node has not finished starting; the message says why. Ask another.',
      stopping: 'The node is stopping. Ask another.',
      waiting: 'The node waits to be added to a cluster. Ask another.',
      removed: 'The node was removed from its cluster. Ask another.',
      'disk-stalled': "The node's disk does not answer. Ask another node.",
      'too-stale': "The node's state is older than `freshness` allows. Ask another node.",
      diverged: `The node [took itself out](../operate/troubleshooting.md#a-node-takes-itself-out), for example because its state differs from the majority's. ${REPLACE}`,
      'history-damaged': `A row of the node's history cannot be read. ${REPLACE}`,
    },
  },
  {
    title: 'Bugs',
    words: {
      'internal-error':
        "A [rule failed](../operate/troubleshooting.md#a-command-meets-a-bug), and the nodes go on. The answer is not kept under the `Idempotency-Key`. Please report it, with the node's log.",
      'recently-failed':
        'Your last request of this kind met such a bug, so this node refuses the kind from you for a minute. Wait, or do it another way.',
      internal: "Any other bug. Please report it; the node's log has it under the request id.",
    },
  },
]
