// The forms that add and edit a zone. A name and networks suffice, so the rest is folded away.
import { type ReactNode, useState } from 'react'
import { useVrfs } from '../networks/choices'
import { Confirm } from '../parts/Confirm'
import { EditForm } from '../parts/EditForm'
import {
  CheckboxField,
  Field,
  type FieldReader,
  Form,
  LinesField,
  openIfWrong,
  SelectField,
} from '../parts/Form'
import { Panel } from '../parts/Page'
import { numberOrText } from '../ui/Form'
import { t } from '../ui/i18n'
import { navigate } from '../ui/route'
import {
  changeZone,
  createZone,
  deleteZone,
  pageOf,
  type Zone,
  type ZoneFields,
  zoneChangeOf,
  zoneDeletionOf,
} from './zones'

const NETWORK_LINES_MAX = 10
const mono = { input: 'mono' }

export function NewZone(): ReactNode {
  const vrfs = useVrfs()
  const close = (): void => navigate('dns')
  const create = async (readField: FieldReader): Promise<void> => {
    const [vrf, reverse] = [readField('vrf') || undefined, readField('reverse') !== '']
    const zone = await createZone({ name: readField('name'), vrf, reverse, ...fieldsOf(readField) })
    navigate(pageOf(zone.name))
  }
  return (
    <Panel title={t('dnsNewZone')} onClose={close}>
      <Form button={t('create')} onCancel={close} send={create}>
        <Field
          name="name"
          label={t('name')}
          description={t('dnsZoneNameHint')}
          placeholder="lab.example"
          autoFocus
          required
        />
        {vrfs.length > 1 && (
          <SelectField
            name="vrf"
            label={t('vrf')}
            defaultValue="default"
            options={vrfs.map(({ name }) => [name, name])}
          />
        )}
        <Settings />
      </Form>
    </Panel>
  )
}

type EditProps = { readonly zone: Zone; readonly onClose: () => void }

export function EditZone({ zone, onClose }: EditProps): ReactNode {
  const [before] = useState(zone)
  return (
    <Panel title={zone.name} onClose={onClose}>
      <EditForm
        of={zone}
        read={readField => fieldsOf(readField, before)}
        preview={(changes, { opened, ifMatch }) => ({ ...zoneChangeOf(opened, changes), ifMatch })}
        save={changeZone}
        onCancel={onClose}
        onDone={onClose}
      >
        {opened => <Settings zone={opened} />}
      </EditForm>
      {zone.record_count > 0 ? (
        <p className="quiet">{t('dnsDeleteRecordsFirst')}</p>
      ) : (
        <Confirm
          button={t('dnsDeleteZone')}
          consequence={t('goesWithZone', { name: zone.name })}
          preview={() => zoneDeletionOf(zone.name)}
          send={async () => {
            await deleteZone(zone)
            navigate('dns')
          }}
        />
      )}
    </Panel>
  )
}

function Settings({ zone }: { readonly zone?: Zone }): ReactNode {
  return (
    <>
      {!zone?.is_reverse && (
        <LinesField
          name="networks"
          rows={Math.min(2 + (zone?.networks.length ?? 0), NETWORK_LINES_MAX)}
          label={t('networks')}
          description={t('dnsNetworksHint')}
          placeholder={'10.0.0.0/24\n2001:db8::/64'}
          defaultValue={zone?.networks.join('\n')}
          classNames={mono}
        />
      )}
      {!zone && <CheckboxField name="reverse" label={t('dnsAddReverse')} />}
      <details className="dns-more" open={zone?.is_reverse} ref={openIfWrong}>
        <summary>{t('dnsMore')}</summary>
        <div className="edit">
          <Field
            name="ttl"
            label={t('dnsTtl')}
            placeholder="60"
            inputMode="numeric"
            defaultValue={zone?.ttl}
            required={zone !== undefined}
          />
          <Field
            name="ns"
            label={t('dnsNameServers')}
            placeholder="localhost"
            defaultValue={zone?.ns.join(', ')}
            required={zone !== undefined}
          />
          <Field
            name="ns_ttl"
            label={t('dnsNsTtl')}
            description={t('dnsNsTtlHint')}
            inputMode="numeric"
            defaultValue={zone?.ns_ttl ?? ''}
          />
          <Field
            name="contact"
            label={t('dnsContact')}
            placeholder="hostmaster.lab.example"
            defaultValue={zone?.contact}
            required={zone !== undefined}
          />
          <Field
            name="secondaries"
            label={t('dnsSecondaries')}
            placeholder="10.0.0.5, 10.0.0.6:5300"
            defaultValue={zone?.secondaries.join(', ')}
            classNames={mono}
          />
          <Field
            name="set_serial"
            label={t('dnsSerial')}
            description={t('dnsSerialHint')}
            placeholder={zone && String(zone.serial)}
            inputMode="numeric"
          />
          <Field name="tsig" label={t('dnsKeyName')} defaultValue={zone?.tsig_key ?? ''} />
          <Field
            name="tsig.secret"
            label={t('dnsKeySecret')}
            type="password"
            autoComplete="new-password"
            placeholder={zone?.tsig_key ? t('unchanged') : ''}
          />
        </div>
      </details>
    </>
  )
}

/** Leaves out what the node has a default for, and a key that stays. */
function fieldsOf(readField: FieldReader, before?: Zone): ZoneFields {
  const listIn = (name: string): string[] => readField(name).match(/[^,，\s]+/g) ?? []
  const [ttl, contact] = [readField('ttl'), readField('contact')]
  const [name, secret] = [readField('tsig'), readField('tsig.secret')]
  const keepsKey = secret === '' && name === (before?.tsig_key ?? '')
  return {
    networks: listIn('networks'),
    secondaries: listIn('secondaries'),
    ...(ttl && { ttl: numberOrText(ttl) }),
    ...(readField('ns') && { ns: listIn('ns') }),
    ...((before || readField('ns_ttl')) && { ns_ttl: numberOrText(readField('ns_ttl')) }),
    ...(contact && { contact }),
    ...(readField('set_serial') && { set_serial: numberOrText(readField('set_serial')) }),
    ...(!keepsKey && { tsig: name || secret ? { name, secret } : null }),
  }
}
