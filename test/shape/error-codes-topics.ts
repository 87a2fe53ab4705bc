// The sections of docs/reference/errors.md. A refusal explains itself by its sample's message; this file holds the words for all
// other codes, and advice where a refusal's message is not enough.

import { allocationRefusals } from '../../src/http/refusals/allocation-refusals.js'
import { catalogueRefusals } from '../../src/http/refusals/catalogue-refusals.js'
import { deletionRefusals } from '../../src/http/refusals/deletion-refusals.js'
import { dhcpRefusals } from '../../src/http/refusals/dhcp-refusals.js'
import { endingRefusals } from '../../src/http/refusals/ending-refusals.js'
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

/** Codes that differ only in the kind of object. They share one row, unless a topic has words for them. */
export type Family = { readonly pattern: RegExp; readonly status: number; readonly meaning: string }

export const families: readonly Family[] = [
  { pattern: /-not-found$/, status: 404, meaning: 'The object does not exist.' },
  {
    pattern: /-exists$/,
    status: 409,
    meaning: 'An object of this kind already has the same name, CIDR or value.',
  },
  {
    pattern: /^too-many-/,
    status: 409,
    meaning: 'The number of these objects has reached its [limit](limits.md).',
  },
]

const REPLACE = '[Replace](../operate/cluster.md#replace-a-failed-node) the node.'

