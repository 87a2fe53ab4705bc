// One row of the tree: a VRF, a network, a free range or what is outside every network.

import { memo, type ReactNode } from 'react'
import { useMay, useMayManageAll } from '../../api/rights'
import { SelectBox } from '../../bulk/SelectBox'
import { ScopeMark } from '../../dhcp/ScopeMark'
import { MissingMark } from '../../parts/SourceMark'
import { Icon } from '../../ui/Icon'
import { formatCount, t } from '../../ui/i18n'
import { Link } from '../../ui/Link'
import { CreateInGapForm } from '../CreateInGapForm'
import { formatAddress, sizeOf } from '../cidr'
import { type Column, columns as columnSpecs, LEVEL_WIDTH } from '../columns'
import { Fullness } from '../Fullness'
import { LabelText } from '../LabelText'
import { plainTags, statusText } from '../labels'
import { addressesLeft } from '../usage-bar'
import { type Gap, gapsOf } from './gaps'
import { childCountOf, type Row, type TreeNode } from './tree'

const INDENT = { phone: 12, wide: LEVEL_WIDTH }

type Props = {
  readonly index: number
  readonly row: Row
  readonly top: number
  readonly height: number
  /** The CSS `grid-template-columns` value. */
  readonly template: string
  readonly columns: readonly Column[]
  readonly isPhone: boolean
  /** Whether this row is the tree's tab stop. Arrow keys reach the other rows. */
  readonly isCurrent: boolean
  readonly onToggle: (key: string) => void
  /** Whether this row's form for creating a network is open. */
  readonly isCreating: boolean
  /** Opens that form in the row with this key; `undefined` closes it. */
  readonly onCreate: (key: string | undefined, index: number) => void
}

export const TreeRow = memo(
  function TreeRow(props: Props): ReactNode {
    const { index, row, top, height, template } = props
    // The class `ancestor` dims a network that is listed only because something inside it matches the filter.
    const ancestorClass = row.kind === 'network' && row.isAncestorOnly ? ' ancestor' : ''
    // The form takes the room that it needs, and the tree measures it.
    const size = props.isCreating ? {} : { height }
    return (
      <div
        data-row={index}
        className={`tree-row ${row.kind}${ancestorClass}`}
        style={{ gridTemplateColumns: template, ...size, transform: `translateY(${top}px)` }}
      >
        {row.kind === 'vrf' && <VrfCells {...props} row={row} />}
        {row.kind === 'network' && <NetworkCells {...props} row={row} />}
        {row.kind === 'free' && <FreeCells {...props} gap={row.gap} />}
        {row.kind === 'outside' && <OutsideCells {...props} row={row} />}
      </div>
    )
  },
  (before, after) =>
    isSameRow(before.row, after.row) &&
    before.top === after.top &&
    before.height === after.height &&
    before.index === after.index &&
    before.template === after.template &&
    before.columns.join() === after.columns.join() &&
    before.isCurrent === after.isCurrent &&
    before.isCreating === after.isCreating &&
    before.onToggle === after.onToggle,
)

/** Compares by content, because every filter change rebuilds the row objects and most stay the same. */
function isSameRow(before: Row, after: Row): boolean {
  if (before.key !== after.key) return false
  if (before.kind === 'network' && after.kind === 'network')
    return (
      before.branch === after.branch &&
      before.isOpen === after.isOpen &&
      before.isAncestorOnly === after.isAncestorOnly
    )
  if (before.kind === 'outside') return after.kind === 'outside'
  if (before.kind === 'vrf' && after.kind === 'vrf') return before.isOpen === after.isOpen
  return before.kind === 'free' && after.kind === 'free' && before.gap === after.gap
}

function VrfCells(props: Props & { readonly row: Row & { kind: 'vrf' } }): ReactNode {
  const { row, isCurrent, onToggle } = props
  return (
    <ExpandToggle isOpen={row.isOpen} onClick={() => onToggle(row.key)} isTabStop={isCurrent}>
      <b>{row.vrf}</b>
      <span className="quiet">{t('vrf')}</span>
    </ExpandToggle>
  )
}

function OutsideCells(props: Props & { readonly row: Row & { kind: 'outside' } }): ReactNode {
  const { id, cidr } = props.row.network
  return (
    <Link to={`networks/${id}`} data-stop tabIndex={props.isCurrent ? 0 : -1}>
      {t('outsideAnyNetwork')} <span className="quiet">{cidr.includes(':') ? 'IPv6' : 'IPv4'}</span>
    </Link>
  )
}

