// Resizes, splits or merges a network that is in use, or moves it to another VRF.

import { Button, TextInput } from '@mantine/core'
import { type ReactNode, useRef, useState } from 'react'
import { may } from '../api/rights'
import { useSession } from '../api/session'
import { FormButtons, textOf, useSubmit } from '../ui/Form'
import { t } from '../ui/i18n'
import { type ReshapeAction, type ReshapeBody, type Reshaping, reshapeNetwork } from './actions'
import { CarryChoices, type CarryKind } from './CarryChoices'
import { useVrfs } from './choices'
import { Effects } from './Effects'
import type { Network, NetworkTreeData, TreeNode } from './tree/tree'
import { childrenQuery, useBranch, useTreePart } from './tree/tree-query'
import { useDryRun } from './useDryRun'

/** The console splits into at most 2^6 parts; the API allows more. */
const HALVINGS_MAX = 6
const ZONE_REFUSALS: ReadonlySet<unknown> = new Set(['zones-cannot-follow', 'names-would-vanish'])

type Props = { readonly network: Network; readonly onClose: () => void }

export function ReshapeForm({ network, onClose }: Props): ReactNode {
  const [action, setAction] = useState<ReshapeAction>('resize')
  const dryRun = useDryRun()
  const form = useRef<HTMLFormElement>(null)
  const carry = dryRun.effects?.carry
  // The user has declined the zones, or accepted that DNS names are lost.
  const leavesZones = useRef(false)
  const askedKinds = useRef<readonly CarryKind[]>([])
  const requestWith = (kinds: readonly CarryKind[]): Reshaping => ({
    method: 'POST',
    path: `/api/v1/networks/{id}/${action}`,
    params: { id: network.id },
    body: {
      ...bodyOf(action, textOf(new FormData(form.current ?? undefined), 'into')),
      ...(kinds.length > 0 && { carry: kinds }),
      ...(leavesZones.current && { leave_zones: true }),
    },
  })
  const { refusal, isBusy, submit, run } = useSubmit(async () => {
    const request = requestWith(askedKinds.current)
    const effects = await dryRun.confirms(request)
    if (!effects) return
    await reshapeNetwork(network, action, request, effects)
    onClose()
  })
  const choices = useChoices(network)
  const choose = (kinds: readonly CarryKind[], declinesZones: boolean): void => {
    leavesZones.current ||= declinesZones
    void run(async () => {
      await dryRun.show(requestWith(kinds))
      askedKinds.current = kinds
    })
  }
  const forget = (): void => {
    leavesZones.current = false
    askedKinds.current = []
    dryRun.forget()
  }
  return (
    <form ref={form} className="new-network" onSubmit={submit} onChange={forget}>
      <select
        aria-label={t('resizeSplitMergeMove')}
        value={action}
        onChange={event => setAction(event.currentTarget.value as ReshapeAction)}
      >
        <option value="resize">{t('resizeTo')}</option>
        {choices.split.length > 0 && <option value="split">{t('splitInto')}</option>}
        {choices.merge.length > 0 && <option value="merge">{t('mergeWith')}</option>}
        {choices.move.length > 0 && <option value="move">{t('moveToVrf')}</option>}
      </select>
      {action === 'resize' ? (
        <TextInput
          name="into"
          aria-label={t('resizeTo')}
          defaultValue={network.cidr}
          required
          autoComplete="off"
          spellCheck={false}
          classNames={{ input: 'mono' }}
        />
      ) : (
        <select
          key={action}
          name="into"
          aria-label={t('network')}
          required
          defaultValue={action === 'merge' ? choices.otherHalf : undefined}
        >
          {action === 'merge' && <option value="">{t('chooseNetwork')}</option>}
          {choices[action].map(({ value, label }) => (
            <option key={value} value={value}>
              {label}
            </option>
          ))}
        </select>
      )}
      {carry && (
        <CarryChoices
          carry={carry}
          onChoose={kinds => choose(kinds, carry.zones.follows && !kinds.includes('zones'))}
        />
      )}
      {refusal && <p className="wrong-word">{refusal.message}</p>}
      {ZONE_REFUSALS.has(refusal?.code) && (
        <Button variant="default" onClick={() => choose([], true)}>
          {t('leaveZones')}
        </Button>
      )}
      {dryRun.effects && <Effects effects={dryRun.effects} network={network} />}
      {dryRun.hasChanged && <p role="alert">{t('effectsChanged')}</p>}
      <FormButtons
        action={t(dryRun.effects ? `${action}Now` : 'showEffects')}
        isBusy={isBusy}
        onCancel={onClose}
      />
    </form>
  )
}

function bodyOf(action: ReshapeAction, target: string): ReshapeBody {
  return {
    resize: { cidr: target },
    split: { prefix_length: Number(target) },
    merge: { with: [target] },
    move: { vrf: target },
  }[action]
}

type Choice = { readonly value: string; readonly label: string }

type Choices = { readonly [action in ReshapeAction]: readonly Choice[] } & {
  /** The id of the network with which it makes one of twice the size, or ''. */
  readonly otherHalf: string
}

function useChoices(network: Network): Choices {
  const session = useSession()
  const parent = useBranch(network.id)?.parent
  const level = useTreePart(
    parent ? childrenQuery(parent.network.id) : { top: 1, vrf: network.vrf },
    parent !== undefined,
  )
  const siblings = siblingsOf(level, network).filter(sibling =>
    may(session, 'manage', sibling.network),
  )
  const vrfs = useVrfs().filter(({ name }) =>
    may(session, 'manage', { vrf: name, cidr: network.cidr }),
  )
  const { length, version, vrf, start, end } = network
  const halvings = Math.min(HALVINGS_MAX, (version === 4 ? 32 : 128) - length)
  return {
    otherHalf:
      siblings.find(
        ({ network: other }) => other.length === length && other.start === (start ^ (end - start)),
      )?.network.id ?? '',
    resize: [],
    split: Array.from({ length: halvings }, (_, index) => {
      const parts = { n: 2 ** (index + 1), length: length + index + 1 }
      return { value: String(parts.length), label: t('nNetworksOfLength', parts) }
    }),
    merge: siblings.map(({ network: { id, cidr, name } }) => ({
      value: id,
      label: name === '' ? cidr : `${cidr} ${name}`,
    })),
    move: vrfs.filter(({ name }) => name !== vrf).map(({ name }) => ({ value: name, label: name })),
  }
}

/** The network's siblings of the same IP version. */
function siblingsOf(
  forest: NetworkTreeData | undefined,
  { id, vrf, version }: Network,
): readonly TreeNode[] {
  const branch = forest?.byId.get(id)
  const all = branch?.parent?.children ?? forest?.roots.get(vrf) ?? []
  return all.filter(({ network }) => network.id !== id && network.version === version)
}
