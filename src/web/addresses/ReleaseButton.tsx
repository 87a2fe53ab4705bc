// Releases one address at a click, unless the node would warn. If its host has one of the other family, it asks whether that goes too.
import type { ReactNode } from 'react'
import type { Allocation } from '../api/types'
import { ActionButton } from '../parts/ActionButton'
import { CheckboxField } from '../parts/Form'
import { t } from '../ui/i18n'
import { AskFirst } from './AskFirst'
import { bulkOf, release, releaseOf } from './actions'
import { releaseBoth, releaseBothSteps, useOtherAddress } from './other-address'

export function ReleaseButton({ allocation }: { readonly allocation: Allocation }): ReactNode {
  const other = useOtherAddress(allocation.id)
  if (other === undefined)
    return (
      <ActionButton preview={() => releaseOf(allocation)} work={() => release(allocation)}>
        {t('release')}
      </ActionButton>
    )
  return (
    <AskFirst
      label={t('release')}
      question={t('askReleaseOne', { ip: allocation.ip })}
      preview={readField =>
        readField('both') ? bulkOf(releaseBothSteps([allocation, other])) : releaseOf(allocation)
      }
      work={readField =>
        readField('both') ? releaseBoth([allocation, other]) : release(allocation)
      }
    >
      <CheckboxField name="both" label={t('alsoRelease', { ip: other.ip })} isOn autoFocus />
    </AskFirst>
  )
}
