// The form fields of both kinds of webhook, and the request bodies that they make.
import type { ReactNode } from 'react'
import { useHasPermission } from '../api/session'
import { CheckboxField, Field, type FieldReader, SelectField } from '../parts/Form'
import { useData } from '../parts/useData'
import { splitList } from '../ui/Form'
import { t } from '../ui/i18n'
import type { Settings, Webhook, WebhookKind } from './webhook-api'

const regionEvents = [
  'region.created',
  'region.updated',
  'region.retired',
  'host.allocated',
  'host.updated',
  'host.released',
  'capacity.warning',
  'capacity.critical',
]

/** The kinds of action that get a checkbox. Any other action is typed. */
const actionKinds = {
  'network.*': 'networks',
  'allocation.*': 'addresses',
  'reservation.*': 'hookReservations',
  'range.*': 'hookRanges',
  'number.*': 'hookNumbers',
  'vrf.*': 'vrfs',
  'zone.*': 'dnsZones',
  'record.*': 'dnsRecords',
  'alert.*': 'hookAlerts',
} as const

type Props = { readonly kind: WebhookKind; readonly webhook?: Webhook }

export function WebhookFields({ kind, webhook }: Props): ReactNode {
  return (
    <>
      <Field
        name={kind === 'changes' ? 'url' : 'webhook_url'}
        label={t('url')}
        placeholder="https://example.com/ipam"
        defaultValue={webhook?.url}
        autoFocus={!webhook}
        required
        classNames={{ input: 'mono' }}
      />
      {kind === 'changes' && (
        <CheckboxField name="slack" label={t('hookSlack')} isOn={webhook?.format === 'slack'} />
      )}
      {kind === 'changes' ? (
        <ChangeFilters webhook={webhook} />
      ) : (
        <RegionEvents chosen={webhook?.events ?? ['host.allocated', 'host.released']} />
      )}
      <Field
        name="authorization"
        type="password"
        autoComplete="new-password"
        label={t('hookAuthorization')}
        description={webhook?.has_authorization && t('hookAuthorizationKept')}
        placeholder="Bearer …"
      />
      {webhook?.has_authorization && (
        <CheckboxField name="no_authorization" label={t('hookRemoveAuthorization')} />
      )}
      <Field
        name="description"
        label={t('description')}
        defaultValue={webhook?.description ?? ''}
      />
    </>
  )
}

/** @param webhook the one that is edited; absent for a new one */
export function settingsOf(
  kind: WebhookKind,
  readField: FieldReader,
  form: HTMLFormElement,
  webhook?: Webhook,
): Settings {
  const data = new FormData(form)
  const events = data.getAll('events').map(String)
  const authorization =
    readField('authorization') || (data.has('no_authorization') ? null : undefined)
  const common = {
    description: readField('description') || null,
    ...(authorization !== undefined && { authorization }),
  }
  if (kind === 'regions') return { webhook_url: readField('webhook_url'), events, ...common }
  // Unless the user has chosen a format, the server recognizes the URLs of Slack.
  const format = data.has('slack') ? 'slack' : 'json'
  return {
    url: readField('url'),
    ...((webhook || format !== 'json') && { format }),
    actions: [...new Set([...events, ...splitList(readField('actions'))])],
    vrf: readField('vrf') || null,
    cidr: readField('cidr') || null,
    ...common,
  }
}

function ChangeFilters({ webhook }: { readonly webhook: Webhook | undefined }): ReactNode {
  const { events = [], vrf = null, cidr = null } = webhook ?? {}
  const offersAlerts = useHasPermission('admin') || events.includes('alert.*')
  const kinds = Object.entries(actionKinds).filter(
    ([action]) => action !== 'alert.*' || offersAlerts,
  )
  const vrfs = useData(['networks', 'vrfs'], { path: '/api/v1/vrfs' }) ?? []
  // Its own VRF is an option even while the list loads, so that saving never widens the filter.
  const names = new Set([...(vrf === null ? [] : [vrf]), ...vrfs.map(({ name }) => name)])
  return (
    <>
      <fieldset className="ticks">
        <legend>{t('events')}</legend>
        <p className="quiet">{t('hookNoneIsAll')}</p>
        {kinds.map(([action, label]) => (
          <CheckboxField
            key={action}
            name="events"
            value={action}
            label={t(label)}
            isOn={events.includes(action)}
          />
        ))}
      </fieldset>
      <Field
        name="actions"
        label={t('hookOtherActions')}
        placeholder="ip_expired, network_deleted"
        defaultValue={events.filter(action => !(action in actionKinds)).join(', ')}
        classNames={{ input: 'mono' }}
      />
      <SelectField
        name="vrf"
        label={t('vrf')}
        defaultValue={vrf ?? ''}
        options={[['', t('hookEveryVrf')], ...[...names].map(name => [name, name] as const)]}
      />
      <Field
        name="cidr"
        label={t('hookCidr')}
        placeholder="10.0.0.0/16"
        defaultValue={cidr ?? ''}
        classNames={{ input: 'mono' }}
      />
    </>
  )
}

function RegionEvents({ chosen }: { readonly chosen: readonly string[] }): ReactNode {
  return (
    <fieldset className="ticks">
      <legend>{t('events')}</legend>
      <p className="quiet">{t('regionsAndHostsHint')}</p>
      {regionEvents.map(event => (
        <CheckboxField
          key={event}
          name="events"
          value={event}
          label={<span className="mono">{event}</span>}
          isOn={chosen.includes(event)}
        />
      ))}
    </fieldset>
  )
}
