import { t } from '../ui/i18n'
import { useInvitations } from './invitations'
import type { Member, Status } from './status'

/** Words why a member cannot join or leave yet. The node advises an invitation even if one is open. */
export function useWaitText(status: Status): (member: Member) => string {
  const isInvited = useInvitations(status).some(
    ({ state, replace, voting }) => state === 'open' && replace === null && voting !== false,
  )
  return member =>
    isInvited && member.awaits_third_node
      ? t('waitsForInvitee')
      : t('waitingReason', { why: member.held ?? '' })
}
