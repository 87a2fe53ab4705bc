// One node's details and actions: transfer leadership, replace or remove it, with the effect on fault tolerance.
import { Button } from '@mantine/core'
import { type ReactNode, useState } from 'react'
import { Refusal } from '../api/call'
import { useMay, useSession } from '../api/session'
import { tell } from '../look/Notice'
import { go } from '../look/route'
import { Act } from '../parts/Act'
import { Final } from '../parts/Final'
import { Panel } from '../parts/Page'
import { say } from '../texts/more'
import { AddNode } from './AddNode'
import { handOver, remove } from './change'
import { bears, type Member, type Status, votersOf } from './status'

type Props = { readonly member: Member; readonly status: Status; readonly onClose: () => void }

export function NodePanel({ member, status, onClose }: Props): ReactNode {
  const { node_id: id, addr, api_addr: api, history_conflict: conflict, role } = member
  const isAdmin = useMay('admin')
  const isAlone = useSession()?.mode === 'standalone'
  const [isReplacing, setReplacing] = useState(false)
  if (isReplacing)
    return <AddNode status={status} replaces={member} onClose={() => setReplacing(false)} />
  const lead = async (to: number): Promise<void> => {
    const before = status.leader_id
    await handOver(to)
    tell(
      say('leadsNow', { node: to }),
      before === null
        ? undefined
        : async () => {
            await handOver(before)
          },
    )
  }
  return (
    <Panel title={say('nodeN', { node: id })} onClose={onClose}>
      <dl>
        {addr && (
          <>
            <dt>{say('peers')}</dt>
            <dd className="mono">{addr}</dd>
          </>
        )}
        <dt>HTTP</dt>
        <dd className="mono">{api}</dd>
      </dl>
      {conflict && <p className="wrong-word">{say(conflicts[conflict])}</p>}
      {isAdmin && !isAlone && !member.leaving && (
        <>
          <div className="buttons">
            {role === 'follower' && <Act work={() => lead(id)}>{say('letLead')}</Act>}
            <Button variant="default" onClick={() => setReplacing(true)}>
              {say('replaceIt')}
            </Button>
          </div>
          <Removal member={member} status={status} />
        </>
      )}
    </Panel>
  )
}

const conflicts = { forgot: 'diskPutBack', 'another-history': 'anotherHistory' } as const

/** Removal is refused if too few reachable voters would remain. To force it, the user must type the node's name. */
function Removal({ member: { node_id: id }, status }: Omit<Props, 'onClose'>): ReactNode {
  const [risk, setRisk] = useState('')
  const rest = votersOf(status).filter(({ node_id }) => node_id !== id).length
  const send = async (isForced: boolean): Promise<void> => {
    try {
      const outcome = await remove(id, isForced)
      if (outcome === 'done') tell(say('isRemoved', { node: id }))
      go('cluster')
    } catch (error) {
      if (!(error instanceof Refusal) || error.status !== 409 || isForced) throw error
      setRisk(error.message)
    }
  }
  return (
    <section className="removal">
      <h3>{say('removeNode', { node: id })}</h3>
      <p className="quiet">
        {bears(rest) > 0
          ? say('restBears', { voters: rest, n: bears(rest) })
          : say('restBearsNone', { n: rest })}
      </p>
      {risk ? (
        <>
          <p className="wrong-word" role="alert">
            {risk}
          </p>
          <Final
            name={say('nodeN', { node: id })}
            button={say('removeByForce')}
            send={() => send(true)}
          />
        </>
      ) : (
        <Act work={() => send(false)}>{say('removeIt')}</Act>
      )}
    </section>
  )
}
