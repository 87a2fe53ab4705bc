// The user's API tokens. A new token is shown with usage examples.

import { Button } from '@mantine/core'
import type { ReactNode } from 'react'
import { call } from '../api/call'
import { queryClient } from '../api/client'
import type { Api } from '../api/types'
import { Icon } from '../look/Icon'
import { exactTime, formatRelativeTime, t } from '../look/i18n'
import { Link } from '../look/Link'
import { Loading } from '../look/Loading'
import { showNotice } from '../look/Notice'
import { navigate } from '../look/route'
import { ConfirmByName } from '../parts/ConfirmByName'
import { type Column, List } from '../parts/List'
import { MissingPanel } from '../parts/Missing'
import { Panel, SummaryPage } from '../parts/Page'
import { useData } from '../parts/useData'
import { NewToken, tokensKey } from './NewToken'
import type { SectionProps } from './SettingsPage'

export type Token = Api.PermanentToken

const PATH = 'api/auth/permanent-tokens'

export function Tokens({ selectedId, sections }: SectionProps): ReactNode {
  const tokens = useData<Api.PermanentTokens>(tokensKey, PATH)?.data
  const close = (): void => navigate('settings/tokens')
  const token = tokens?.find(({ token_id }) => token_id === selectedId)
  const panel =
    selectedId === 'new' ? (
      <NewToken onClose={close} />
    ) : token ? (
      <TokenPanel key={selectedId} token={token} onClose={close} />
    ) : (
      tokens && selectedId !== '' && <MissingPanel list="settings/tokens" />
    )
  return (
    <SummaryPage
      title={t('tokens')}
      headline={tokens ? headlineOf(tokens.length) : t('tokens')}
      panel={panel}
    >
      {sections}
      <div className="bar">
        <Button leftSection={<Icon name="plus" />} onClick={() => navigate('settings/tokens/new')}>
          {t('newToken')}
        </Button>
      </div>
      {!tokens && <Loading />}
      {tokens && tokens.length > 0 && (
        <List
          label={t('tokens')}
          rows={tokens}
          columns={columns()}
          keyOf={({ token_id }) => token_id}
          isSelected={row => row === token}
        />
      )}
    </SummaryPage>
  )
}

const headlineOf = (n: number): string => (n > 0 ? t('tokensSentence', { n }) : t('noTokens'))

const columns = (): Column<Token>[] => [
  {
    title: t('purpose'),
    cell: ({ token_id: id, description }) => (
      <Link to={`settings/tokens/${id}`} className="row-link">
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
    title: t('onlyFrom'),
    cellClass: 'mono',
    cell: ({ ip_restrictions: allowedSources }) => allowedSources.join(', '),
  },
]

type Props = { readonly token: Token; readonly onClose: () => void }

function TokenPanel({ token, onClose }: Props): ReactNode {
  const { token_id: id, description, hint, created_at: createdAt } = token
  const name = description || hint
  const revoke = async (): Promise<void> => {
    await call('DELETE', `${PATH}/${encodeURIComponent(id)}`)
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
        send={revoke}
      />
    </Panel>
  )
}
