import type { ReactNode } from 'react'
import { t } from '../look/i18n'
import { Panel } from '../parts/Page'
import { AddByHand } from './AddByHand'
import { type Member, type Status, toleratedFailures, votersOf } from './status'

type Props = {
  readonly status: Status
  /** The member that the new node replaces. */
  readonly replaces?: Member | undefined
  readonly onClose: () => void
}

/** Says what another node gains, and how it joins. */
export function AddNode({ status, replaces, onClose }: Props): ReactNode {
  const title = replaces ? t('replaceNode', { node: replaces.node_id }) : t('addNode')
  return (
    <Panel title={title} onClose={onClose}>
      <p className="quiet">
        {replaces ? t('replacesNode', { node: replaces.node_id }) : gainOf(status, 1)}
      </p>
      <AddByHand status={status} replaces={replaces} onClose={onClose} />
    </Panel>
  )
}

function gainOf(status: Status, newcomers: number): string {
  const before = votersOf(status).length
  const voters = before + newcomers
  const n = toleratedFailures(voters)
  return t(n > toleratedFailures(before) ? 'votersTolerate' : 'votersStillTolerate', { voters, n })
}
