// A network's Copy button, and the form that asks for targets and a site. The preview is an import's.
import { type ReactNode, useCallback, useRef, useState } from 'react'
import { call, Refusal } from '../api/call'
import { queryClient } from '../api/client'
import { grantsAt } from '../api/rights'
import { hasPermission, useHasPermission, useSession } from '../api/session'
import type { Session } from '../api/types'
import { Field, Form } from '../parts/Form'
import { textOf } from '../ui/Form'
import { FormPopover } from '../ui/FormPopover'
import { t } from '../ui/i18n'
import { Loading } from '../ui/Loading'
import { normalizeForSearch } from '../ui/normalize'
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
  const isAtSite = (id: string, typed: string): boolean => {
    const source = tree?.byId.get(id)?.network
    return [source?.labels.site, source?.labelNames.site].some(
      name => name !== undefined && normalizeForSearch(name) === normalizeForSearch(typed),
    )
  }
  const send = async (_: unknown, form: HTMLFormElement): Promise<void> => {
    const data = new FormData(form)
    const copied = sources.filter(({ id }) => data.has(id))
    const pairs = copied.map(({ id, cidr: from }) => {
      const to = textOf(data, id).trim()
      return to === '' ? { from, parent: parentOf(id) } : { from, to }
    })
    const site = textOf(data, 'site').trim() || undefined
    if (site !== undefined && copied.some(({ id }) => isAtSite(id, site)))
      throw new Refusal(400, t('copySameSite', { name: site }), 'site')
    const body = { pairs, site, vrf: network.vrf }
    const planned = await call({ method: 'POST', path: '/api/v1/networks/copy', body }).catch(
      error => {
        throw explained(error, pairs, copied)
      },
    )
    queryClient.setQueryData(['import', planned.id], planned)
    void queryClient.invalidateQueries({ queryKey: ['imports'] })
    navigate(`import/${planned.id}`)
  }
  if (!tree) return <Loading />
  return (
    <Form className="new-network" button={t('showEffects')} onCancel={onClose} send={send}>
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
    </Form>
  )
}

type Pair = { readonly from: string; readonly to?: string; readonly parent?: string | undefined }

/** Attaches a refusal to the input of the network that it is about, since the node only numbers the pairs. */
function explained(error: unknown, pairs: readonly Pair[], sources: readonly Source[]): unknown {
  if (!(error instanceof Refusal)) return error
  const { status, field = '', fields, code } = error
  const index = pairs.findIndex(
    ({ to }, at) => field.startsWith(`pairs[${at}].`) || (to !== undefined && to === fields.cidr),
  )
  const pair = pairs[index]
  const input = sources[index]?.id
  if (pair === undefined || input === undefined) return error
  if (code === 'target-not-empty' && fields.taken === fields.cidr)
    return new Refusal(status, t('copyTargetExists', { cidr: String(fields.cidr) }), input)
  if (pair.parent !== undefined && field.endsWith('.parent'))
    return new Refusal(status, t('copyParentFull', { parent: pair.parent, cidr: pair.from }), input)
  const label = t('copyTo', { cidr: pair.from })
  return new Refusal(
    status,
    field ? error.message.replace(field, `“${label}”`) : error.message,
    input,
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
