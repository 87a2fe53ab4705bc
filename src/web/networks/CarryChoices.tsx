// Whether zones and grants follow a reshaped network. The boxes have no state but the preview, so they cannot differ from it.
import { Checkbox } from '@mantine/core'
import type { ReactNode } from 'react'
import { holderText, levelNames } from '../access/grants'
import type { Api } from '../api/types'
import { t } from '../ui/i18n'
import { shortList } from './short-list'

const kinds = ['zones', 'grants'] as const
export type CarryKind = (typeof kinds)[number]
type Carry = NonNullable<Api.DryRun['carry']>

const followingKinds = (carry: Carry | undefined): CarryKind[] =>
  kinds.filter(kind => carry?.[kind].follows)

type Props = { readonly carry: Carry; readonly onChoose: (kinds: readonly CarryKind[]) => void }

export function CarryChoices({ carry, onChoose }: Props): ReactNode {
  const names = {
    zones: carry.zones.first.map(({ name, is_new }) => (is_new ? t('zoneIsNew', { name }) : name)),
    grants: carry.grants.first.map(grant => `${holderText(grant)} (${t(levelNames[grant.level])})`),
  }
  return kinds.map(kind => {
    const { count, follows, obstacle } = carry[kind]
    if (count === 0) return null
    const others = followingKinds(carry).filter(other => other !== kind)
    return (
      <div key={kind} className="carry">
        <Checkbox
          label={t(`carry_${kind}`, { n: count })}
          checked={follows}
          disabled={obstacle !== null}
          onChange={event => {
            // Any other change of the form withdraws the preview.
            event.stopPropagation()
            onChoose(follows ? others : [...others, kind])
          }}
        />
        <p className="quiet">{shortList(names[kind], count)}</p>
        {obstacle && <p className="soon-word">{t(`cannotCarry_${obstacle}`)}</p>}
      </div>
    )
  })
}
