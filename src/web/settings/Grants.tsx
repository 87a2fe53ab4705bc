import { Button } from '@mantine/core'
import { type ReactNode, useState } from 'react'
import {
  grantsKey,
  holderText,
  levelNames,
  limitsText,
  revocationOf,
  revokeGrant,
  scopeText,
  wordsOf,
} from '../access/grants'
import { AskFirst } from '../addresses/AskFirst'
import { useSession } from '../api/session'
import type { Grant } from '../api/types'
import { type Column, List } from '../parts/List'
import { ListFilter } from '../parts/ListFilter'
import { SummaryPage } from '../parts/Page'
import { hasWords, useSearchText } from '../parts/search-text'
import { usePagedList } from '../parts/usePagedList'
import { Icon } from '../ui/Icon'
import { t } from '../ui/i18n'
import { Loading } from '../ui/Loading'
import { navigate } from '../ui/route'
import { NewGrant } from './NewGrant'
import type { SectionProps } from './SettingsPage'

function useGrantPages(q?: string) {
  return usePagedList(
    grantsKey,
    { path: '/api/v1/grants', query: { q, count: true } },
    { staleTime: 0 },
  )
}

export function Grants({ selectedId, sections }: SectionProps): ReactNode {
  const isOpen = useSession()?.open
  const [filter, setFilter] = useState('')
  const all = useGrantPages().pages?.[0]
  // A list that fits on one page is filtered here, where the translated words are known.
  const isShort = all?.next === null
  const q = useSearchText(filter)
  const { pages, moreButton } = useGrantPages(isShort ? undefined : q)
  const grants = pages?.flatMap(({ rows }) =>
    isShort
      ? rows.filter(grant => hasWords([holderText(grant), scopeText(grant.scope)], filter))
      : rows,
  )
  const found = grants ?? []
  const n = all?.total ?? 0
  return (
    <SummaryPage
      title={t('grants')}
      headline={n > 0 ? t('grantsSentence', { n }) : t(grants ? 'noGrantsAtAll' : 'grants')}
      panel={selectedId === 'new' && <NewGrant onClose={() => navigate('settings/grants')} />}
    >
      {sections}
      {isOpen && <p className="way soon-word">{t('grantsNeedSignIn')}</p>}
      <div className="bar">
        <Button leftSection={<Icon name="plus" />} onClick={() => navigate('settings/grants/new')}>
          {t('newGrant')}
        </Button>
        {n > 0 && <ListFilter value={filter} onChange={setFilter} />}
      </div>
      {!grants && <Loading />}
      {n > 0 && found.length === 0 && <p className="quiet">{t('nothingMatches', { filter })}</p>}
      {found.length > 0 && (
        <List label={t('grants')} rows={found} columns={columns()} keyOf={({ id }) => id} />
      )}
      {moreButton}
    </SummaryPage>
  )
}

const columns = (): Column<Grant>[] => [
  { title: t('grantFor'), cell: grant => <b>{holderText(grant)}</b> },
  {
    title: t('scope'),
    cell: ({ scope }) => <span className={scope.cidr ? 'mono' : ''}>{scopeText(scope)}</span>,
  },
  { title: t('level'), cell: ({ level }) => t(levelNames[level]) },
  { title: t('limits'), cellClass: 'quiet', cell: limitsText },
  {
    title: t('revokeGrant'),
    cellClass: 'right deed',
    cell: grant => (
      <AskFirst
        variant="subtle"
        label={t('revokeGrant')}
        question={t('askRevokeGrant', wordsOf(grant))}
        preview={() => revocationOf(grant)}
        work={() => revokeGrant(grant)}
        subject={`${holderText(grant)} ${scopeText(grant.scope)}`}
      />
    ),
  },
]
