// Asks what a client would be answered.
import './explain.css'
import { type ReactNode, useState } from 'react'
import { call } from '../api/call'
import type { Query } from '../api/request'
import type { Api } from '../api/types'
import { Field, type FieldReader, Form, openIfWrong } from '../parts/Form'
import { t } from '../ui/i18n'
import { Explanation } from './Explanation'
import { macIn } from './mac'
import { ScopeSelect } from './ScopeSelect'
import { useTakeOver } from './scope'

/** By the API's parameter, with an example. */
const SENT = [
  ['vendor_class', 'dhcpVendorClass', 'PXEClient'],
  ['user_class', 'dhcpUserClass', 'iPXE'],
  ['arch', 'dhcpArchitecture', '0 = BIOS, 7 = UEFI, 16 = HTTP'],
  ['client_id', 'dhcpClientId', '01:aa:bb:cc:dd:ee:ff'],
  ['hostname', 'dhcpSentName', 'phone-12'],
  ['circuit_id', 'dhcpCircuitId', 'port7, 0x0004000a'],
  ['remote_id', 'dhcpRemoteId', 'switch-1, 0x0006525400'],
  ['request', 'dhcpRequestedOptions', '1, 3, 6, ntp-servers'],
  ['requested_ip', 'dhcpRequestedAddress', ''],
  ['max_size', 'dhcpMaxSize', '576'],
] as const
const OPTIONAL: readonly (keyof Query<'GET', '/api/v1/dhcp/explain'>)[] = [
  'network_id',
  ...SENT.map(([name]) => name),
]

export function Explain(): ReactNode {
  const [answer, setAnswer] = useState<Api.DhcpExplanation | null>(null)
  const [networkId, setNetworkId] = useState('')
  const waiting = useTakeOver(null)?.networks ?? []
  const send = async (read: FieldReader): Promise<void> => {
    const query: Query<'GET', '/api/v1/dhcp/explain'> = {
      client: macIn(read('client')) ?? read('client'),
      ...Object.fromEntries(
        OPTIONAL.filter(name => read(name) !== '').map(name => [name, read(name)]),
      ),
    }
    // Another client's answer must not stay beside a refusal.
    setAnswer(null)
    setAnswer(await call({ method: 'GET', path: '/api/v1/dhcp/explain', query }))
  }
  return (
    <div className="dhcp-explain">
      <p className="dhcp-note">{t('dhcpExplainHint')}</p>
      <Form button={t('dhcpExplain')} send={send}>
        <div className="dhcp-explain-fields">
          <Field
            name="client"
            label={t('dhcpMacOrName')}
            placeholder="aa:bb:cc:dd:ee:ff"
            autoCapitalize="none"
            required
          />
          <ScopeSelect
            none={t('dhcpItsNetwork')}
            value={networkId}
            onChange={setNetworkId}
            others={waiting.map(({ id }) => id)}
          />
        </div>
        <details ref={openIfWrong}>
          <summary>{t('dhcpWhatItSends')}</summary>
          <div className="dhcp-explain-fields">
            {SENT.map(([name, label, example]) => (
              <Field
                key={name}
                name={name}
                label={t(label)}
                placeholder={example}
                autoCapitalize="none"
              />
            ))}
          </div>
        </details>
      </Form>
      <div aria-live="polite">{answer && <Explanation answer={answer} />}</div>
    </div>
  )
}
