// Who chose a host's name. Part of the slow reference model that the ledger is compared with.
import type { Allocation } from '../../src/ledger/index.js'
import { noDetails } from './model-details.js'
import type { Now } from './model-refused.js'

/** Stands for every caller who is not a team member. */
const MANAGER = 0

/**
 * Records the author of the name of an edited or restored host, unless that is the host's creator.
 * @param setsName whether the command contains a hostname
 */
export function withAuthor(
  now: Now,
  host: Allocation,
  before: Allocation,
  setsName: boolean,
): Allocation {
  const creator = host.creatorId ?? MANAGER
  const former = host.details?.namedBy ?? creator
  const isCallersChoice = now.isMember
    ? host.hostname !== before.hostname || before.status !== 'allocated'
    : setsName
  const caller = now.isMember || now.userId === host.creatorId ? Number(now.userId) : MANAGER
  const chooser = isCallersChoice ? caller : former
  const author = host.hostname === null || host.details?.dhcp ? creator : chooser
  if (author === former) return host
  const { namedBy: _, ...details } = host.details ?? noDetails(null)
  return { ...host, details: author === creator ? details : { ...details, namedBy: author } }
}
