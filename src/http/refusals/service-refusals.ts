// HTTP status and message for each of the service's own refusals. A new code does not compile until it is listed.
import { asReason, lastHoldWarning, roughDuration } from '../../lib/index.js'
import type { ServiceRefusal } from '../../service/index.js'
import { tokenError } from '../access/token-errors.js'
import { ApiError, invalidValueError, quoted } from '../answer/api-error.js'

export type ServiceErrors<Refusal extends ServiceRefusal = ServiceRefusal> = {
  readonly [Code in Refusal['code']]: (refusal: Extract<Refusal, { code: Code }>) => ApiError
}

const neededVerdicts = {
  adopt: 'an unknown device',
  ignore: 'an unknown device',
  accept: 'a single allocation that was seen with a MAC which it does not have',
  release: 'a silent allocation',
}

const reductionVerbs = { removal: 'removed', demotion: 'demoted' }

const unelectableCauses = {
  'no-voter': 'is not a voter',
  silent: 'does not answer the leader',
  behind: 'does not keep up with the log; check its disk and network',
  'not-serving':
    'cannot serve requests, and its /readyz says why. Wait until it is ready, or name no node to get a healthy one',
}

const pendingStates = {
  removal: 'is leaving',
  demotion: 'still votes',
  promotion: 'does not vote yet, because it has to catch up first',
  transfer: 'does not lead yet',
}

