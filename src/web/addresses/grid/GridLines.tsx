// The address grid's lines that have no cells: page headings and collapsed ranges.
import type { CSSProperties, ReactNode } from 'react'
import { formatAddress, widthOf } from '../../networks/cidr'
import type { Network } from '../../networks/tree/tree'
import { formatCount, t } from '../../ui/i18n'
import type { LoadedAddresses } from '../queries'
import { ADDRESSES_PER_PAGE, type Line } from './lines'

type PageProps = {
  readonly network: Network
  readonly loaded: LoadedAddresses
  /** The page's first address. */
  readonly at: bigint
  readonly style: CSSProperties
}

/** The heading above each page of 256 addresses. */
export function PageLine({ network, loaded, at, style }: PageProps): ReactNode {
  const last = at + ADDRESSES_PER_PAGE - 1n
  // The network and broadcast addresses (`edge`) do not count as taken.
  const takenCount = loaded.taken
    .between(at, last)
    .filter(({ state }) => state !== 'edge')
    .reduce((sum, { first, last: end }) => sum + overlapSize(first, end, at, last), 0n)
  return (
    <div className="grid-page" style={style}>
      <b className="mono">
        {formatAddress(network.version, at)}/{widthOf(network.version) - 8}
      </b>
      <span>
        {loaded.isLoaded(at) && (takenCount === 0n ? t('allFree') : t('nTaken', { n: takenCount }))}
      </span>
    </div>
  )
}

function overlapSize(first: bigint, last: bigint, from: bigint, to: bigint): bigint {
  return (last < to ? last : to) - (first > from ? first : from) + 1n
}

type GapProps = {
  readonly network: Network
  readonly loaded: LoadedAddresses
  readonly line: Line & { kind: 'gap' }
  readonly style: CSSProperties
  readonly onOpen: (page: bigint) => void
}

/** Collapses empty pages into one line. Clicking it expands the first page. */
export function GapLine({ network, loaded, line, style, onOpen }: GapProps): ReactNode {
  // In a collapsed range, only child networks take up addresses.
  const last = line.end - 1n
  const inChildNetworks = loaded.taken
    .between(line.at, last)
    .reduce((sum, holder) => sum + overlapSize(holder.first, holder.last, line.at, last), 0n)
  const free = line.end - line.at - inChildNetworks
  return (
    <div className="grid-gap" style={style}>
      <button type="button" onClick={() => onOpen(line.at)}>
        <span className="mono">{formatAddress(network.version, line.at)}</span>{' '}
        {free === 0n ? t('onwardNetworks') : t('onwardFree', { free: formatCount(free) })}
      </button>
    </div>
  )
}
