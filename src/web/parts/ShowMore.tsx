import { Button } from '@mantine/core'
import type { ReactNode } from 'react'
import { t } from '../ui/i18n'

/** The button below a list that loads its next page. */
export function ShowMore({ onClick }: { readonly onClick: () => void }): ReactNode {
  return (
    <p>
      <Button variant="subtle" onClick={onClick}>
        {t('seenShowMore')}
      </Button>
    </p>
  )
}
