// A network's Copy button, and the form that asks for targets and a site. The preview is an import's.
import { type ReactNode, useCallback, useRef, useState } from 'react'
import { call, Refusal } from '../api/call'
import { queryClient } from '../api/client'
import { grantsAt } from '../api/rights'
import { hasPermission, useHasPermission, useSession } from '../api/session'
import type { Session } from '../api/types'
import { Field } from '../parts/Form'
import { FormButtons, textOf, useSubmit } from '../ui/Form'
import { FormPopover } from '../ui/FormPopover'
import { t } from '../ui/i18n'
import { Loading } from '../ui/Loading'
import { navigate } from '../ui/route'
import { CopyTarget, OptionalCopyTarget } from './CopyTarget'
import type { Network } from './tree/tree'
import { useTreePart } from './tree/tree-query'

/** The form offers this many other networks of the same site. The command line takes more. */
const COMPANIONS_MAX = 5
/** The most that the node copies at once. */
const SOURCES_MAX = 32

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
          {companions ? (
            <CopyForm network={network} companions={companions} onClose={() => setOpen(false)} />
          ) : (
            <Loading />
          )}
        </FormPopover>
      )}
    </>
  )
}

type Source = Pick<Network, 'id' | 'cidr' | 'vrf'>
/** `isProposed` says whether it is copied unless the user decides otherwise. */
type Companion = Source & { readonly isProposed: boolean }
type FormProps = {
  readonly network: Source
  readonly companions: readonly Companion[]
  readonly onClose: () => void
}

export function CopyForm({ network, companions, onClose }: FormProps): ReactNode {
  const offered = companions.slice(0, SOURCES_MAX - 1)
  const sources = [network, ...offered]
  const asksForSite = useHasPermission('update')
  const tree = useTreePart({ ids: sources.map(({ id }) => id).join() })
  const parentOf = (id: string) => tree?.byId.get(id)?.parent?.network.cidr
  const { refusal, isBusy, submit } = useSubmit(async data => {
    const pairs = sources
      .filter(({ id }) => data.has(id))
      .map(({ id, cidr: from }) => {
        const to = textOf(data, id).trim()
        return to === '' ? { from, parent: parentOf(id) } : { from, to }
      })
    const site = textOf(data, 'site').trim() || undefined
    const body = { pairs, site, vrf: network.vrf }
    const planned = await call({ method: 'POST', path: '/api/v1/networks/copy', body }).catch(
      error => {
        throw explained(error, pairs)
      },
    )
    queryClient.setQueryData(['import', planned.id], planned)
    void queryClient.invalidateQueries({ queryKey: ['imports'] })
    navigate(`import/${planned.id}`)
  })
  if (!tree) return <Loading />
  return (
    <form className="new-network" onSubmit={submit}>
      <CopyTarget name={network.id} cidr={network.cidr} parent={parentOf(network.id)} autoFocus />
      {offered.map(({ id, cidr, isProposed }) => (
        <OptionalCopyTarget
          key={id}
          name={id}
          cidr={cidr}
          parent={parentOf(id)}
          isProposed={isProposed}
        />
      ))}
      {asksForSite && <Field name="site" label={t('newSite')} placeholder={t('noSiteNoVlans')} />}
      {refusal && (
        <p className="wrong-word" role="alert">
          {refusal.message}
        </p>
      )}
      <FormButtons action={t('showEffects')} isBusy={isBusy} onCancel={onClose} />
    </form>
  )
}

type Pair = { readonly from: string; readonly parent?: string | undefined }

/** The node's message about a full parent names a field of the request, which the user has never seen. */
function explained(error: unknown, pairs: readonly Pair[]): unknown {
  if (!(error instanceof Refusal)) return error
  const pair = pairs.find((_, index) => error.field === `pairs[${index}].parent`)
  if (pair?.parent === undefined) return error
  return new Refusal(
    error.status,
    t('copyParentFull', { parent: pair.parent, cidr: pair.from }),
    error.field,
  )
}

/** The other outermost networks of its site, such as the one for IPv6. None if it is only a part of its site. */
function useCompanions(source: Network, isEnabled: boolean): readonly Companion[] | undefined {
  const { id, vrf } = source
  const { site } = source.labels
  const tree = useTreePart({ site_roots_of: id, vrf }, isEnabled)
  if (!tree) return undefined
  const branches = [...tree.byId.values()]
  const outermost = branches.filter(branch => {
    if (site === undefined || branch.network.vrf !== vrf) return false
    for (let around = branch.parent; around; around = around.parent)
      if (around.network.labels.site === site) return false
    return branch.network.labels.site === site
  })
  const others = outermost.map(({ network }) => network).filter(other => other.id !== id)
  if (others.length === outermost.length) return []
  const partner = partnerOf(source, others)
  return others
    .map(other => ({ ...other, isProposed: other === partner }))
    .sort((a, b) => Number(b.isProposed) - Number(a.isProposed))
    .slice(0, COMPANIONS_MAX)
}

/** The site's only network of the other address family, or else the one on the same VLAN. */
function partnerOf({ version, vlan }: Network, others: readonly Network[]): Network | undefined {
  const candidates = others.filter(other => other.version !== version)
  if (candidates.length === 1) return candidates[0]
  return candidates.find(other => vlan !== null && other.vlan === vlan)
}
