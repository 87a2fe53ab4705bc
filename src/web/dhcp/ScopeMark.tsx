import type { ReactNode } from 'react'
import { t } from '../look/i18n'
import { Link } from '../look/Link'
import type { Network } from '../networks/tree'
import { depthIn, panelOf, useScopes } from './scopes'

const marks = {
  ok: { className: '', text: 'dhcp' },
  'nearly-full': { className: 'soon', text: 'dhcpMarkNearlyFull' },
  full: { className: 'wrong', text: 'dhcpMarkFull' },
} as const

type Props = { readonly network: Network; readonly isFolded: boolean }

/** Marks a row of the tree that has a scope. A folded row also stands for the fullest scope that it hides. */
export function ScopeMark({ network, isFolded }: Props): ReactNode {
  const scope = useScopes()?.find(
    each =>
      each.network_id === network.id ||
      (isFolded && each.fill !== 'ok' && (depthIn(each, network) ?? 0) < 0),
  )
  if (!scope) return null
  const { className, text } = marks[scope.fill]
  // The tree is one tab stop; the network's page has the same link.
  return (
    <Link
      to={panelOf(scope)}
      className={`scope-mark ${className}`}
      title={scope.cidr}
      tabIndex={-1}
    >
      {t(text)}
    </Link>
  )
}
