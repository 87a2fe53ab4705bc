// A network's Copy button, and the form that asks for targets and a site. The preview is an import's.
import { type ReactNode, useCallback, useRef, useState } from 'react'
import { call } from '../api/call'
import { queryClient } from '../api/client'
import { grantsAt } from '../api/rights'
import { hasPermission, useHasPermission, useSession } from '../api/session'
import type { Session } from '../api/types'
import { Field } from '../parts/Form'
import { FormButtons, textOf, useSubmit } from '../ui/Form'
import { FormPopover } from '../ui/FormPopover'
import { t } from '../ui/i18n'
import { navigate } from '../ui/route'
import type { Network } from './tree/tree'
import { useBranch, useTreePart } from './tree/tree-query'

/** The form offers this many other networks of the same site. The command line takes more. */
const COMPANIONS_MAX = 5

export const mayCopyIn = (session: Session | undefined, vrf: string): boolean =>
  hasPermission(session, 'update') ||
  grantsAt(session, 'manage').some(({ scope }) => scope.vrf === vrf)

export function CopyNetwork({ network }: { readonly network: Network }): ReactNode {
  const session = useSession()
  const [isOpen, setOpen] = useState(false)
  const button = useRef<HTMLButtonElement>(null)
  const anchor = useCallback(() => button.current, [])
  const companions = useCompanions(network, isOpen)
  if (!mayCopyIn(session, network.vrf)) return null
  return (
    <>
      <button
        ref={button}
        type="button"
        className="other-view"
        aria-expanded={isOpen}
        onClick={() => setOpen(!isOpen)}
      >
        {t('copy')}
        <span className="unseen"> {network.cidr}</span>
      </button>
      {isOpen && (
        <FormPopover anchor={anchor} label={t('copy')} onClose={() => setOpen(false)}>
          <CopyForm network={network} companions={companions} onClose={() => setOpen(false)} />
        </FormPopover>
      )}
    </>
  )
}

type Source = Pick<Network, 'id' | 'cidr' | 'vrf'>
type FormProps = {
  readonly network: Source
  /** Further networks, each of which is copied only if it is given a target. */
  readonly companions: readonly Source[]
  readonly onClose: () => void
}

export function CopyForm({ network, companions, onClose }: FormProps): ReactNode {
  const sources = [network, ...companions]
  const asksForSite = useHasPermission('update')
  const parent = useBranch(network.id)?.parent?.network.cidr
  const { refusal, isBusy, submit } = useSubmit(async data => {
    const pairs = sources.flatMap(({ id, cidr: from }) => {
      const to = textOf(data, id).trim()
      if (to !== '') return { from, to }
      return id === network.id ? { from, parent } : []
    })
    const site = textOf(data, 'site').trim() || undefined
    const body = { pairs, site, vrf: network.vrf }
    const planned = await call({ method: 'POST', path: '/api/v1/networks/copy', body })
    queryClient.setQueryData(['import', planned.id], planned)
    void queryClient.invalidateQueries({ queryKey: ['imports'] })
    navigate(`import/${planned.id}`)
  })
  const ownHint = parent === undefined ? undefined : t('nextFreeIn', { cidr: parent })
  return (
    <form className="new-network" onSubmit={submit}>
      <div className="pairs">
        {sources.map(({ id, cidr }) => (
          <Field
            key={id}
            name={id}
            label={t('copyTo', { cidr })}
            className="wide"
            autoFocus={id === network.id}
            required={id === network.id && parent === undefined}
            placeholder={id === network.id ? ownHint : t('notCopied')}
          />
        ))}
        {asksForSite && (
          <Field
            name="site"
            label={t('newSite')}
            className="wide"
            placeholder={t('noSiteNoVlans')}
          />
        )}
      </div>
      {refusal && <p className="wrong-word">{refusal.message}</p>}
      <FormButtons action={t('showEffects')} isBusy={isBusy} onCancel={onClose} />
    </form>
  )
}

/** The other outermost networks of its site, such as the one for IPv6. None if it is only a part of its site. */
function useCompanions(
  { id, vrf, labels: { site } }: Network,
  isEnabled: boolean,
): readonly Network[] {
  const branches = [...(useTreePart({ site_roots_of: id, vrf }, isEnabled)?.byId.values() ?? [])]
  const outermost = branches.filter(branch => {
    if (site === undefined || branch.network.vrf !== vrf) return false
    for (let around = branch.parent; around; around = around.parent)
      if (around.network.labels.site === site) return false
    return branch.network.labels.site === site
  })
  const others = outermost.filter(({ network }) => network.id !== id)
  const isOutermost = others.length < outermost.length
  return isOutermost ? others.slice(0, COMPANIONS_MAX).map(({ network }) => network) : []
}
