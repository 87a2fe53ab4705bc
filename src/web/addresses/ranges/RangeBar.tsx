import { Button } from '@mantine/core'
import { type ReactNode, useCallback, useRef, useState } from 'react'
import { formatAddress } from '../../networks/cidr'
import type { Network } from '../../networks/tree/tree'
import { FormPopover } from '../../ui/FormPopover'
import { t } from '../../ui/i18n'
import { Link } from '../../ui/Link'
import { Unbroken } from '../../ui/Unbroken'
import { withViewParams } from '../useViewParams'
import { NewRangeForm } from './RangeForm'
import { formatSpan, fullnessOfRange, type NamedRange, type Span } from './ranges'

type Props = { readonly network: Network; readonly ranges: readonly NamedRange[] }

export const linkToRange = ({ record }: NamedRange): string =>
  `networks/${record.network_id}${withViewParams(`?range=${record.id}`)}`

/** The network's ranges with their fullness, each a link to its panel. */
export function RangeBar({ network, ranges }: Props): ReactNode {
  if (ranges.length === 0) return null
  return (
    <nav className="range-bar" aria-label={t('rangesOfNetwork')}>
      {ranges.map(range => (
        <Link key={range.record.id} to={linkToRange(range)}>
          {range.isDhcp && range.record.name?.toUpperCase() !== 'DHCP' && <b>{t('dhcp')}</b>}
          {range.record.name && <b className="cut">{range.record.name}</b>}
          <span className="mono">
            <Unbroken>{formatSpan(network, range)}</Unbroken>
          </span>
          <span className={range.record.next_ip ? 'quiet' : 'wrong-word'}>
            {fullnessOfRange(range.record)}
          </span>
        </Link>
      ))}
    </nav>
  )
}

type NewProps = {
  readonly network: Network
  /** The addresses selected in the grid, if the range is made from them. */
  readonly span?: Span
  readonly onDone?: () => void
}

export function NewRangeButton({ network, span, onDone }: NewProps): ReactNode {
  const [isOpen, setOpen] = useState(false)
  const button = useRef<HTMLButtonElement>(null)
  const anchor = useCallback(() => button.current, [])
  const label = t(span ? 'makeRange' : 'newAddressRange')
  const text = (address: bigint | undefined): string =>
    address === undefined ? '' : formatAddress(network.version, address)
  const close = (): void => {
    setOpen(false)
    onDone?.()
  }
  return (
    <>
      <Button
        ref={button}
        variant="default"
        aria-expanded={isOpen}
        onClick={() => setOpen(!isOpen)}
      >
        {label}
      </Button>
      {isOpen && (
        <FormPopover anchor={anchor} label={label} onClose={() => setOpen(false)}>
          <NewRangeForm
            networkId={network.id}
            ends={{ first: text(span?.first), last: text(span?.last) }}
            onClose={close}
          />
        </FormPopover>
      )}
    </>
  )
}
