// Makes, lists and revokes the invitations with which machines join the cluster.
import { useQuery } from '@tanstack/react-query'
import { call } from '../api/call'
import { queryClient } from '../api/client'
import { useSession } from '../api/session'
import type { Api } from '../api/types'
import type { Status } from './status'

export type Invitation = Api.Invitation
/** The token is known only to the page that made the invitation. */
export type Invited = { readonly id: string; readonly token: string }

const invitationsKey = ['invitations']
const POLL_MS = 3_000

/** Empty for all but a signed-in admin. */
export function useInvitations({ can_invite: canInvite, leader_id: leaderId }: Status) {
  const isAdmin = useSession()?.user?.permissions.includes('admin') === true
  const { data = [] } = useQuery({
    queryKey: invitationsKey,
    queryFn: ({ signal }) =>
      call({ method: 'GET', path: '/api/v1/cluster/invitations' }, { signal }),
    enabled: isAdmin && canInvite && leaderId !== null,
    refetchInterval: POLL_MS,
  })
  return data
}

export async function invite(
  wanted: { count: number; voting?: boolean } | { replace: number },
): Promise<Invited[]> {
  const { tokens, invitations } = await call({
    method: 'POST',
    path: '/api/v1/cluster/invitations',
    body: wanted,
  })
  await queryClient.invalidateQueries({ queryKey: invitationsKey })
  return invitations.map(({ id }, position) => ({ id, token: tokens[position] ?? '' }))
}

export async function revokeInvitation(id: string): Promise<void> {
  await call({ method: 'DELETE', path: '/api/v1/cluster/invitations/{id}', params: { id } })
  await queryClient.invalidateQueries({ queryKey: invitationsKey })
}
