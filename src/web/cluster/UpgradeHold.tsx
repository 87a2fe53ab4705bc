// Which nodes hold an upgrade, and how far back the cluster can still go.
import type { ReactNode } from 'react'
import { t } from '../ui/i18n'
import type { Member, Status } from './status'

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

/** Shown before a node is removed or replaced. A node whose version is unknown may have the last hold. */
export function LastHoldWarning({ member, status: { upgrade } }: WarningProps): ReactNode {
  if (!upgrade) return null
  const { held_by: holders } = upgrade
  const mayBeLast =
    holders.length === 0
      ? member.command_version == null
      : holders.every(id => id === member.node_id)
  return mayBeLast && <p className="soon-word">{t('lastUpgradeHold', { node: member.node_id })}</p>
}
