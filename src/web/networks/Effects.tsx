import type { ReactNode } from 'react'
import type { Api } from '../api/types'
import { t } from '../ui/i18n'
import { PreviewWarnings } from '../ui/Warnings'
import { contentsText } from './contents-text'
import { DeletedContents } from './DeletedContents'
import { Impact } from './Impact'
import { shortList } from './short-list'
import { Transfers } from './Transfers'
import type { Network } from './tree/tree'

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
  const [taken, handed] = [contentsText(adopted), contentsText(effects.handed_over)]
  const isFinal = !effects.deleted[0]?.undoable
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
      {taken && <p>{t('willAdopt', { list: taken })}</p>}
      {names.length > 0 && (
        <p className="wrong-word">
          {t('willBeDeleted', { list: shortList(names) })} {isFinal && t('cannotBeUndone')}
        </p>
      )}
      {effects.contents && <DeletedContents contents={effects.contents} />}
      {network && effects.transfers ? (
        <Transfers transfers={effects.transfers} network={network} />
      ) : (
        handed && <p>{t('willHandOver', { list: handed })}</p>
      )}
      <Impact effects={effects} />
      <PreviewWarnings warnings={effects.warnings} />
    </div>
  )
}
