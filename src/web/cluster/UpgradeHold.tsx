// Which nodes hold an upgrade, and how far back the cluster can still go.
import type { ReactNode } from 'react'
import { t } from '../ui/i18n'
import { type Member, mayHaveLastHold, type Status } from './status'

export function UpgradeHold({ status: { upgrade } }: { readonly status: Status }): ReactNode {
  if (!upgrade?.held_by.length) return null
  return (
    <p className="quiet">
      {t('upgradeHeld', { names: upgrade.held_by.join(', ') })}{' '}
      {upgrade.back_to !== null && t('upgradeWayBack', { version: upgrade.back_to })}
    </p>
  )
}

type WarningProps = { readonly member: Member; readonly status: Status }

/** Shown before a node is removed or replaced. */
export function LastHoldWarning({ member, status }: WarningProps): ReactNode {
  return (
    mayHaveLastHold(member, status) && (
      <p className="soon-word">{t('lastUpgradeHold', { node: member.node_id })}</p>
    )
  )
}
