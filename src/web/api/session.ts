// The current user and their permissions, used to hide actions that would be refused.
import { useQuery } from '@tanstack/react-query'
import { useEffect, useRef } from 'react'
import { t } from '../ui/i18n'
import { askForSignIn, call, pendingSignIn } from './call'
import { queryClient } from './client'
import { isSessionUnrevoked, isSigningOut, isSignOutPending, signOut } from './sign-out'
import { makeStore } from './store'
import type { Permission, Session } from './types'

const sessionKey = ['session']
const POLL_MS = 15_000
const untilReload = new Promise<never>(() => {})

/** Set once the page's data must no longer be shown, because it belongs to another user or role. */
export const isReloading = makeStore(false)

export function useSession(): Session | undefined {
  return useQuery({
    queryKey: sessionKey,
    queryFn: ({ signal }) => readSession(signal),
    staleTime: Number.POSITIVE_INFINITY,
    // Somebody else may have signed in through another tab, which shares the cookie.
    refetchOnWindowFocus: 'always',
  }).data
}

/** For code outside components. */
export const knownSession = () => queryClient.getQueryData<Session>(sessionKey)

/** The change feed tells nobody of their own role or grants, so ask now and then, and read all again when they differ. */
export function useFreshRights(): void {
  const session = useSession()
  const isSignedIn = Boolean(session?.user)
  useEffect(() => {
    if (!isSignedIn) return
    const refresh = () =>
      queryClient.refetchQueries({ queryKey: sessionKey }, { cancelRefetch: false })
    const timer = setInterval(refresh, POLL_MS)
    return () => clearInterval(timer)
  }, [isSignedIn])
  const known = useRef(session)
  useEffect(() => {
    const former = known.current
    known.current = session
    if (!former || !session) return
    const seesLess = maySeeLess(former, session)
    if (!seesLess && JSON.stringify(former.grants) === JSON.stringify(session.grants)) return
    // Otherwise, a page would first show its cached data when it is opened again.
    queryClient.removeQueries({ type: 'inactive' })
    // A query keeps its data while it is read again, and also if that is refused, unless it is reset.
    if (seesLess)
      void queryClient.resetQueries({ predicate: ({ queryKey }) => queryKey[0] !== sessionKey[0] })
    else void queryClient.invalidateQueries()
  }, [session])
}

/** Whether a member has lost a grant, or has signed in on a node that shows everything to anonymous visitors. */
function maySeeLess(former: Session, next: Session): boolean {
  if (hasPermission(next, 'read')) return false
  const scopes = new Set(next.grants.map(({ scope }) => JSON.stringify(scope)))
  return (
    hasPermission(former, 'read') ||
    former.grants.some(({ scope }) => !scopes.has(JSON.stringify(scope)))
  )
}

/** If the session has expired, opens the sign-in dialog over the page, so unsaved input is kept. */
async function readSession(signal: AbortSignal): Promise<Session> {
  if (isSignOutPending() && !isSigningOut.get()) await signOut()
  if (isSigningOut.get()) return untilReload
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
  if (!hasEnded || !(await askForSignIn())) return adopt(current)
  return knownSession() ?? current
}

/** @throws Refusal with the node's error message */
export async function signIn(username: string, password: string): Promise<void> {
  const body = { username, password }
  const session = await call(
    { method: 'POST', path: '/api/v1/session', body },
    {
      isSessionRequest: true,
      // Who is not signed in cannot read the cluster's status, so no banner says it.
      withoutMajority: t('signInNeedsMajority'),
    },
  )
  queryClient.setQueryData(sessionKey, await adopt(session))
  isSessionUnrevoked.set(false)
  // Resumes the requests that are waiting for the user to sign in, if any.
  pendingSignIn.get()?.(true)
}

/**
 * Reloads the page if the user or the role has changed. Cached data, selections, notices with an Undo and requests that
 * wait for a sign-in all belong to the former user, and a reload is the one way to drop every one of them.
 * @returns the session, but never if the page reloads
 */
async function adopt(next: Session): Promise<Session> {
  const former = knownSession()?.user
  const isSame = former?.username === next.user?.username && former?.role === next.user?.role
  if (!former || isSame) return next
  isReloading.set(true)
  location.reload()
  return untilReload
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