const serviceErrors: ServiceErrors = {
  'member-not-found': ({ nodeId }) =>
    new ApiError(404, 'member-not-found', `Node ${nodeId} is not a member of the cluster.`),
  'quorum-at-risk': ({ nodeId, change, risk: { voters, live }, why }) =>
    new ApiError(
      409,
      'quorum-at-risk',
      `Without node ${nodeId} ${why}. With force=true it is ${reductionVerbs[change]} anyway.`,
      { voters, live },
    ),
  // Clients of release 1.4.0 know this refusal as `quorum-at-risk`.
  'last-voter': ({ nodeId, change }) =>
    new ApiError(
      409,
      'quorum-at-risk',
      `Node ${nodeId} is the last voter and cannot be ${reductionVerbs[change]}, even by force. Add another node and wait until it has caught up, or promote a non-voter.`,
      { voters: [], live: [] },
    ),
  'last-upgrade-hold': ({ nodeId }) =>
    new ApiError(
      409,
      'last-upgrade-hold',
      `${lastHoldWarning(nodeId)} To go on without the hold, add drop_upgrade_hold=true.`,
      { node_id: nodeId },
    ),
  'member-unreachable': ({ nodeId, isDiskStuck }) =>
    new ApiError(
      409,
      'member-unreachable',
      `${isDiskStuck ? `The disk of node ${nodeId} hangs` : `Node ${nodeId} does not answer the leader`}, so it cannot vote now. With force=true it is promoted once it has returned and caught up.`,
      { node_id: nodeId },
    ),
  'not-electable': ({ nodeId, cause }) =>
    new ApiError(
      409,
      'not-electable',
      `Node ${nodeId} cannot lead now: it ${unelectableCauses[cause]}.`,
    ),
  'no-successor': () =>
    new ApiError(409, 'not-electable', 'No other voter answers the leader and keeps up with it.'),
  'member-change-pending': ({ change, nodeId, timeoutMs }) => {
    const message = `After ${timeoutMs / 1000} s node ${nodeId} ${pendingStates[change]}; it may still happen. Check the status, or try again.`
    return new ApiError(503, 'timeout', message, { outcome: 'unknown' }, ['Retry-After', '1'])
  },
  'no-ca-key': () =>
    new ApiError(
      409,
      'no-ca-key',
      "This node lacks the key of the cluster's CA (tls.ca_key), so it cannot let a node join by invitation. On a single node, run ipam cluster init first; to a cluster made by hand, add nodes with ipam cluster add.",
    ),
  'no-own-address': () =>
    new ApiError(
      404,
      'not-in-cluster-mode',
      'This node has no address for other nodes. On a single node, run ipam cluster init first; give a member its own line in nodes.',
    ),
  'join-version': ({ isNewer, version, commandVersion, ownVersion, ownCommandVersion }) =>
    new ApiError(
      409,
      'join-version',
      `The new node's ipam (${version}, command version ${commandVersion}) is ${isNewer ? 'newer' : 'older'} than the cluster's (${ownVersion}, command version ${ownCommandVersion}). Install the cluster's version on it${isNewer ? ', or upgrade the cluster first' : ''}; then join again.`,
    ),
  'join-clock': ({ aheadMs, nodeId }) =>
    new ApiError(
      409,
      'join-clock',
      `The new node's clock is ${roughDuration(Math.abs(aheadMs))} ${aheadMs > 0 ? 'ahead of' : 'behind'} that of node ${nodeId}, and leases end by the clock. Set the one that is wrong (timedatectl set-ntp true); then join again.`,
    ),
  'join-unreachable': ({ address, nodeId, why }) =>
    new ApiError(
      409,
      'join-unreachable',
      `Node ${nodeId} cannot reach the new node at ${address}: ${why}. Open that port in the firewall, or give the --address at which the members reach it; then join again.`,
    ),
  'history-pruned': ({ oldestRevision }) =>
    new ApiError(
      410,
      'history-pruned',
      `Changes before revision ${oldestRevision} are no longer kept; read the current state and watch from there.`,
      { oldest_revision: oldestRevision },
    ),
  'too-many-watchers': ({ watcherCount }) =>
    new ApiError(
      503,
      'overloaded',
      `There are already ${watcherCount} watchers, which is the most this node serves; try another node.`,
      { outcome: 'known' },
      ['Retry-After', '5'],
    ),
  'memory-budget-used': () =>
    new ApiError(
      503,
      'overloaded',
      "Other requests are using this node's memory for clients. Nothing was changed; try again, ask for a smaller page, or give the node more memory.",
      { outcome: 'known' },
      ['Retry-After', '2'],
    ),
  'change-not-found': ({ revision }) =>
    new ApiError(404, 'change-not-found', `No change was found at ${revision}.`),
  'site-exists': ({ name }) =>
    new ApiError(409, 'site-exists', `A site named ${quoted(name)} already exists.`, { name }),
  'site-too-large': ({ max }) =>
    new ApiError(
      409,
      'site-too-large',
      `More than ${max} objects have this site's label, which is too many for one change. Remove the label from addresses and subnets that inherit it anyway, then try again.`,
      { max },
    ),
  'site-defined-twice': ({ tags }) =>
    new ApiError(
      409,
      'site-defined-twice',
      `The site has several tag definitions (${tags}). Delete all but one, then try again.`,
      { tags },
    ),
  'no-dry-run': () =>
    new ApiError(400, 'no-dry-run', 'This request has no dry run. Nothing was changed.'),
  'no-room-for-dry-run': () =>
    new ApiError(
      507,
      'no-room-for-dry-run',
      'A dry run of this size needs a copy of the state, and this node has too little disk space for one. Nothing was changed.',
    ),
  'too-many-previews': () =>
    new ApiError(
      503,
      'overloaded',
      'Too many previews are waiting on this node. Nothing was changed; try again, and send fewer at a time.',
      { outcome: 'known' },
      ['Retry-After', '2'],
    ),
  'site-changing': () =>
    new ApiError(409, 'site-changing', 'The site kept changing, so it was not renamed. Try again.'),
  'partly-pruned': ({ revision, oldestRevision }) =>
    new ApiError(
      410,
      'history-pruned',
      `A part of revision ${revision} is no longer kept, so nothing was undone.`,
      { oldest_revision: oldestRevision },
    ),
  'already-undone': ({ revision }) =>
    new ApiError(409, 'already-undone', `The action of revision ${revision} is already undone.`),
  'undo-too-large': ({ max }) =>
    new ApiError(
      409,
      'undo-too-large',
      `The action has more than ${max} changes, which is too many for one undo. Undo its revisions one by one, newest first.`,
      { max },
    ),
  'not-undoable': ({ why }) =>
    new ApiError(409, 'not-undoable', `This cannot be undone: ${asReason(why).text}.`).withWhy(why),
  'changed-since': ({ revision }) =>
    new ApiError(
      409,
      'changed-since',
      `Somebody has changed some of it since revision ${revision}, so nothing was undone.`,
    ),
  'verdict-differs': ({ action, ip, cidr }) =>
    new ApiError(
      409,
      'verdict-differs',
      `There is nothing to ${action}: ${ip} in ${cidr} is not ${neededVerdicts[action]}.`,
      { ip, cidr },
    ),
  'finding-changed': ({ ip }) =>
    new ApiError(412, 'revision-mismatch', `${ip} has changed meanwhile: read it again.`),
  'no-gateway-to-name': ({ name }) => invalidValueError('gateway_name', name, 'it needs a gateway'),
  'gateway-named': ({ name, ip, hostname }) =>
    invalidValueError('gateway_name', name, `${ip} is already named ${hostname}`),
  'token-refused': ({ fault }) => tokenError(fault),
  'workload-refused': ({ why, isExpired }) =>
    isExpired
      ? new ApiError(401, 'token-expired', "The workload's token has expired; get a new one.")
      : new ApiError(401, 'token-invalid', `The workload's token is not accepted: ${why}.`),
  'issuer-unavailable': ({ why, waitMs }) =>
    new ApiError(
      503,
      'issuer-unavailable',
      `The token cannot be checked against its issuer now: ${why}.`,
      { outcome: 'known' },
      ['Retry-After', String(Math.max(1, Math.ceil(waitMs / 1000)))],
    ),
  'invalid-credentials': () =>
    new ApiError(401, 'invalid-credentials', 'The user name or the password is wrong.'),
  // 424, not 502 or 503: those make balancers and clients take this node for broken, and send the password again.
  'provider-unreachable': () =>
    new ApiError(
      424,
      'provider-unreachable',
      'The identity provider does not answer; try again later.',
    ),
  'provider-refused': () =>
    new ApiError(
      424,
      'provider-refused',
      'The identity provider did not confirm the sign-in; the log of the node says why.',
    ),
  'groups-left-out': () =>
    new ApiError(
      403,
      'groups-left-out',
      'You are in too many groups for the provider to list. An admin must make it send only those of this application.',
    ),
  'no-access': () =>
    new ApiError(
      403,
      'no-access',
      'None of your groups gives access here, or your user is deactivated. Ask an admin.',
    ),
  'no-provider': () =>
    new ApiError(404, 'no-provider', 'No OpenID Connect provider is configured.'),
  'sign-in-expired': () =>
    new ApiError(
      400,
      'sign-in-expired',
      'This sign-in is used up, too old, or was begun in another browser. Sign in again.',
    ),
  'foreign-return-path': () =>
    new ApiError(
      400,
      'foreign-return-path',
      'return_to must be a path of this server, of at most 2000 characters.',
    ),
  'password-elsewhere': () =>
    new ApiError(
      409,
      'password-elsewhere',
      'You sign in through the identity provider; change your password there.',
    ),
  'too-many-attempts': ({ waitMs }) =>
    new ApiError(429, 'rate-limited', 'Too many failed attempts; wait before you try again.', {}, [
      'Retry-After',
      String(Math.ceil(waitMs / 1000)),
    ]),
  'earlier-import-deleted': () =>
    new ApiError(
      404,
      'import-not-found',
      'An earlier try with this Idempotency-Key made an import that has been deleted since; send the file with a new key.',
    ),
  'no-room-for-import': ({ nodeId }) =>
    new ApiError(
      507,
      'no-room-for-import',
      `Node ${nodeId} has too little disk space for this import; free up some there, or send a smaller file.`,
    ),
  'no-users-yet': () =>
    new ApiError(
      503,
      'no-users-yet',
      'Nobody can sign in yet, as the cluster has no user or no key for it; try again in a moment.',
      // Tells the client that the request had no effect.
      { outcome: 'known' },
      ['Retry-After', '1'],
    ),
}

export function serviceError(refusal: ServiceRefusal): ApiError {
  // The cast is safe: the table's type ties each entry to its code.
  return serviceErrors[refusal.code](refusal as never)
}
