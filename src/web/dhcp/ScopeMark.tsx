import { createContext, type ReactNode, useContext } from 'react'
import type { Network, Row } from '../networks/tree/tree'
import { t } from '../ui/i18n'
import { Link } from '../ui/Link'
import { depthIn, panelOf, type Scope, useFreshScopes } from './scopes'
import { isUnserved } from './troubles'

const marks = {
  ok: { className: '', text: 'dhcp' },
  'nearly-full': { className: 'soon', text: 'dhcpMarkNearlyFull' },
  full: { className: 'wrong', text: 'dhcpMarkFull' },
  unserved: { className: 'wrong', text: 'dhcpMarkNotServed' },
  off: { className: '', text: 'dhcpMarkOff' },
} as const

const stateOf = ({ enabled, served, fill }: Scope): keyof typeof marks =>
  served ? fill : enabled ? 'unserved' : 'off'

/** Scopes are loaded for whole steps of this many rows, so that scrolling sends few requests. */
const ROWS_PER_STEP = 50
const IDS_MAX = 200

export const MarkedScopes = createContext<readonly Scope[] | undefined>(undefined)

/** Loads the scopes for the marks of the rows in view. */
export function useMarkedScopes(
  rows: readonly Row[],
  inView: { readonly startIndex: number; readonly endIndex: number } | null,
): readonly Scope[] | undefined {
  const stepOf = (index = 0): number => index - (index % ROWS_PER_STEP)
  const candidates = rows
    .slice(stepOf(inView?.startIndex), stepOf(inView?.endIndex) + ROWS_PER_STEP)
    .filter(row => row.kind === 'network')
    .filter(({ branch: { network } }) => network.version === 4 && network.vrf === 'default')
    .slice(0, IDS_MAX)
  const idsOf = (some: readonly Row[]): string | undefined =>
    some.map(({ key }) => key).join() || undefined
  const query = {
    covering: idsOf(candidates),
    worst_in: idsOf(candidates.filter(({ isOpen }) => !isOpen)),
  }
  return useFreshScopes(query, candidates.length > 0)
}

type Props = { readonly network: Network; readonly isFolded: boolean }

/** Marks a row of the tree that has a scope. A folded row also stands for the worst scope that it hides. */
export function ScopeMark({ network, isFolded }: Props): ReactNode {
  const scopes = useContext(MarkedScopes)?.filter(
    each =>
      each.network_id === network.id ||
      (isFolded && each.enabled && stateOf(each) !== 'ok' && (depthIn(each, network) ?? 0) < 0),
  )
  const scope = scopes?.find(isUnserved) ?? scopes?.find(({ enabled }) => enabled) ?? scopes?.[0]
  if (!scope) return null
  const { className, text } = marks[stateOf(scope)]
  // Where room is short the mark takes two lines, and no more.
  const [firstWord, ...rest] = t(text).split(' ')
  // The tree is one tab stop; the network's page has the same link.
  return (
    <Link
      to={panelOf(scope)}
      className={`scope-mark ${className}`}
      title={
        scope.fill !== 'ok' && scope.served && scope.fill_rule
          ? `${scope.cidr} ${t('dhcpForRule', { name: scope.fill_rule })}`
          : scope.cidr
      }
      tabIndex={-1}
    >
      {firstWord}
      {rest.length > 0 && (
        <>
          {' '}
          <span>{rest.join(' ')}</span>
        </>
      )}
    </Link>
  )
}
