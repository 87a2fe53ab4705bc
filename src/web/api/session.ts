// The current user and their permissions, used to hide actions that would be refused.
import { useQuery } from '@tanstack/react-query'
import { useEffect, useRef } from 'react'
import { t } from '../ui/i18n'
import { askForSignIn, call, pendingSignIn } from './call'
import { queryClient } from './client'
import type { Permission, Session } from './types'

const sessionKey = ['session']
const GRANTS_POLL_MS = 15_000

export function useSession(): Session | undefined {
  return useQuery({
    queryKey: sessionKey,
    queryFn: ({ signal }) => readSession(signal),
    staleTime: Number.POSITIVE_INFINITY,
  }).data
}

/** For code outside components. */
export const knownSession = () => queryClient.getQueryData<Session>(sessionKey)

/** The change feed tells nobody of their own grants, so ask now and then, and read all again when they differ. */
export function useFreshGrants(): void {
  const session = useSession()
  const hasGrants = session !== undefined && (session.confined || session.grants.length > 0)
  useEffect(() => {
    if (!hasGrants) return
    const refresh = () =>
      queryClient.refetchQueries({ queryKey: sessionKey }, { cancelRefetch: false })
    const timer = setInterval(refresh, GRANTS_POLL_MS)
    return () => clearInterval(timer)
  }, [hasGrants])
  const grants = session && JSON.stringify(session.grants)
  const known = useRef(grants)
  useEffect(() => {
    if (known.current !== undefined && known.current !== grants)
      void queryClient.invalidateQueries()
    known.current = grants
  }, [grants])
}

/** If the session has expired, opens the sign-in dialog over the page, so unsaved input is kept. */
async function readSession(signal: AbortSignal): Promise<Session> {
  const previous = knownSession()
  const current = await call(
    { method: 'GET', path: '/api/v1/session' },
    {
      signal,
      isSessionRequest: true,
    },
  )
  // `open` means that the node allows access without sign-in, so the user need not sign in again.
  const hasEnded = previous?.user && !current.user && !current.open
  if (!hasEnded || !(await askForSignIn())) return current
  return knownSession() ?? current
}

/** @throws Refusal with the node's error message */
export async function signIn(username: string, password: string): Promise<void> {
  const body = { username, password }
  queryClient.setQueryData(
    sessionKey,
    await call(
      { method: 'POST', path: '/api/v1/session', body },
      {
        isSessionRequest: true,
        // Who is not signed in cannot read the cluster's status, so no banner says it.
        withoutMajority: t('signInNeedsMajority'),
      },
    ),
  )
  // Resumes the requests that are waiting for the user to sign in, if any.
  pendingSignIn.get()?.(true)
}

export async function signOut(): Promise<void> {
  await call({ method: 'DELETE', path: '/api/v1/session' }, { isSessionRequest: true })
  // Reload, so none of the user's data stays in this tab.
  location.assign(document.baseURI)
}

/** Whether the current user has this permission. */
export const useHasPermission = (permission: Permission): boolean =>
  hasPermission(useSession(), permission)

/** Whether somebody is signed in who reads everything. Only they may use /api and /ipam; a member may not. */
export const useReadsAll = (): boolean => useSession()?.user?.permissions.includes('read') ?? false

export function hasPermission(session: Session | undefined, permission: Permission): boolean {
  if (!session) return false
  // Without a user, everything depends on whether the node allows anonymous access (`open`).
  return session.user ? session.user.permissions.includes(permission) : session.open
}
