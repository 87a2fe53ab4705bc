import { t } from '../look/i18n'
import { useInvitations } from './invitations'
import type { Status } from './status'

/** Words why a member cannot join or leave yet. The node advises an invitation even if one is open. */
export function useWaitText(status: Status): (reason: string) => string {
  const isInvited = useInvitations(status).some(
    ({ state, replace }) => state === 'open' && replace === null,
  )
  return reason =>
    isInvited && reason.endsWith('ipam cluster invite')
      ? t('waitsForInvitee')
      : t('waitingReason', { why: reason })
}
