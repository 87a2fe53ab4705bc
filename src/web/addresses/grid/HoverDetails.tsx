import type { ReactNode } from 'react'
import { formatAddress } from '../../networks/cidr'
import type { Network } from '../../networks/tree/tree'
import { exactTime, formatRelativeTime, t } from '../../ui/i18n'
import { useScreen } from '../../ui/screen'
import { labelOfRange } from '../ranges/ranges'
import { Swatch, stateNameOf } from '../States'
import type { TakenIndex } from '../taken'
import { useHovered } from './hover'

type Props = {
  readonly network: Network
  /** Looks up what occupies an address. */
  readonly taken: TakenIndex
  readonly mayAllocate: boolean
}

/**
 * Details of the hovered address. Shown in a fixed line (CSS class `hot`), because a tooltip would cover its
 * neighbours. While no address is hovered, the line explains how to allocate one.
 */
export function HoverDetails({ network, taken, mayAllocate }: Props): ReactNode {
  const address = useHovered()
  const isPhone = useScreen('phone')
  if (address === undefined || address < network.start || address >= network.end)
    return (
      <p className="hot quiet">{mayAllocate && t(isPhone ? 'tapToAllocate' : 'clickToAllocate')}</p>
    )
  const holder = taken.at(address)
  // The state `soon` means in use, but about to expire.
  const state = holder?.state ?? 'free'
  const { hostname, description, mac_address: mac, ends_at: endsAt } = holder?.record ?? {}
  const range = taken.rangeAt(address)
  return (
    <p className="hot">
      <Swatch state={state} />
      <b className="mono">{formatAddress(network.version, address)}</b>
      <span>{t(stateNameOf(holder))}</span>
      <b className="cut">{hostname ?? description}</b>
      {range && <span className="cut quiet">{labelOfRange(range)}</span>}
      {mac && <span className="mono quiet">{mac}</span>}
      {endsAt && (
        <span className={state === 'soon' ? 'soon-word' : 'quiet'} title={exactTime(endsAt)}>
          {t('endsWhen', { when: formatRelativeTime(endsAt) })}
        </span>
      )}
    </p>
  )
}
