import { Button } from '@mantine/core'
import type { ReactNode } from 'react'
import { t } from '../ui/i18n'

type Props = { readonly filter: string; readonly onClear: () => void }

/** Shown when nothing matches the filter. */
export function NoMatches({ filter, onClear }: Props): ReactNode {
  return (
    <p className="nothing">
      {t('nothingMatches', { filter })}{' '}
      <Button variant="subtle" size="compact-sm" onClick={onClear}>
        {t('clearFilter')}
      </Button>
    </p>
  )
}
