// The user's API tokens, or with `?user=` those of another user. A new token is shown with usage examples.

import { Button } from '@mantine/core'
import type { ReactNode } from 'react'
import { levelNames, scopeText } from '../access/grants'
import { call } from '../api/call'
import { queryClient } from '../api/client'
import type { Api } from '../api/types'
import { ConfirmByName } from '../parts/ConfirmByName'
import { type Column, List } from '../parts/List'
import { MissingPanel } from '../parts/Missing'
import { Panel, SummaryPage } from '../parts/Page'
import { useData, useWholeList } from '../parts/useData'
import { Icon } from '../ui/Icon'
import { exactTime, formatRelativeTime, t } from '../ui/i18n'
import { Link } from '../ui/Link'
import { Loading } from '../ui/Loading'
import { showNotice } from '../ui/Notice'
import { navigate, useLocation } from '../ui/route'
import { NewToken, tokensKey } from './NewToken'
import { usersKey } from './people'
import type { SectionProps } from './SettingsPage'

export type Token = Api.Token

export function Tokens({ selectedId, sections }: SectionProps): ReactNode {
  const user = useLocation().query.get('user')
  const query = user ? `?${new URLSearchParams({ user })}` : ''
  const tokens = useWholeList([...tokensKey, user], {
    path: '/api/v1/tokens',
    query: { user: user || undefined },
  })
  // An admin can list and revoke a person's tokens, but can create them only for a service account.
  const users = useData(usersKey, { path: '/api/users' }, Boolean(user))?.data
  const mayCreate = !user || users?.some(one => one.username === user && one.is_service)
  const close = (): void => navigate(`settings/tokens${query}`)
  const token = tokens?.find(({ id }) => id === selectedId)
  const panel =
    selectedId === 'new' ? (
      <NewToken user={user} onClose={close} />
    ) : token ? (
      <TokenPanel key={selectedId} token={token} onClose={close} />
    ) : (
      tokens && selectedId !== '' && <MissingPanel list="settings/tokens" />
    )
  return (
    <SummaryPage
      title={t('tokens')}
      headline={
        user ? t('tokensOf', { name: user }) : tokens ? headlineOf(tokens.length) : t('tokens')
      }
      panel={panel}
    >
      {sections}
      {mayCreate && (
        <div className="bar">
          <Button
            leftSection={<Icon name="plus" />}
            onClick={() => navigate(`settings/tokens/new${query}`)}
          >
            {t('newToken')}
          </Button>
        </div>
      )}
      {user && tokens?.length === 0 && (
        <p className="quiet">{t('noTokensOfUser', { name: user })}</p>
      )}
      {!tokens && <Loading />}
      {tokens && tokens.length > 0 && (
        <List
          label={t('tokens')}
          rows={tokens}
          columns={columns(query)}
          keyOf={({ id }) => id}
          isSelected={row => row === token}
        />
      )}
    </SummaryPage>
  )
}

const headlineOf = (n: number): string => (n > 0 ? t('tokensSentence', { n }) : t('noTokens'))

const columns = (query: string): Column<Token>[] => [
  {
    title: t('purpose'),
    cell: ({ id, description }) => (
      <Link to={`settings/tokens/${id}${query}`} className="row-link">
        <b>{description || t('noDescription')}</b>
      </Link>
    ),
  },
  { title: t('beginsWith'), cellClass: 'mono', cell: ({ hint }) => hint },
  {
    title: t('ends'),
    cellClass: 'quiet',
    cell: ({ expires_at: time }) =>
      time ? (
        <time dateTime={time} title={exactTime(time)}>
          {formatRelativeTime(time)}
        </time>
      ) : (
        t('noEnd')
      ),
  },
  {
    title: t('scope'),
    cell: ({ scopes, level }) =>
      level && [t(levelNames[level]), scopes.map(scopeText).join(', ')].filter(Boolean).join(': '),
  },
  {
    title: t('onlyFrom'),
    cellClass: 'mono',
    cell: ({ ip_restrictions: allowedSources }) => allowedSources.join(', '),
  },
]

type Props = { readonly token: Token; readonly onClose: () => void }

function TokenPanel({ token, onClose }: Props): ReactNode {
  const { id, description, hint, created_at: createdAt } = token
  const name = description || hint
  const revocation = { method: 'DELETE', path: '/api/v1/tokens/{id}', params: { id } } as const
  const revoke = async (): Promise<void> => {
    await call(revocation)
    showNotice(t('tokenRevoked', { name }))
    await queryClient.invalidateQueries({ queryKey: tokensKey })
    onClose()
  }
  return (
    <Panel title={name} onClose={onClose}>
      <dl>
        <dt>{t('beginsWith')}</dt>
        <dd className="mono">{hint}</dd>
        <dt>{t('since')}</dt>
        <dd title={exactTime(createdAt)}>{formatRelativeTime(createdAt)}</dd>
      </dl>
      <ConfirmByName
        name={name}
        button={t('revokeToken')}
        consequence={t('goesWithToken')}
        preview={() => revocation}
        send={revoke}
      />
    </Panel>
  )
}
