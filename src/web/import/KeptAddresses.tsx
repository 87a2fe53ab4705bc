// The addresses that an import keeps from automatic choice, each with the cell that mentions it.
import type { ReactNode } from 'react'
import { call } from '../api/call'
import { t } from '../look/i18n'
import { showError, showNotice } from '../look/Notice'
import { ActionButton } from '../parts/ActionButton'
import { useData } from '../parts/useData'
import type { Import } from './imports'

const SHOWN_MAX = 100
/** A longer list would push the rows off the screen. */
const OPEN_MAX = 20

export function KeptAddresses({ importJob }: { readonly importJob: Import }): ReactNode {
  const { id, state, kept_addresses: count } = importJob
  const shown =
    useData(['import-kept', id], {
      path: '/api/v1/imports/{id}/kept-addresses',
      params: { id },
      query: { limit: SHOWN_MAX },
    }) ?? []
  const lines = shown.map(({ ip, vrf, sheet, row, column, text }) => {
    const address = vrf === 'default' ? ip : `${ip} (${vrf})`
    const place = [sheet, `${t('line')} ${row}`, column].filter(Boolean).join(', ')
    return `${address.padEnd(15)}  ${place}: ${text}`
  })
  if (count > SHOWN_MAX) lines.push(t('andMore', { n: count - SHOWN_MAX }))
  const free = async (): Promise<void> => {
    const { freed, refused } = await call({
      method: 'POST',
      path: '/api/v1/imports/{id}/free',
      params: { id },
    })
    const summary = t('nKeptFreed', { n: freed })
    if (refused === 0) showNotice(summary)
    else showError(`${summary} ${t('nKeptRefused', { n: refused })}`)
  }
  return (
    <details className="unread" open={count <= OPEN_MAX}>
      <summary>{t('nKept', { n: count })}</summary>
      <pre>{lines.join('\n')}</pre>
      {state === 'applied' && <ActionButton work={free}>{t('freeKept')}</ActionButton>}
    </details>
  )
}
