import type { ReactNode } from 'react'
import { useHasPermission } from '../api/session'
import { t } from '../look/i18n'
import { NewNetworkForm } from './NewNetworkForm'

/** The empty state, which prompts the user to create a network or, without permission, to ask someone who may. */
export function FirstNetwork(): ReactNode {
  const mayCreate = useHasPermission('update')
  return (
    <section className="first">
      <h2>{t('noNetworks')}</h2>
      <p className="quiet">{t(mayCreate ? 'startWithLargest' : 'askManagerToCreate')}</p>
      {mayCreate && <NewNetworkForm onDone={() => {}} />}
    </section>
  )
}
