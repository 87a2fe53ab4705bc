// Promotes a non-voting node or demotes a voter, after a confirmation that states the effect on fault tolerance.
import { type ReactNode, useState } from 'react'
import { Refusal } from '../api/call'
import { Confirm } from '../parts/Confirm'
import { ConfirmByName } from '../parts/ConfirmByName'
import { t } from '../ui/i18n'
import { showNotice } from '../ui/Notice'
import { demoteMember, demotionOf, promoteMember, promotionOf } from './membership'
import {
  describeVotersWith,
  describeVotersWithout,
  hasOtherVoters,
  type Member,
  type Status,
} from './status'

type Props = { readonly member: Member; readonly status: Status }

export function VotingChange({ member, status }: Props): ReactNode {
  if (member.voting === false) return <Promotion member={member} status={status} />
  return hasOtherVoters(member, status) && <Demotion member={member} status={status} />
}

function Promotion({ member, status }: Props): ReactNode {
  const { node_id: node } = member
  const tolerance = describeVotersWith(member, status)
  const send = async (): Promise<void> => {
    if ((await promoteMember(node)) === 'done') showNotice(t('nodePromoted', { node }))
  }
  return (
    <Confirm
      button={t('promoteNode')}
      consequence={`${t('promotionEffect', { node })} ${tolerance}`}
      preview={() => promotionOf(node)}
      send={send}
    />
  )
}

/** Like a removal, a demotion that would leave no reachable quorum can be forced by typing the node's name. */
function Demotion({ member, status }: Props): ReactNode {
  const { node_id: node } = member
  const [refusalMessage, setRefusalMessage] = useState('')
  const send = async (isForced: boolean): Promise<void> => {
    try {
      if ((await demoteMember(node, isForced)) === 'done') showNotice(t('nodeDemoted', { node }))
    } catch (error) {
      if (!(error instanceof Refusal) || error.code !== 'quorum-at-risk') throw error
      setRefusalMessage(error.message)
    }
  }
  if (refusalMessage === '')
    return (
      <Confirm
        button={t('demoteNode')}
        consequence={`${t('demotionEffect', { node })} ${describeVotersWithout(member, status)}`}
        preview={() => demotionOf(node, false)}
        send={() => send(false)}
      />
    )
  return (
    <>
      <p className="wrong-word" role="alert">
        {refusalMessage}
      </p>
      <ConfirmByName
        name={t('nodeN', { node })}
        button={t('demoteByForce')}
        preview={() => demotionOf(node, true)}
        send={() => send(true)}
      />
    </>
  )
}
