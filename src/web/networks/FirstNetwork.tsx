import type { ReactNode } from 'react'
import { may } from '../api/rights'
import { useSession } from '../api/session'
import { t } from '../ui/i18n'
import { Link } from '../ui/Link'
import { useCreationScopes } from './choices'
import { NewNetworkForm } from './NewNetworkForm'

/** The empty state, which prompts the user to create a network or, without permission, to ask someone who may. */
export function FirstNetwork(): ReactNode {
  const session = useSession()
  const mayCreate = useCreationScopes().length > 0
  // There may be networks that are hidden from her.
  const lacksAccess = session?.confined && !mayCreate
  const advice = lacksAccess ? 'askForGrant' : 'askManagerToCreate'
  return (
    <section className="first">
      <h2>{t(lacksAccess ? 'noNetworkAccess' : 'noNetworks')}</h2>
      <p className="quiet">
        {t(mayCreate ? 'startWithLargest' : advice, { name: session?.user?.username ?? '' })}
      </p>
      {mayCreate && <NewNetworkForm onDone={() => {}} />}
      {may(session, 'manage') && (
        <p className="quiet">
          {t('alreadyHaveData')}{' '}
          <Link to="import" className="text-link">
            {t('importExisting')}
          </Link>
        </p>
      )}
    </section>
  )
}
