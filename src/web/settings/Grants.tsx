import { Button, TextInput } from '@mantine/core'
import { type ReactNode, useState } from 'react'
import {
  holderText,
  levelNames,
  limitsText,
  revokeGrant,
  scopeText,
  useGrants,
} from '../access/grants'
import { useSession } from '../api/session'
import type { Grant } from '../api/types'
import { Icon } from '../look/Icon'
import { t } from '../look/i18n'
import { Loading } from '../look/Loading'
import { navigate } from '../look/route'
import { ActionButton } from '../parts/ActionButton'
import { type Column, List } from '../parts/List'
import { SummaryPage } from '../parts/Page'
import { useTruncated } from '../parts/useTruncated'
import { NewGrant } from './NewGrant'
import type { SectionProps } from './SettingsPage'

const SHOWN_MAX = 300

export function Grants({ selectedId, sections }: SectionProps): ReactNode {
  const grants = useGrants()
  const isOpen = useSession()?.open
  const [filter, setFilter] = useState('')
  const found = (grants ?? []).filter(grant =>
    `${holderText(grant)} ${scopeText(grant.scope)}`
      .toLowerCase()
      .includes(filter.trim().toLowerCase()),
  )
  const [shown, showAllButton] = useTruncated(found, SHOWN_MAX)
  const n = grants?.length ?? 0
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
        {n > 0 && (
          <TextInput
            aria-label={t('filter')}
            placeholder={t('filter')}
            value={filter}
            onChange={event => setFilter(event.currentTarget.value)}
          />
        )}
      </div>
      {!grants && <Loading />}
      {n > 0 && found.length === 0 && <p className="quiet">{t('nothingMatches', { filter })}</p>}
      {found.length > 0 && (
        <List label={t('grants')} rows={shown} columns={columns()} keyOf={({ id }) => id} />
      )}
      {showAllButton}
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
      <ActionButton variant="subtle" work={() => revokeGrant(grant)}>
        {t('revokeGrant')}
        <span className="unseen">
          {' '}
          {holderText(grant)} {scopeText(grant.scope)}
        </span>
      </ActionButton>
    ),
  },
]
