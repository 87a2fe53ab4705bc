import { type ReactNode, useCallback, useMemo, useState } from 'react'
import { may } from '../api/rights'
import { useSession } from '../api/session'
import { FormPopover } from '../ui/FormPopover'
import { t } from '../ui/i18n'
import { Link } from '../ui/Link'
import { layoutBlockMap, type MapTile } from './block-map-layout'
import { CreateInGapForm } from './CreateInGapForm'
import type { Gap } from './tree/gaps'
import type { Network, TreeNode } from './tree/tree'
import { gradientOf } from './usage-bar'

/** The fewest grid columns that fit a full CIDR label. */
const FULL_LABEL_COLUMNS = 4

/**
 * A clickable map of the child networks and the free blocks between them, drawn to scale. `branch` is the network
 * with its children.
 */
export function BlockMap({ branch }: { readonly branch: TreeNode }): ReactNode {
  // The map's rectangles, laid out on a grid.
  const parts = useMemo(() => layoutBlockMap(branch), [branch])
  const [selectedGap, setSelectedGap] = useState<Gap>()
  const anchor = useCallback(
    () => document.querySelector(`[data-block="${selectedGap?.block}"]`),
    [selectedGap],
  )
  return (
    <section className="plan" aria-label={t('map')}>
      {parts.map(part => (
        <MapArea key={part.key} part={part} onCreate={setSelectedGap} />
      ))}
      {selectedGap && (
        <FormPopover
          anchor={anchor}
          label={t('takeCidr', { cidr: selectedGap.block })}
          onClose={() => setSelectedGap(undefined)}
        >
          <CreateInGapForm gap={selectedGap} onClose={() => setSelectedGap(undefined)} />
        </FormPopover>
      )}
    </section>
  )
}

type MapAreaProps = { readonly part: MapTile; readonly onCreate: (gap: Gap) => void }

function MapArea({ part, onCreate }: MapAreaProps): ReactNode {
  const session = useSession()
  const { row, column, rows, columns } = part
  const style = {
    gridRow: `${row + 1} / span ${rows}`,
    gridColumn: `${column + 1} / span ${columns}`,
  }
  const isWide = columns >= FULL_LABEL_COLUMNS
  // Networks too small to draw share one cell, which shows their count.
  if (part.kind === 'several')
    return (
      <span className="part several" style={style} title={part.branches.map(nameOf).join('\n')}>
        {part.branches.length}
      </span>
    )
  if (part.kind === 'free') {
    const { gap } = part
    return (
      <button
        type="button"
        className="part free"
        data-block={gap.block}
        style={style}
        disabled={!may(session, 'manage', { vrf: gap.parent.vrf, cidr: gap.block })}
        title={t('takeCidr', { cidr: gap.block })}
        onClick={() => onCreate(gap)}
      >
        <CidrLabel cidr={gap.block} isWide={isWide} />
        <span className={isWide ? '' : 'unseen'}>{t('isFree')}</span>
      </button>
    )
  }
  const { network } = part.branch
  return (
    <Link to={`networks/${network.id}`} className="part" style={style} title={nameOf(part.branch)}>
      <CidrLabel cidr={network.cidr} isWide={isWide} />
      <span className={isWide ? 'cut' : 'unseen'}>{network.name}</span>
      <i style={{ backgroundImage: gradientOf(part.branch) }} />
    </Link>
  )
}

/** Screen readers get the full CIDR (class `unseen`) even when the visible label is shortened. */
function CidrLabel({
  cidr,
  isWide,
}: {
  readonly cidr: string
  readonly isWide: boolean
}): ReactNode {
  if (isWide) return <span className="mono">{cidr}</span>
  return (
    <>
      <span className="mono" aria-hidden="true">
        {shortLabel(cidr)}
      </span>
      <span className="unseen">{cidr}</span>
    </>
  )
}

const nameOf = ({ network }: { readonly network: Network }): string =>
  `${network.cidr} ${network.name}`

/** The octet or group that distinguishes a network from its neighbours: "64" for 10.64.0.0/16. */
function shortLabel(cidr: string): string {
  const [address = '', length = ''] = cidr.split('/')
  if (address.includes(':')) return address.replace(/::$/, '').split(':').at(-1) ?? ''
  return address.split('.')[Math.ceil(Number(length) / 8) - 1] ?? ''
}
