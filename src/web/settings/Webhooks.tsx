// Lists webhooks and their delivery status. With `?user=`, it lists only those of that user.

import { Button } from '@mantine/core'
import type { ReactNode } from 'react'
import { useMay } from '../api/rights'
import { useHasPermission } from '../api/session'
import { type Column, List } from '../parts/List'
import { MissingPanel } from '../parts/Missing'
import { SummaryPage } from '../parts/Page'
import { useLastKnown } from '../parts/useEdit'
import { Icon } from '../ui/Icon'
import { exactTime, formatRelativeTime, t } from '../ui/i18n'
import { Link } from '../ui/Link'
import { Loading } from '../ui/Loading'
import { navigate, useLocation } from '../ui/route'
import { NewWebhook } from './NewWebhook'
import type { SectionProps } from './SettingsPage'
import { usePolling } from './usePolling'
import { WebhookPanel } from './WebhookPanel'
import {
  stoppedText,
  useWebhooks,
  type Webhook,
  type WebhookKind,
  webhooksKey,
} from './webhook-api'

const newKinds = new Map<string, WebhookKind>([
  ['new', 'changes'],
  ['new-for-regions', 'regions'],
])

export function Webhooks({ selectedId, sections }: SectionProps): ReactNode {
  const [mayCreate, mayCreateForRegions] = [useMay('manage'), useHasPermission('update')]
  const isAdmin = useHasPermission('admin')
  const user = useLocation().query.get('user')
  const query = user ? `?${new URLSearchParams({ user })}` : ''
  usePolling([...webhooksKey, 'changes'])
  const webhooks = useWebhooks()?.filter(({ created_by: owner }) => !user || owner === user)
  const close = (): void => navigate(`settings/webhooks${query}`)
  const live = webhooks?.find(({ id }) => id === selectedId)
  const webhook = useLastKnown(live, selectedId)
  const failingCount = webhooks?.filter(({ failure_count: failures }) => failures > 0).length ?? 0
  const activeCount = webhooks?.filter(({ is_active }) => is_active).length ?? 0
  const summary =
    activeCount > 0
      ? t('webhooksSentence', { n: activeCount })
      : t(webhooks ? 'noWebhooks' : 'webhooks')
  const newKind = newKinds.get(selectedId)
  const panel = newKind ? (
    mayCreate && <NewWebhook key={newKind} kind={newKind} onClose={close} />
  ) : webhook ? (
    <WebhookPanel key={selectedId} hook={webhook} isGone={!live} onClose={close} />
  ) : (
    webhooks && selectedId !== '' && <MissingPanel list="settings/webhooks" />
  )
  return (
    <SummaryPage
      title={t('webhooks')}
      headline={
        user
          ? t('webhooksOf', { name: user })
          : failingCount > 0
            ? `${summary} ${t('webhooksFailing', { n: failingCount })}`
            : summary
      }
      panel={panel}
    >
      {sections}
      {user && webhooks?.length === 0 && (
        <p className="quiet">{t('noWebhooksOfUser', { name: user })}</p>
      )}
      {mayCreate && !user && (
        <div className="bar">
          <Button
            leftSection={<Icon name="plus" />}
            onClick={() => navigate('settings/webhooks/new')}
          >
            {t('newWebhook')}
          </Button>
          {mayCreateForRegions && (
            <Button variant="subtle" onClick={() => navigate('settings/webhooks/new-for-regions')}>
              {t('hookForRegions')}
            </Button>
          )}
        </div>
      )}
      {!webhooks && <Loading />}
      {webhooks && webhooks.length > 0 && (
        <List
          label={t('webhooks')}
          rows={webhooks}
          columns={[...columns(query), ...(isAdmin ? [ownerColumn()] : [])]}
          keyOf={({ id }) => id}
          isSelected={({ id }) => id === selectedId}
        />
      )}
    </SummaryPage>
  )
}

const ownerColumn = (): Column<Webhook> => ({
  title: t('owner'),
  cell: ({ created_by }) => created_by,
})

const columns = (query: string): Column<Webhook>[] => [
  {
    title: t('url'),
    cell: ({ id, url }) => (
      <Link to={`settings/webhooks/${id}${query}`} className="row-link mono">
        {url}
      </Link>
    ),
  },
  { title: t('events'), cell: ({ events }) => events.join(', ') || t('hookEveryChange') },
  {
    title: t('networks'),
    cell: ({ kind, vrf, cidr }) =>
      kind === 'regions' ? (
        t('regions')
      ) : (
        <>
          <span className="mono">{cidr}</span>{' '}
          <span className="quiet">{vrf ?? t('hookEveryVrf')}</span>
        </>
      ),
  },
  {
    title: t('lastSent'),
    cellClass: 'quiet',
    cell: ({ last_delivery: time }) =>
      time && (
        <time dateTime={time} title={exactTime(time)}>
          {formatRelativeTime(time)}
        </time>
      ),
  },
  {
    title: t('webhookState'),
    cell: webhook =>
      webhook.is_active ? (
        webhook.failure_count > 0 && (
          <span className="soon-word">{t('nFailed', { n: webhook.failure_count })}</span>
        )
      ) : (
        <span className="wrong-word">{t(stoppedText(webhook))}</span>
      ),
  },
]
