// The form fields of both kinds of webhook, and the request bodies that they make.
import type { ReactNode } from 'react'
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
      {kind === 'changes' ? (
        <ChangeFilters webhook={webhook} />
      ) : (
        <RegionEvents chosen={webhook?.events ?? ['host.allocated', 'host.released']} />
      )}
      <Field
        name="description"
        label={t('description')}
        defaultValue={webhook?.description ?? ''}
      />
    </>
  )
}

export function settingsOf(
  kind: WebhookKind,
  readField: FieldReader,
  form: HTMLFormElement,
): Settings {
  const events = new FormData(form).getAll('events').map(String)
  const description = readField('description') || null
  if (kind === 'regions') return { webhook_url: readField('webhook_url'), events, description }
  return {
    url: readField('url'),
    actions: [...new Set([...events, ...splitList(readField('actions'))])],
    vrf: readField('vrf') || null,
    cidr: readField('cidr') || null,
    description,
  }
}

function ChangeFilters({ webhook }: { readonly webhook: Webhook | undefined }): ReactNode {
  const { events = [], vrf = null, cidr = null } = webhook ?? {}
  const vrfs = useData(['networks', 'vrfs'], { path: '/api/v1/vrfs' }) ?? []
  // Its own VRF is an option even while the list loads, so that saving never widens the filter.
  const names = new Set([...(vrf === null ? [] : [vrf]), ...vrfs.map(({ name }) => name)])
  return (
    <>
      <fieldset className="ticks">
        <legend>{t('events')}</legend>
        <p className="quiet">{t('hookNoneIsAll')}</p>
        {Object.entries(actionKinds).map(([action, label]) => (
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
