// Lists all features, and derives from their declarations each command's rule, command version and permission.

import type { IdentityView } from './core/access/identities.js'
import type { Permission, Principal } from './core/access/identity.js'
import { mayWrite, NOT_SIGNED_IN } from './core/access/principal.js'
import { refuseByToken, rightsOfPrincipal } from './core/access/token-limits.js'
import type { CommandContext } from './core/command-context.js'
import type { Command, Request } from './core/commands.js'
import type { Decision } from './core/decision.js'
import { warnOfLostTargets } from './core/dns/lost-names.js'
import type { CommandTable, Feature, KnownCommand } from './core/feature.js'
import { guardHosts } from './core/hosts/host-guard.js'
import { runMeasured } from './core/size-limit.js'
import { type CommandDescription, type Need, versionOfFields } from './declarations/command.js'
import {
  ACCESS_VERSION,
  COMMAND_VERSION,
  DERIVED_PERMISSION_VERSION,
  PRINCIPAL_VERSION,
} from './declarations/command-versions.js'
import { alerts } from './features/alerts/feature.js'
import { allocations } from './features/allocations/feature.js'
import { catalogue } from './features/catalogue/feature.js'
import { clock } from './features/clock/feature.js'
import { cluster } from './features/cluster/feature.js'
import { deletion } from './features/deletion/feature.js'
import { dhcp } from './features/dhcp/feature.js'
import { zones } from './features/dns/feature.js'
import { failures } from './features/failures/feature.js'
import { holders } from './features/holders/feature.js'
import { identity } from './features/identity/feature.js'
import type { IdentityRefusal } from './features/identity/outcomes.js'
import { imports } from './features/imports/feature.js'
import { jobs } from './features/jobs/feature.js'
import { networks } from './features/networks/feature.js'
import { numbers } from './features/numbers/feature.js'
import { personal } from './features/personal/feature.js'
import { pools } from './features/pools/feature.js'
import { PREVIEWS } from './features/previews.js'
import { ranges } from './features/ranges/feature.js'
import { regions } from './features/regions/feature.js'
import { reservations } from './features/reservations/feature.js'
import { reversals } from './features/reversals/feature.js'
import { sightings } from './features/sightings/feature.js'
import { sources } from './features/sources/feature.js'
import { teams } from './features/teams/feature.js'
import type { TransactionStep } from './features/transactions/commands.js'
import { transactions } from './features/transactions/feature.js'
import { upkeep } from './features/upkeep/feature.js'
import { webhooks } from './features/webhooks/feature.js'

const features = [
  cluster,
  clock,
  identity,
  teams,
  catalogue,
  networks,
  ranges,
  allocations,
  reservations,
  pools,
  numbers,
  holders,
  zones,
  dhcp,
  deletion,
  reversals,
  sightings,
  regions,
  personal,
  webhooks,
  alerts,
  jobs,
  imports,
  sources,
  transactions,
  upkeep,
  failures,
] as const

// The casts are safe because `Feature` pairs each command with its rule and its grant check.
export const commandTable = Object.fromEntries(
  (features as unknown as Feature<Record<string, CommandDescription<unknown>>>[]).flatMap(
    ({ commands, rules }) =>
      Object.entries(commands).map(([type, description]) => {
        const [rule, ...access] = rules[type] ?? []
        const accessKind = description.needs === 'steps' ? 'steps' : (access[0] ?? 'role')
        return [type, { ...description, rule, grant: access.length === 2 ? access : accessKind }]
      }),
  ),
) as unknown as CommandTable

/**
 * This program does not know the version or type of a command. Other nodes may know it and apply it, so this node must
 * stop to keep its state from diverging.
 */
export class UnknownCommandError extends Error {
  override readonly name = 'UnknownCommandError'
}

/** @throws UnknownCommandError */
export function requireKnownCommand(version: number, command: Command): void {
  // Avoids `assert`, which would build the message for every command.
  if (!(version >= 1 && version <= COMMAND_VERSION)) {
    throw new UnknownCommandError(
      `command version ${version} is not known to this program, which knows versions up to ${COMMAND_VERSION}`,
    )
  }
  if (!Object.hasOwn(commandTable, command.type))
    throw new UnknownCommandError(`unknown command: ${JSON.stringify(command)}`)
}

