// What each command needs, stated apart from the ledger's table. Part of the slow reference model.
import type { Command, Permission, Principal } from '../../src/ledger/index.js'

type Need = Permission | 'cluster'

/** The first match counts. */
const patterns: readonly (readonly [need: Need, types: RegExp])[] = [
  [
    'cluster',
    /^(genesis|sweep|expire|prune|clock\.(set|move|pause)|member\.(update|forget)|invitation\.(use|end))$/,
  ],
  ['cluster', /^(login|provider|signing-key|secret|shares|deliveries|alerts?|row|allocations)\./],
  ['cluster', /^dhcp\.(lease|end|promise|give-up|wires)$|^sightings\.sweep$|^record\.apply$/],
  ['cluster', /\.(bootstrap|tidy|review|advance|stop)$/],
  [
    'admin',
    /^(backup|data|effects|clock|member|invitation|user|api-token|access-token|settings|country|team|grant|service-account)\./,
  ],
  ['read', /^(share|preferences|filter|notification|rule)\./],
  ['release', /\.(release|drop|cancel|dismiss|retire)$|^holder\./],
  ['allocate', /^range\.open$|^allocation\.(move|relink)$/],
  ['allocate', /^reservation\.|\.(allocate|renew|restore)$|^(allocation|region|hosts)\.create$/],
]

/** What the type needs when its target is another user's. */
export function needOfType(type: Command['type']): Need {
  return patterns.find(([, types]) => types.test(type))?.[0] ?? 'update'
}

/** Permanent tokens are not modelled: revoking one counts as revoking another user's. */
export function modelNeeds(command: Command, principal: Principal): readonly Need[] {
  if (command.type === 'bulk' || command.type === 'transaction')
    return command.steps.map(({ type }) => needOfType(type))
  return [isOwnAffair(command, principal) ? 'read' : needOfType(command.type)]
}

function isOwnAffair(command: Command, principal: Principal): boolean {
  if (command.type === 'api-token.create') return command.userId === principal.userId
  if (command.type === 'access-token.revoke')
    return principal.kind === 'access' && command.tokenId === principal.tokenId
  if (command.type !== 'user.update') return false
  return command.id === principal.userId && !('role' in command.set || 'isActive' in command.set)
}
