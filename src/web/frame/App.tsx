import { lazy, type ReactNode, Suspense, useEffect } from 'react'
import { subscribeToChanges } from '../api/live'
import { isReloading, useFreshRights, useSession } from '../api/session'
import { isSessionUnrevoked, isSigningOut } from '../api/sign-out'
import { t, useLanguage } from '../ui/i18n'
import { Loading } from '../ui/Loading'
import { useLocation } from '../ui/route'
import { ConnectionBanner } from './ConnectionBanner'
import { Frame } from './Frame'
import { PageErrorBoundary } from './PageErrorBoundary'
import { mayOpen, NetworkPage, routeOf, seesNothing } from './pages'
import { SignInDialog, SignInPage } from './SignIn'

/** Opened through a public link, with no account needed. */
const SharedPage = lazy(async () => ({
  default: (await import('../sharing/SharedPage')).SharedPage,
}))

export function App(): ReactNode {
  const language = useLanguage()
  const [firstSegment, token = ''] = useLocation().path.split('/')
  const session = useSession()
  // `open` means that the node allows anonymous access.
  const hasAccess = session !== undefined && (session.user !== null || session.open)
  // Subscribe to live updates.
  useEffect(() => (hasAccess ? subscribeToChanges() : undefined), [hasAccess])
  useFreshRights()
  const isLeaving = isSigningOut.use()
  const isOutdated = isReloading.use()
  const isUnrevoked = isSessionUnrevoked.use()
  if (firstSegment === 'shared')
    return (
      <Suspense>
        <SharedPage key={language} token={token} />
      </Suspense>
    )
  if (isOutdated) return null
  if (isLeaving)
    return (
      <main className="sign-in">
        <p role="status">{t('signingOut')}</p>
      </main>
    )
  // The session is still loading. `ConnectionBanner` shows a banner if the node or the cluster does not respond.
  if (!session)
    return (
      <div className="whole">
        <ConnectionBanner />
        <Loading />
      </div>
    )
  return (
    // The key remounts everything when the language changes, including memoized rows.
    <div className="whole" key={language}>
      {isUnrevoked && (
        <p className="silent" role="alert">
          {t('sessionNotRevoked')}
        </p>
      )}
      {hasAccess ? (
        <Frame>
          <Page />
        </Frame>
      ) : (
        <>
          <ConnectionBanner />
          <SignInPage />
        </>
      )}
      <SignInDialog />
    </div>
  )
}

function Page(): ReactNode {
  const { path } = useLocation()
  const [firstSegment = '', ...otherSegments] = path.split('/')
  const rest = otherSegments.join('/')
  const isNetwork = firstSegment === 'networks' && rest !== ''
  const session = useSession()
  if (!mayOpen(session, routeOf(path)))
    return (
      <section className="first">
        <title>ipam</title>
        <h1>{t(seesNothing(session) ? 'noGrantYet' : 'pageNotForYou')}</h1>
        <p className="quiet">{t('askForGrant', { name: session?.user?.username ?? '' })}</p>
      </section>
    )
  const { Page } = isNetwork ? { Page: NetworkPage } : routeOf(path)
  // `PageErrorBoundary` is the error boundary.
  return (
    <PageErrorBoundary key={firstSegment} path={path}>
      <Suspense fallback={<div className="loading" />}>
        <Page key={isNetwork ? rest : undefined} subpath={rest} />
      </Suspense>
    </PageErrorBoundary>
  )
}
