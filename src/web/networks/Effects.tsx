import type { ReactNode } from 'react'
import type { Api } from '../api/types'
import { t } from '../look/i18n'
import { WarningText } from '../look/Warnings'
import type { Network } from './tree'

const NAMED_MAX = 8
const adoptedKinds = ['allocations', 'reservations', 'ranges', 'networks'] as const

/** "a, b and 5 more" */
export function shortList(items: readonly string[]): string {
  const list = items.slice(0, NAMED_MAX).join(', ')
  return items.length > NAMED_MAX ? t('listAndMore', { list, n: items.length - NAMED_MAX }) : list
}

type Props = {
  readonly effects: Api.DryRun
  /** The network that is changed, as it is now. */
  readonly network?: Network
}

/** A dry run in words. */
export function Effects({ effects, network }: Props): ReactNode {
  const { created, changed, deleted, adopted } = effects
  const target = changed.find(({ id }) => id === network?.id)
  const cidrs = (list: typeof created): string => shortList(list.map(({ cidr }) => cidr))
  const names = deleted.map(({ cidr, description: name }) => (name ? `${cidr} (${name})` : cidr))
  const taken = adoptedKinds
    .filter(kind => adopted[kind] > 0)
    .map(kind => t(`adopted_${kind}`, { n: adopted[kind] }))
  return (
    <div className="effects" role="alert">
      {network && target && (
        <p>
          {target.vrf === network.vrf
            ? t('willBecome', { cidr: network.cidr, target: target.cidr })
            : t('willMove', { list: cidrs(changed), vrf: target.vrf })}
        </p>
      )}
      {created.length > 0 && <p>{t('willBeCreated', { list: cidrs(created) })}</p>}
      {taken.length > 0 && <p>{t('willAdopt', { list: taken.join(', ') })}</p>}
      {names.length > 0 && (
        <p className="wrong-word">{t('willBeDeleted', { list: shortList(names) })}</p>
      )}
      {effects.warnings?.map(warning => (
        <p key={warning.message} className="soon-word">
          <WarningText warning={warning} />
        </p>
      ))}
    </div>
  )
}
