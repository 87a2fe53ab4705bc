import { type ReactNode, useState } from 'react'
import { Field, type FieldReader, Form, SelectField } from '../parts/Form'
import { Panel } from '../parts/Page'
import { numberOrText } from '../ui/Form'
import { t } from '../ui/i18n'
import { currentLocation, navigate } from '../ui/route'
import { createPool, kindNames, type NumberKind, strategiesFor } from './pools'
import { SharingQuestion } from './SharingQuestion'

/** Default ranges: the usable VLAN ids, the private AS numbers, and 10,000 VNIs, route targets or distinguishers. */
const defaultRanges: { readonly [kind in NumberKind]: readonly [first: string, last: string] } = {
  vlan: ['2', '4094'],
  vni: ['10000', '19999'],
  asn: ['64512', '65534'],
  rt: ['1', '10000'],
  rd: ['1', '10000'],
}

export function NewPool({ onClose }: { readonly onClose: () => void }): ReactNode {
  const [kind, setKind] = useState<NumberKind | 'ip'>(
    currentLocation().query.get('kind') === 'vlan' ? 'vlan' : 'ip',
  )
  const [cidr, setCidr] = useState('')
  const poolType = cidr.includes(':') ? 'ipv6' : 'ipv4'
  // Route targets and distinguishers are `administrator:number`. The field `admin_value` holds that administrator or,
  // for VLANs, an optional layer-2 domain.
  const hasAdministrator = kind === 'rt' || kind === 'rd'
  const create = async (readField: FieldReader): Promise<void> => {
    const common = { name: readField('name'), description: readField('description') || null }
    if (kind === 'ip') {
      const strategy = readField('strategy')
      await createPool('ip', { ...common, cidr: readField('cidr'), pool_type: poolType, strategy })
    } else {
      const adminValue = readField('sharing') === 'own' ? common.name : readField('admin_value')
      const body = {
        ...common,
        kind,
        range_start: numberOrText(readField('range_start')),
        range_end: numberOrText(readField('range_end')),
        ...(adminValue && { admin_value: adminValue }),
        ...(hasAdministrator && { format_type: formatOf(adminValue) }),
      }
      await createPool('number', body)
    }
    navigate(`pools/${kind === 'ip' ? 'ip' : 'number'}/${encodeURIComponent(common.name)}`)
  }
  return (
    <Panel title={t('newPool')} onClose={onClose}>
      <Form button={t('create')} onCancel={onClose} send={create}>
        <SelectField
          label={t('poolType')}
          value={kind}
          onChange={next => setKind(next as NumberKind | 'ip')}
          options={[
            ['ip', t('ipBlocks')],
            ...Object.entries(kindNames).map(([name, label]) => [name, t(label)] as const),
          ]}
        />
        <Field name="name" label={t('name')} autoFocus required />
        {kind === 'ip' ? (
          <>
            <Field
              name="cidr"
              label={t('network')}
              placeholder="10.100.0.0/16"
              required
              onChange={event => setCidr(event.currentTarget.value)}
              classNames={{ input: 'mono' }}
            />
            <SelectField name="strategy" label={t('strategy')} options={strategiesFor(poolType)} />
          </>
        ) : (
          <NumberFields key={kind} kind={kind} />
        )}
        <Field name="description" label={t('description')} />
      </Form>
    </Panel>
  )
}

function NumberFields({ kind }: { readonly kind: NumberKind }): ReactNode {
  const [domain, setDomain] = useState('')
  const [[first, last], setRange] = useState(defaultRanges[kind])
  const hasAdministrator = kind === 'rt' || kind === 'rd'
  return (
    <>
      {(hasAdministrator || kind === 'vlan') && (
        <Field
          name="admin_value"
          label={t(hasAdministrator ? 'asNumberOrIpv4' : 'layer2Domain')}
          placeholder={hasAdministrator ? '64512' : ''}
          required={hasAdministrator}
          value={domain}
          onChange={event => setDomain(event.currentTarget.value)}
        />
      )}
      <Field
        name="range_start"
        label={t('firstNumber')}
        value={first}
        onChange={event => setRange([event.currentTarget.value, last])}
        inputMode="numeric"
      />
      <Field
        name="range_end"
        label={t('lastNumber')}
        value={last}
        onChange={event => setRange([first, event.currentTarget.value])}
        inputMode="numeric"
      />
      {kind === 'vlan' && domain.trim() === '' && (
        <SharingQuestion first={Number(first)} last={Number(last)} />
      )}
    </>
  )
}

const TWO_OCTET_MAX = 65_535
/** The RFC 4364 type: 0 for a two-octet AS number, 1 for an IPv4 address, 2 for a four-octet AS number. */
function formatOf(administrator: string): 0 | 1 | 2 {
  // One dot is an AS number such as `1.10`.
  if (administrator.includes('.')) return administrator.split('.').length === 2 ? 2 : 1
  return Number(administrator) > TWO_OCTET_MAX ? 2 : 0
}
