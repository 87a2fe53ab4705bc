// The addresses that an import keeps from automatic choice, each with the cell that mentions it.
import type { ReactNode } from 'react'
import { call } from '../api/call'
import type { Api } from '../api/types'
import { ActionButton } from '../parts/ActionButton'
import { useData } from '../parts/useData'
import { t } from '../ui/i18n'
import { showError, showNotice } from '../ui/Notice'
import type { Import } from './imports'

const SHOWN_MAX = 100
/** A longer list would push the rows off the screen. */
const OPEN_MAX = 20

function nameOf({ ip, vrf, range, count = 1 }: Api.KeptAddress): string {
  const name = count > 1 ? `${range} (${t('nAddresses', { n: count })})` : ip
  return vrf === 'default' ? name : `${name} (${vrf})`
}

export function KeptAddresses({ importJob }: { readonly importJob: Import }): ReactNode {
  const { id, state, kept_addresses: count } = importJob
  const shown =
    useData(['import-kept', id], {
      path: '/api/v1/imports/{id}/kept-addresses',
      params: { id },
      query: { limit: SHOWN_MAX, grouped: true },
    }) ?? []
  const width = Math.max(0, ...shown.map(one => nameOf(one).length))
  const lines = shown.map(one => {
    const place = [one.sheet, `${t('line')} ${one.row}`, one.column].filter(Boolean).join(', ')
    return `${nameOf(one).padEnd(width)}  ${place}: ${one.text}`
  })
  const hiddenCount = shown.reduce((rest, one) => rest - (one.count ?? 1), count)
  if (shown.length > 0 && hiddenCount > 0) lines.push(t('andMore', { n: hiddenCount }))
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
    <details className="unread" open={(lines.length || count) <= OPEN_MAX}>
      <summary>{t('nKept', { n: count })}</summary>
      <pre>{lines.join('\n')}</pre>
      {state === 'applied' && <ActionButton work={free}>{t('freeKept')}</ActionButton>}
    </details>
  )
}