function NetworkCells(props: Props & { readonly row: Row & { kind: 'network' } }): ReactNode {
  const { row, columns, isPhone, isCurrent, onToggle } = props
  const { branch, isOpen, key } = row
  const { network, depth } = branch
  const hasChildren = childCountOf(branch) > 0
  const mayChange = useMayManageAll(network)
  const indent = depth * (isPhone ? INDENT.phone : INDENT.wide)
  const name = (
    <span className={isPhone ? 'cut quiet small' : 'cut'} title={network.name}>
      <MissingMark source={network.source} missingSince={network.missingSince} /> {network.name}
    </span>
  )
  // The mark stands apart from the name, which needs all of its room.
  const mark = <ScopeMark network={network} isFolded={hasChildren && !isOpen} />
  return (
    <>
      <span className="tree-name" style={{ paddingLeft: indent }}>
        {mayChange && (
          <SelectBox
            kind="network"
            id={network.id}
            name={network.cidr}
            tabIndex={isCurrent ? 0 : -1}
          />
        )}
        {hasChildren ? (
          <ExpandToggle
            label={t(isOpen ? 'closeOne' : 'openOne', { name: network.cidr })}
            isOpen={isOpen}
            onClick={() => onToggle(key)}
          />
        ) : (
          <span className="no-twist" />
        )}
        <span className="both">
          <Link
            to={`networks/${network.id}`}
            className="mono"
            data-stop
            tabIndex={isCurrent ? 0 : -1}
          >
            {network.cidr}
          </Link>
          {isPhone && name}
        </span>
        {!isPhone && mark}
      </span>
      {!isPhone && name}
      {isPhone ? (
        <span className="marked">
          <Fullness branch={branch} />
          {mark}
        </span>
      ) : (
        <Fullness branch={branch} />
      )}
      {!isPhone &&
        columns.map(name => (
          <span key={name} className={columnSpecs[name].isNumber ? 'right num' : 'cut'}>
            {cellOf(name, branch)}
          </span>
        ))}
    </>
  )
}

function cellOf(column: Column, branch: TreeNode): ReactNode {
  const { network } = branch
  switch (column) {
    case 'free':
      if (childCountOf(branch) === 0) return formatCount(addressesLeft(network))
      return <span className="quiet">{remainingCapacity(branch)}</span>
    case 'vlan':
      return (
        <>
          <span className="num">{network.vlan}</span>{' '}
          <span className="quiet">{network.vlanName}</span>
        </>
      )
    case 'gateway':
      return <span className="mono quiet">{network.gateway}</span>
    // The network's location.
    case 'place':
      return network.place
    case 'tenant':
    case 'site':
    case 'role':
      return (
        <LabelText
          name={network.labelNames[column]}
          isInherited={column in network.inherited}
          site={column === 'site' ? network.labels.site : undefined}
          tabIndex={-1}
        />
      )
    case 'status':
      return statusText(network.labels.status)
    case 'source':
      return network.source
    case 'tags':
      return plainTags(network.tags).join(', ')
  }
}

/** How many more networks would fit: "7 × /24". */
function remainingCapacity(branch: TreeNode): string {
  const gaps = gapsOf(branch)
  if (gaps.length === 0)
    return branch.network.free > 0 ? formatCount(branch.network.free) : t('full')
  // A gap's `length` is the prefix length suggested for it, and `fits` is how many such networks fit in it.
  const length = Math.min(...gaps.map(gap => gap.length))
  const fitting = gaps.filter(gap => gap.length === length)
  const blockCount = fitting.reduce((sum, gap) => sum + gap.fits, 0n)
  return `${formatCount(blockCount)} × /${length}`
}

function FreeCells(props: Props & { readonly gap: Gap }): ReactNode {
  const { gap, isPhone, isCurrent, isCreating, onCreate } = props
  const mayCreate = useMay('manage', { vrf: gap.parent.vrf, cidr: gap.block })
  const { parent, depth, start, end, length, fits: blockCount } = gap
  const { version } = parent
  const isSingleBlock = end - start === sizeOf(version, length)
  const endText = version === 4 ? ` – ${formatAddress(version, end - 1n)}` : ' …'
  // The extra 22 px skip the expand arrow of network rows.
  const indent = depth * (isPhone ? INDENT.phone : INDENT.wide) + 22
  if (isCreating)
    return (
      <span className="taking" style={{ paddingLeft: isPhone ? 0 : indent }}>
        <CreateInGapForm gap={gap} onClose={() => onCreate(undefined, props.index)} />
      </span>
    )
  return (
    <>
      <span className="free-name" style={{ paddingLeft: indent }}>
        <i className="hollow" />
        <span className="mono cut">
          {isSingleBlock ? gap.block : formatAddress(version, start)}
          {!isSingleBlock && !isPhone && endText}
        </span>
      </span>
      {!isPhone && (
        <span className="quiet">
          {blockCount > 1n
            ? t('freeBlockCount', { n: blockCount, length: String(length) })
            : t('isFree')}
        </span>
      )}
      {mayCreate && (
        <span>
          <button
            type="button"
            className="take"
            data-stop
            tabIndex={isCurrent ? 0 : -1}
            onClick={() => onCreate(props.row.key, props.index)}
          >
            {t('takeLength', { length: String(length) })}
            <span className="unseen"> {gap.block}</span>
          </button>
        </span>
      )}
    </>
  )
}

type ExpandToggleProps = {
  readonly label?: string
  readonly isOpen: boolean
  readonly onClick: () => void
  readonly isTabStop?: boolean
  readonly children?: ReactNode
}

/**
 * The expand/collapse arrow ("twist" in the CSS). In network rows Tab skips it and the arrow keys toggle it, so that
 * the tree is one tab stop. `data-stop` marks the element of a row that takes keyboard focus.
 */
export function ExpandToggle({
  label,
  isOpen,
  onClick,
  isTabStop,
  children,
}: ExpandToggleProps): ReactNode {
  return (
    <button
      type="button"
      className="twist"
      aria-expanded={isOpen}
      aria-label={label}
      data-stop={isTabStop === undefined ? undefined : true}
      tabIndex={isTabStop ? 0 : -1}
      onClick={onClick}
    >
      <Icon name="right" size={14} className={isOpen ? 'turned' : ''} />
      {children}
    </button>
  )
}
