// Ends invitations when their hour is over, on the leader. That cancels the members that used one and never connected.
// It works while effects are off too, as a restored cluster grows before they are switched on.
import type { GatewayView } from '../../gateway/index.js'
import { type Invitation, msUntilInvitationsEnd } from '../../ledger/index.js'
import { submitJobCommand } from '../job-commands.js'
import { RepeatingTask, type RepeatingTaskDependencies, type Sleep } from '../repeating-task.js'

export type InvitationJobDependencies = RepeatingTaskDependencies & {
  readonly gateway: Pick<GatewayView, 'submit'>
  readonly isLeader: () => boolean
  readonly invitations: () => readonly Invitation[]
  readonly entryTimeMs: () => number
}

const PAUSE_MS = 1_000

export function startInvitationJob(dependencies: InvitationJobDependencies): RepeatingTask {
  const { gateway, isLeader, invitations, entryTimeMs } = dependencies
  const work = async (): Promise<Sleep> => {
    if (!isLeader()) return
    const dueInMs = msUntilInvitationsEnd(invitations(), entryTimeMs())
    if (dueInMs > 0) return dueInMs
    await submitJobCommand(gateway, { type: 'invitation.end' })
    return 0
  }
  const warning = 'ending invitations failed; will retry'
  return new RepeatingTask(dependencies, {
    name: 'invitations',
    pauseMs: PAUSE_MS,
    work,
    warning,
  })
}
