// A zone's keys for DNS updates: their list, and the panels that make and delete one.
import { Button, Checkbox } from '@mantine/core'
import { type ReactNode, useState } from 'react'
import { call } from '../api/call'
import { queryClient } from '../api/client'
import type { Request } from '../api/request'
import type { Api } from '../api/types'
import { ConfirmByName } from '../parts/ConfirmByName'
import { CheckboxField, Field, type FieldReader, Form } from '../parts/Form'
import { type Column, List } from '../parts/List'
import { Panel } from '../parts/Page'
import { Snippet } from '../parts/Snippet'
import { liveQueryKey, useData } from '../parts/useData'
import { Icon } from '../ui/Icon'
import { t } from '../ui/i18n'
import { showNotice } from '../ui/Notice'
import type { Zone } from './zones'

const PATH = '/api/v1/zones/{name}/keys'
const keysKey = liveQueryKey('zone-keys')
const refresh = (): Promise<void> => queryClient.invalidateQueries({ queryKey: keysKey })

type ListProps = {
  readonly zone: Zone
  /** Undefined for a user who may only read. */
  readonly open: ((key: Api.ListedZoneKey | 'new') => void) | undefined
}

export function ZoneKeys({ zone, open }: ListProps): ReactNode {
  const keys = useData([...keysKey, zone.id], { path: PATH, params: { name: zone.name } })
  if (open === undefined && !keys?.length) return null
  return (
    <>
      <div className="dns-heading">
        <h2>{t('dnsUpdateKeys')}</h2>
        {open && (
          <Button variant="default" leftSection={<Icon name="plus" />} onClick={() => open('new')}>
            {t('dnsNewKey')}
          </Button>
        )}
      </div>
      {keys?.length === 0 && <p className="quiet">{t('dnsNoKeys')}</p>}
      {keys && keys.length > 0 && (
        <List
          label={t('dnsUpdateKeys')}
          rows={keys}
          columns={columnsOf(open)}
          keyOf={({ id }) => id}
        />
      )}
    </>
  )
}

const columnsOf = (open: ListProps['open']): Column<Api.ListedZoneKey>[] => [
  {
    title: t('name'),
    cell: key =>
      open ? (
        <button type="button" className="row-link" onClick={() => open(key)}>
          {key.name}
        </button>
      ) : (
        key.name
      ),
  },
  { title: t('dnsKeyNames'), cellClass: 'mono', cell: ({ names }) => names.join(', ') },
  {
    title: t('dnsKeyTypes'),
    cell: ({ types, transfer }) =>
      [...types, ...(transfer ? [t('dnsKeyTransfers')] : [])].join(', '),
  },
  { title: t('dnsKeyOtherZones'), cell: key => key.other_zones?.join(', ') },
  {
    title: t('owner'),
    cell: ({ owner, stopped_reason: reason }) => (
      <>
        {owner}{' '}
        {reason !== null && (
          <span className="wrong-word">
            {t(owner === null ? 'dnsKeyNoOwner' : 'dnsKeyStopped')}
          </span>
        )}
      </>
    ),
  },
]

type PanelProps = { readonly zone: Zone; readonly onClose: () => void }

export function NewKeyPanel({ zone, onClose }: PanelProps): ReactNode {
  const [made, setMade] = useState<Api.MadeZoneKey>()
  const [isExisting, setExisting] = useState(false)
  const create = async (readField: FieldReader): Promise<void> => {
    const listIn = (name: string): string[] => readField(name).match(/[^,，\s]+/g) ?? []
    const body = {
      name: readField('name'),
      names: listIn('names'),
      types: listIn('types'),
      transfer: readField('transfer') !== '',
      ...(isExisting ? { existing: true } : { secret: readField('secret') || undefined }),
    }
    const key = await call({ method: 'POST', path: PATH, params: { name: zone.name }, body })
    if (isExisting) onClose()
    else setMade(key)
    await refresh()
  }
  if (made !== undefined) {
    const { name, algorithm, secret } = made
    return (
      <Panel title={name} onClose={onClose}>
        <p>{t('dnsKeyShownOnce', { algorithm })}</p>
        <Snippet label={t('dnsKeySecret')} text={secret} />
        <p className="quiet">{t('dnsKeyForNsupdate')}</p>
        <Snippet
          label="nsupdate"
          isCode
          text={`key "${name}" {\n  algorithm ${algorithm};\n  secret "${secret}";\n};`}
        />
      </Panel>
    )
  }
  return (
    <Panel title={t('dnsNewKey')} onClose={onClose}>
      <Form button={t('create')} onCancel={onClose} send={create}>
        <Field name="name" label={t('name')} placeholder="certs" autoFocus required />
        <Checkbox
          checked={isExisting}
          label={t('dnsKeyExisting')}
          onChange={event => setExisting(event.currentTarget.checked)}
        />
        <Field
          name="names"
          label={t('dnsKeyNames')}
          description={t('dnsKeyNamesHint')}
          placeholder="_acme-challenge.*"
          required
        />
        <Field
          name="types"
          label={t('dnsKeyTypes')}
          description={t('dnsKeyTypesHint')}
          placeholder="TXT"
          required
        />
        <CheckboxField name="transfer" label={t('dnsKeyMayTransfer')} />
        {!isExisting && (
          <Field
            name="secret"
            label={t('dnsKeyOwnSecret')}
            type="password"
            autoComplete="new-password"
          />
        )}
      </Form>
    </Panel>
  )
}

export function KeyPanel({
  zone,
  zoneKey: { name, other_zones: others },
  onClose,
}: PanelProps & { readonly zoneKey: Api.ListedZoneKey }): ReactNode {
  const deletionOf = (readField: FieldReader): Request<'DELETE', `${typeof PATH}/{key}`> => ({
    method: 'DELETE',
    path: `${PATH}/{key}`,
    params: { name: zone.name, key: name },
    query: readField('all_zones') === '' ? {} : { all_zones: true },
  })
  const remove = async (readField: FieldReader): Promise<void> => {
    await call(deletionOf(readField))
    showNotice(t('itemDeleted', { name }))
    await refresh()
    onClose()
  }
  return (
    <Panel title={name} onClose={onClose}>
      <ConfirmByName
        name={name}
        button={t('dnsDeleteKey')}
        consequence={
          others ? t('goesWithSharedKey', { zones: others.join(', ') }) : t('goesWithKey')
        }
        preview={deletionOf}
        send={remove}
      >
        <CheckboxField name="all_zones" label={t('dnsKeyDeleteEverywhere')} />
      </ConfirmByName>
    </Panel>
  )
}
