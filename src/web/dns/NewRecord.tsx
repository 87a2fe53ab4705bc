import { type ReactNode, useState } from 'react'
import { t } from '../look/i18n'
import { Field, Form, SelectField } from '../parts/Form'
import { Panel } from '../parts/Page'
import { createRecord } from './zones'

/** An example of a name and of data for each type. */
const examplesIn = (zone: string): { readonly [type: string]: readonly [string, string] } => ({
  CNAME: ['www', `web-1.${zone}`],
  A: ['vpn', '192.0.2.10'],
  AAAA: ['vpn', '2001:db8::10'],
  MX: ['@', `10 mail.${zone}`],
  SRV: ['_sip._tcp', `0 5 5060 sip.${zone}`],
  TXT: ['@', 'v=spf1 mx -all'],
})

type Props = { readonly zone: string; readonly onClose: () => void }

export function NewRecord({ zone, onClose }: Props): ReactNode {
  const [type, setType] = useState('CNAME')
  const examples = examplesIn(zone)
  const [name, data] = examples[type] ?? []
  return (
    <Panel title={t('dnsNewRecord')} onClose={onClose}>
      <Form
        button={t('create')}
        onCancel={onClose}
        send={async readField => {
          await createRecord(zone, { name: readField('name'), type, data: readField('data') })
          onClose()
        }}
      >
        <Field
          name="name"
          label={t('name')}
          description={t('dnsRecordNameHint', { zone })}
          placeholder={name}
          autoFocus
          required
        />
        <SelectField
          label={t('type')}
          value={type}
          onChange={setType}
          options={Object.keys(examples).map(each => [each, each])}
        />
        <Field
          name="data"
          label={t('dnsData')}
          placeholder={data}
          required
          classNames={{ input: 'mono' }}
        />
      </Form>
    </Panel>
  )
}
