// Copies the URL at which a firewall polls the addresses that the filter selects.
import { Button } from '@mantine/core'
import type { ReactNode } from 'react'
import { exportUrl } from '../api/request'
import { copy } from '../ui/copy'
import { t } from '../ui/i18n'
import { showError, showNotice } from '../ui/Notice'
import type { View } from './view'

/** A list has no leases, holds or reservations. */
const LISTED_STATES = ['', 'used', 'conflict', 'block']

export function CopyListUrl({ view }: { readonly view: View }): ReactNode {
  const { sort: _sort, columns: _columns, ...filters } = view
  const copyUrl = async (): Promise<void> => {
    if (!LISTED_STATES.includes(view.state)) return showError(t('listOnlyStatic'))
    const isInexact = view.q !== '' || (view.field !== '' && view.value === '')
    if (isInexact) return showError(t('listOnlyExact'))
    const entries = view.state === 'block' ? 'block' : ''
    const url = exportUrl({ format: 'list', ...filters, entries, empty: 'comment' })
    const isCopied = await copy(url)
    showNotice(isCopied ? t('listUrlCopied', { vrf: view.vrf || 'default' }) : url)
  }
  return (
    <Button variant="default" onClick={() => void copyUrl()}>
      {t('copyListUrl')}
    </Button>
  )
}
