// Lists webhooks and their delivery status.
import { Button } from '@mantine/core'
import type { ReactNode } from 'react'
import { useHasPermission } from '../api/session'
import { Icon } from '../look/Icon'
import { exactTime, formatRelativeTime, t } from '../look/i18n'
import { Link } from '../look/Link'
import { navigate } from '../look/route'
import { type Column, List } from '../parts/List'
import { SummaryPage } from '../parts/Page'
import { useAllPages } from '../parts/useAllPages'
import { NewWebhook } from './NewWebhook'
import type { SectionProps } from './SettingsPage'
import { WebhookPanel } from './WebhookPanel'
import { type Webhook, webhooksKey } from './webhook-api'

export function Webhooks({ selectedId, sections }: SectionProps): ReactNode {
  const [isAdmin, mayCreate] = [useHasPermission('admin'), useHasPermission('update')]
  const path = `ipam/webhooks${isAdmin ? '?all=true' : ''}`
  const webhooks = useAllPages<Webhook>(webhooksKey, path, 'webhooks')
  const close = (): void => navigate('settings/webhooks')
  const webhook = webhooks?.find(({ webhook_id }) => webhook_id === selectedId)
  const failingCount = webhooks?.filter(({ failure_count: failures }) => failures > 0).length ?? 0
  const activeCount = webhooks?.filter(({ is_active }) => is_active).length ?? 0
  const summary =
    activeCount > 0
      ? t('webhooksSentence', { n: activeCount })
      : t(webhooks ? 'noWebhooks' : 'webhooks')
  const panel =
    selectedId === 'new' && mayCreate ? (
      <NewWebhook onClose={close} />
    ) : (
      webhook && <WebhookPanel key={selectedId} hook={webhook} onClose={close} />
    )
  return (
    <SummaryPage
      title={t('webhooks')}
      headline={
        failingCount > 0 ? `${summary} ${t('webhooksFailing', { n: failingCount })}` : summary
      }
      panel={panel}
    >
      {sections}
      {mayCreate && (
        <div className="bar">
          <Button
            leftSection={<Icon name="plus" />}
            onClick={() => navigate('settings/webhooks/new')}
          >
            {t('newWebhook')}
          </Button>
        </div>
      )}
      {webhooks && webhooks.length > 0 && (
        <List
          label={t('webhooks')}
          rows={webhooks}
          columns={columns()}
          keyOf={({ webhook_id }) => webhook_id}
          isSelected={row => row === webhook}
        />
      )}
    </SummaryPage>
  )
}

const columns = (): Column<Webhook>[] => [
  {
    title: t('url'),
    cell: ({ webhook_id: id, webhook_url: url }) => (
      <Link to={`settings/webhooks/${id}`} className="row-link mono">
        {url}
      </Link>
    ),
  },
  { title: t('events'), cell: ({ events }) => events.join(', ') },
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
    cell: ({ is_active: isActive, failure_count: failures }) =>
      isActive ? (
        failures > 0 && <span className="soon-word">{t('nFailed', { n: failures })}</span>
      ) : (
        <span className="wrong-word">{t('switchedOff')}</span>
      ),
  },
]
