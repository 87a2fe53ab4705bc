// Signs this browser out, also if the cluster has no quorum or the node does not answer.
import { call, Refusal } from './call'
import { makeStore } from './store'

/** Only a node can delete the session cookie. Until one has, this note keeps every later visit from using it. */
const PENDING_KEY = `ipam.signOutPending ${document.baseURI}`
/** Carries the failure across the reload that ends a sign-out. */
const UNREVOKED_KEY = 'ipam.signOutUnrevoked'
const RETRY_MS = 2_000

export const isSigningOut = makeStore(false)
export const isSignOutPending = (): boolean => localStorage.getItem(PENDING_KEY) !== null

/** Whether this page was loaded by a sign-out whose session the cluster could not revoke. */
export const isSessionUnrevoked = makeStore(sessionStorage.getItem(UNREVOKED_KEY) !== null)
sessionStorage.removeItem(UNREVOKED_KEY)

/** Ends with a reload, so that none of the user's data stays in this tab. */
export async function signOut(): Promise<void> {
  localStorage.setItem(PENDING_KEY, 'true')
  isSigningOut.set(true)
  while (!(await deleteCookie())) await new Promise(done => setTimeout(done, RETRY_MS))
  localStorage.removeItem(PENDING_KEY)
  location.assign(document.baseURI)
}

/** @returns whether the cookie is gone */
async function deleteCookie(): Promise<boolean> {
  const path = '/api/v1/session'
  const options = { isSessionRequest: true, skipsRetry: true }
  const isRevoked = await call({ method: 'DELETE', path }, options).then(() => true, ignoreRefusal)
  if (isRevoked) return true
  // A node deletes the cookie even if it cannot revoke the session, but the error may have come from a proxy.
  const session = await call({ method: 'GET', path }, options).catch(ignoreRefusal)
  if (session?.user !== null) return false
  sessionStorage.setItem(UNREVOKED_KEY, 'true')
  return true
}

function ignoreRefusal(error: unknown): null {
  if (error instanceof Refusal) return null
  throw error
}
