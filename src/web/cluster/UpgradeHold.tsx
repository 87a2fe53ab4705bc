// Which nodes hold an upgrade, and how far back the cluster can still go.
import type { ReactNode } from 'react'
import { t } from '../look/i18n'
import type { Status } from './status'

export function UpgradeHold({ status: { upgrade } }: { readonly status: Status }): ReactNode {
  if (!upgrade?.held_by.length) return null
  return (
    <p className="quiet">
      {t('upgradeHeld', { names: upgrade.held_by.join(', ') })}{' '}
      {upgrade.back_to !== null && t('upgradeWayBack', { version: upgrade.back_to })}
    </p>
  )
}
