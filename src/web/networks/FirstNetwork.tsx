import type { ReactNode } from 'react'
import { t } from '../look/i18n'
import { useCreationScopes } from './choices'
import { NewNetworkForm } from './NewNetworkForm'

/** The empty state, which prompts the user to create a network or, without permission, to ask someone who may. */
export function FirstNetwork(): ReactNode {
  const mayCreate = useCreationScopes().length > 0
  return (
    <section className="first">
      <h2>{t('noNetworks')}</h2>
      <p className="quiet">{t(mayCreate ? 'startWithLargest' : 'askManagerToCreate')}</p>
      {mayCreate && <NewNetworkForm onDone={() => {}} />}
    </section>
  )
}
