// Whose clients the networks of a take-over would answer besides their own.
import type { ReactNode } from 'react'
import type { Api } from '../api/types'
import { t } from '../ui/i18n'

type Props = { readonly wires: readonly Api.DhcpTakenWire[] }

export function TakenWires({ wires }: Props): ReactNode {
  return wires.map(({ cidr, joins, left_out, would_join }) => (
    <div key={cidr}>
      {joins.length > 0 && <p>{t('dhcpWireJoined', { cidr, scopes: joins.join(', ') })}</p>}
      {left_out.length > 0 && (
        <p className="dhcp-warning">
          {t('dhcpWireLeftOut', {
            cidr,
            places: left_out.join(', '),
            scopes: would_join.join(', '),
          })}
        </p>
      )}
    </div>
  ))
}