export const topics: readonly Topic[] = [
  {
    title: 'Invalid requests',
    words: {
      invalid:
        '`field` names the invalid field. Missing and unknown fields are refused in the same way.',
      'body-missing': 'The request needs a JSON body.',
      'malformed-json': 'The body is not JSON in UTF-8.',
      'malformed-form': 'A multipart form is corrupt, is truncated, or has too many parts.',
      'malformed-path': 'The path is not validly percent-encoded.',
      'malformed-request': 'The request is not valid HTTP.',
      'no-such-path': 'There is no endpoint at this path. `/docs` lists the endpoints.',
      'no-console': 'This program was built without the console.',
      'not-found': 'No object of the NetBox API matches.',
      'method-not-allowed': 'The path exists; the `Allow` header lists its methods.',
      'request-timeout': 'The request did not arrive in time.',
      'body-too-large': 'The request body is larger than `limit_bytes`.',
      'unsupported-media-type': 'Send `Content-Type: application/json`.',
      'unsupported-content-encoding': 'The body must not be compressed.',
      'headers-too-large': 'The headers are larger than the [limit](limits.md#requests).',
      'too-many-headers': 'There are more than `headers_max` headers.',
      'rate-limited':
        'Too many [requests or failed logins](limits.md#requests), or the account is locked. Wait for `Retry-After`.',
    },
  },
  {
    title: 'Authentication, users and tokens',
    refusals: { ...identityRefusals, ...grantRefusals },
    words: {
      'too-many-grant-changes': '',
      unauthorized: 'The request needs a token: `Authorization: Bearer …`.',
      'invalid-credentials': 'The user name or the password is wrong.',
      'issuer-unavailable':
        "The keys of a workload token's issuer cannot be fetched now. Retry after `Retry-After`.",
      'wrong-code': 'The code does not belong to the link that `ipam login --browser` printed.',
      'provider-unreachable': 'The identity provider does not respond; try again later.',
      'provider-refused':
        "The identity provider did not confirm the sign-in. The node's process log gives the cause.",
      'groups-left-out':
        'You are in too many groups for the identity provider to list. An admin must configure the provider to send only the groups assigned to this application.',
      'no-access':
        'None of your groups gives access here, or your user is deactivated. Ask an admin.',
      'no-provider': 'No OpenID Connect provider is configured.',
      'sign-in-expired':
        'This sign-in attempt was already used, has expired, or was started in another browser. Sign in again.',
      'foreign-return-path':
        '`return_to` must be a path of this server, of at most 2000 characters.',
      'password-elsewhere':
        'You sign in through the identity provider; change your password there.',
      'token-malformed':
        'The `Authorization` header does not contain a token issued by this server.',
      'token-invalid':
        'The token is unknown. An API token may have expired or been revoked, and a token of `ipam login` also ends with a new password.',
      'token-expired': 'The token has expired. Sign in again, or make a new permanent token.',
      'token-revoked':
        "The token was revoked, or the user's password was changed after the token was issued.",
      'user-inactive': "The token's user was deactivated.",
      'address-not-allowed':
        "The token is restricted to certain addresses, and the client's address is not among them.",
      'list-incomplete':
        'An [address list](../integrate/firewalls.md#scoped-tokens) would lack entries, because their network is outside your scope.',
      'access-token-needed': 'A permanent token cannot do this. Sign in with name and password.',
      'foreign-page':
        'A web page from another origin sent the request. To allow that origin, list it in [`http.cors_origins`](options.md#http).',
      'unknown-host':
        'A request without a token used a host name that this node does not recognise. Add the name to [`http.hosts`](options.md#http), or send a token.',
      'own-account': 'You cannot delete or deactivate yourself.',
      'token-shown-before':
        'An earlier request with this `Idempotency-Key` created the token, which is shown only once. Revoke the token named in `token_id`, and create another token with a new idempotency key.',
      'no-users-yet': 'The cluster has no user or no signing key yet. Retry in a moment.',
    },
  },
  {
    title: 'Retries, transactions and undo',
    words: {
      'revision-mismatch': '',
      'idempotency-key-reused': '',
      'step-refused':
        "The response has the HTTP status of the failed step. `step_reason` contains that step's error code, `step_error` its message, and `step` its index, counting from 0.",
      'too-many-rows':
        'With status 413, an export has too many rows for a workbook. Request CSV, or export fewer rows.',
      'too-many-bytes':
        'The advice depends on the request; see [Large changes](limits.md#large-changes).',
      'change-not-found': 'No change is recorded for the revision that you asked to undo.',
      'not-undoable': 'This kind of change cannot be undone; the message says why.',
      'changed-since': 'Some of the objects were changed again later, so nothing was undone.',
      'undo-conflicts':
        'Some objects of the action cannot be undone, so nothing was. `conflicts` lists them, and `skip_conflicts` undoes the others.',
      'already-undone': 'An earlier undo has undone the whole action.',
      'undo-too-large': 'The action has more than `max` changes. Undo its revisions one by one.',
      'history-pruned':
        'The changes to undo or watch have been deleted from the audit log, which now begins at `oldest_revision`. To resume watching, read the current state and start from its revision.',
    },
  },
  {
    title: 'VRFs and networks',
    refusals: networkRefusals,
    words: {
      'rd-exists': '',
      'subnet-exists':
        'Here, a subnet is a network with the additional fields of the `/api` endpoints.',
      'site-exists': 'A site cannot be renamed to the name of another site.',
      'site-too-large':
        'Too many objects have the label to [rename the site](../use/sites.md#rename-a-site) in one change.',
      'site-defined-twice':
        'Several spellings of the site have a tag definition. Delete all but one.',
      'site-changing': 'Objects kept joining the site while it was being renamed. Try again.',
      'network-ambiguous':
        'Several VRFs have a network with this CIDR, or [the address may belong to another VRF](allocation.md#which-network-is-chosen). Name the VRF.',
    },
  },
  {
    title: 'Addresses',
    refusals: allocationRefusals,
    words: {
      'address-taken':
        '`holder` identifies the allocation, address hold, reservation or gateway that occupies the address.',
      'no-space':
        'Even if there are enough free addresses, they may be too fragmented for a run of consecutive addresses or an aligned block. If ranges have free addresses, `/api/v1` adds a sentence about them, and their number as `free_in_ranges`.',
    },
  },
  { title: 'Addresses that are still in use', refusals: endingRefusals, words: {} },
  { title: 'Holders', refusals: holderRefusals, words: {} },
  { title: 'DNS zones and records', refusals: zoneRefusals, words: { 'zone-key-exists': '' } },
  {
    title: 'DHCP',
    refusals: dhcpRefusals,
    words: { 'dhcp-is-off': 'The network has no DHCP scope.' },
  },
  {
    title: 'Discovery',
    words: {
      'verdict-differs':
        "The action does not apply to the address's current [discovery](../use/discovery.md) result (its verdict).",
    },
  },
  {
    title: 'Addresses under `/api`',
    words: {
      'invalid-ip-format': 'The text is not an IP address.',
      'ip-not-usable':
        'The address cannot be assigned to a host, for example because it is the broadcast address.',
      'ip-not-allocated': 'The address to release is neither allocated nor reserved.',
      'ip-is-gateway': "The address to release is its subnet's gateway.",
      'ip-held':
        'The address was already released, and is still under an address hold (quarantine).',
      'ip-in-range':
        'The address to release is part of a range or block. Release the whole allocation or reservation that the error names.',
    },
  },
  { title: 'Deleting sites and networks', refusals: deletionRefusals },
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
      'resource-not-found': '',
      'too-many-personal': '',
      'personal-not-found':
        'The same code is used for a missing filter, notification, rule, webhook or job.',
      'share-not-found': 'The public link does not exist, or has expired.',
      'secret-shown-before':
        'An earlier request with this `Idempotency-Key` created the webhook, whose secret is shown only once. Create another webhook with a new idempotency key.',
    },
  },
  {
    title: 'Imports, exports and backups',
    refusals: importRefusals,
    words: {
      'too-many-imports': '',
      'no-dry-run': 'The request cannot be sent under `/dry-run`.',
      'no-room-for-dry-run':
        'A large dry run needs a temporary copy of the state. Free some disk space, or ask another node.',
      'no-room-for-import':
        'A node has too little disk space for this upload. Free disk space, or send a smaller file.',
      'import-under-way': 'This node is reading other files. Retry in a moment.',
      'file-empty': 'The file to import is empty.',
      'file-unknown':
        'The file is in no [known format](import.md#file-formats), or has nothing to import.',
      'file-not-readable': 'The file is corrupt or truncated.',
      'file-encrypted': 'The workbook is password-protected. Save it without a password.',
      'file-too-large':
        'With status 422, the file to import exceeds a [limit](limits.md#files); split the file into parts. With status 413, a workbook or PDF needs too much memory, or a cell is too long for a workbook; request CSV or fewer rows.',
      'file-too-slow':
        'Reading or writing the file exceeded the [time limit](limits.md#files). The remedies are the same as for `file-too-large`.',
      'listing-paginated': "A source's listing is one page of a longer list. Fetch the whole list.",
      'listing-other-format':
        'The listing has another format than the earlier runs of its source. Use another source, or forget this one and adopt its entries again.',
      'listing-other-account':
        'The listing has only networks of other cloud accounts than that of its source. Check the credentials with which it was made.',
      'listing-vrf-renamed':
        'A VRF has been renamed since the last run, and the listing or `--vrf` still has the old name. Use the new name there.',
      'listing-matches-nothing':
        "The listing has none of the source's entries, as one from another region would. If it is correct, repeat the run with `--force`.",
      'listing-lacks-too-much':
        "More than five of the source's entries, and more than 20% of them, would become missing. If the listing is correct, repeat the run with `--force`.",
      'backup-under-way': 'This node is already sending a backup. Wait, or use another node.',
      'other-cluster': 'The backup that was reported as verified belongs to another cluster.',
      'no-room':
        'This node has too little disk space for a backup. Free disk space, or use another node.',
    },
  },
  {
    title: 'Cluster nodes',
    refusals: memberRefusals,
    words: {
      'member-exists': '',
      'too-many-members':
        'This code is also returned if the cluster already has the [maximum number of nodes](limits.md#cluster).',
      'not-in-cluster-mode': 'This node runs as a single node, not as part of a cluster.',
      'no-ca-key':
        'This node has no `tls.ca_key`, so new nodes cannot join through it with an invitation.',
      'person-needed': 'A service account cannot invite a node. Sign in as an admin.',
      'join-version': 'The new node does not run the same release as the cluster.',
      'join-clock':
        'The clock skew between the new node and the existing node is more than a minute.',
      'join-unreachable': "The existing node cannot connect to the new node's Raft port.",
      'last-upgrade-hold':
        'No other node is known to have the upgrade hold, so removing or replacing this one could make the upgrade final. Restart another node with the hold first, or add `drop_upgrade_hold=true`.',
      'member-unreachable':
        'The node cannot be promoted now, because it does not answer the leader or its disk hangs.',
      'not-electable':
        'Leadership cannot be transferred, because the target node is non-voting, does not respond, does not keep up with the log, or cannot serve requests while another node can, or because no other voting node qualifies.',
      'quorum-at-risk':
        'After the removal, too few nodes could store a write to form a quorum. `force=true` removes the node anyway, unless no voter would remain.',
    },
  },
  {
    title: 'The cluster or node is unavailable',
    introduction:
      'With `"outcome": "known"`, nothing was changed. With `"unknown"`, the write may have been applied or may still be applied, so retry with the same [`Idempotency-Key`](../integrate/http-api.md#retry-a-write). The `Retry-After` header says how long to wait.',
    words: {
      'no-leader':
        'The cluster had no leader before the deadline. Retry. If the error persists, check that a quorum (a majority of the nodes) is running.',
      timeout: 'The request did not complete within `Request-Timeout`. Retry.',
      overloaded: 'The node or the leader has too much work of this kind. Retry.',
      'search-not-ready': 'This node is building its search index. Retry.',
      'stale-request': '',
      'not-understood':
        'The leader must be upgraded before it can accept this write. Finish the [upgrade](../operate/upgrade.md).',
      'version-gate':
        'This write requires that all nodes have been upgraded. Either a node has not been upgraded yet, a node is down so that its release is unknown, or the upgrade hold is set. Finish the upgrade, start the node, or remove `upgrade.hold`.',
    },
  },
  {
    title: 'The node cannot serve',
    introduction: 'Send the request to another node. `outcome` has the same meaning as above.',
    words: {
      'search-failed': 'The search index of this node has failed; the message says why.',
      'not-in-service': 'The node has not finished starting; the message says why.',
      stopping: 'The node is stopping.',
      waiting: 'The node is waiting to be added to a cluster.',
      removed: 'The node was removed from its cluster.',
      'disk-stalled': "The node's disk does not respond.",
      'too-stale': "The node's state is older than `freshness` allows.",
      diverged: `The node [took itself out of service](../operate/troubleshooting.md#a-node-stops-serving-because-its-data-has-diverged), for example because its state differs from the majority's. ${REPLACE}`,
      'history-damaged': `An entry in the node's audit log is corrupt. ${REPLACE}`,
    },
  },
  {
    title: 'Bugs',
    words: {
      'internal-error':
        "The request [triggered a bug](../operate/troubleshooting.md#requests-fail-with-an-internal-error) while it was being applied. The nodes keep running, and the response is not stored under the `Idempotency-Key`. Please report the bug, and include the node's process log.",
      'recently-failed':
        'Your last request of this kind caused an `internal-error`, so this node refuses such requests from you for a minute. Wait, or make the change in another way.',
      internal:
        "Any other bug. Please report it. The node's process log has the details under the request id.",
    },
  },
]