/** @throws UnknownCommandError */
export function runRule(context: CommandContext, { version, command }: Request): Decision {
  requireKnownCommand(version, command)
  const { rule, needs } = commandTable[command.type]
  const decision =
    context.rights === null
      ? runMeasured(context, command, rule)
      : guardHosts(
          context,
          () => runMeasured(context, command, rule),
          refused => refused,
        )
  // Nobody reads the warnings of the nodes' own commands, such as an expiry or a DHCP lease.
  if (context.lostNames !== null && decision.ok && needs !== 'cluster') warnOfLostTargets(context)
  return decision
}

/** The lowest version that can apply this command. */
export function commandVersionOf(command: Command, principal: Principal | null = null): number {
  let version = versionOf(command)
  if (command.type === 'bulk' || command.type === 'transaction')
    for (const step of command.steps) {
      const asStep = command.type === 'bulk' ? 1 : (commandTable[step.type].stepSince ?? 1)
      version = Math.max(version, asStep, versionOf(step))
    }
  if (principal === null) return version
  if (principal.kind === 'workload') return Math.max(ACCESS_VERSION, version)
  return Math.max(
    principal.permission === 'open' ? DERIVED_PERMISSION_VERSION : PRINCIPAL_VERSION,
    version,
  )
}

function versionOf(command: Command | TransactionStep): number {
  const { since, fields } = commandTable[command.type]
  return Math.max(since, versionOfFields(fields, command))
}

export function isStepType(type: Command['type']): type is TransactionStep['type'] {
  return commandTable[type].stepSince !== undefined
}

export function isPreviewable({ type }: Pick<Command, 'type'>): boolean {
  return isStepType(type) || PREVIEWS.has(type)
}

/** The permission that a step needs. It depends only on the step's type, and is always one that a role can have. */
export function permissionOfStep({ type }: Pick<TransactionStep, 'type'>): Permission {
  const { needs } = commandTable[type]
  // Where a command needs less for the caller's own account, the step does not.
  return typeof needs === 'function' ? 'admin' : (needs as Permission)
}

/** The permissions that the command needs. A bulk command or transaction needs one for each step, in step order. */
export function needsOf(
  command: Command,
  principal: Principal,
  identities: IdentityView,
): readonly Need[] {
  if (command.type === 'bulk' || command.type === 'transaction')
    return command.steps.map(permissionOfStep)
  const { needs } = commandTable[command.type]
  return [
    typeof needs === 'function'
      ? (needs as (...args: unknown[]) => Need)(command, principal, identities)
      : (needs as Need),
  ]
}

/** How a caller whose role lacks the permission can still be allowed to run the command; see `KnownCommand.grant`. */
export function accessTo(type: Command['type']): 'grant' | Extract<KnownCommand['grant'], string> {
  const { grant } = commandTable[type]
  return typeof grant === 'string' ? grant : 'grant'
}

/**
 * Checks the caller's role and token against the permissions that the command itself needs, regardless of the
 * permission that the route put in `principal`. A command that a grant might allow passes this check, because
 * `refuseUngranted` examines its targets afterwards.
 * @returns null if allowed
 */
export function refuseCommand(
  identities: IdentityView,
  principal: Principal,
  command: Command,
): IdentityRefusal | null {
  const { userId } = principal
  const user = identities.user(userId)
  if (user === null) return NOT_SIGNED_IN
  const tokenRefusal = refuseByToken(identities, principal, command)
  if (tokenRefusal !== null) return tokenRefusal
  const rights = principal.permission === 'open' ? null : rightsOfPrincipal(identities, principal)
  const permission = needsOf(command, principal, identities).find((need, index) => {
    // Only the nodes themselves may issue such a command, and their requests have no principal.
    if (need === 'cluster') return true
    if (rights === null || rights.permits(need)) return false
    const access = accessTo(
      (command.type === 'bulk' || command.type === 'transaction'
        ? (command.steps[index] ?? command)
        : command
      ).type,
    )
    if (access === 'account') return need !== 'read'
    return access !== 'grant' || !(rights.isConfined || mayWrite(rights))
  })
  return permission === undefined ? null : { code: 'not-permitted', permission, userId }
}
