import type { ReactNode } from 'react'
import { go } from '../look/route'
import { Field, Form, type Typed } from '../parts/Form'
import { Panel } from '../parts/Page'
import { Snippet } from '../parts/Snippet'
import { say } from '../texts/more'
import { add, type NewNode, replace } from './change'
import { bears, type Member, type Status, votersOf } from './status'

type Props = {
  readonly status: Status
  /** The member that the new node replaces. */
  readonly replaces?: Member | undefined
  readonly onClose: () => void
}

/** Shows the command that starts the new node, and asks for its peer address. */
export function AddNode({ status, replaces, onClose }: Props): ReactNode {
  const title = replaces ? say('replaceNode', { node: replaces.node_id }) : say('addNode')
  return (
    <Panel title={title} onClose={onClose}>
      <NodeForm status={status} replaces={replaces} onClose={onClose} />
    </Panel>
  )
}

function NodeForm({ status, replaces, onClose }: Props): ReactNode {
  const next = Math.max(...status.members.map(({ node_id }) => node_id)) + 1
  const voters = votersOf(status).length
  const send = async (typed: Typed): Promise<void> => {
    const node: NewNode = {
      node_id: Number(typed('node_id')),
      addr: typed('addr'),
      ...(typed('api_addr') && { api_addr: typed('api_addr') }),
    }
    await (replaces ? replace(replaces.node_id, node) : add(node))
    go('cluster')
  }
  return (
    <>
      <p>{say('startFirst')}</p>
      <Snippet text={`ipam serve --config cluster.yaml --node ${next} --join`} />
      <p className="quiet">
        {replaces
          ? say('placeTaken', { node: replaces.node_id })
          : say(bears(voters + 1) > bears(voters) ? 'bearsMore' : 'bearsSame', {
              voters: voters + 1,
              n: bears(voters + 1),
            })}
      </p>
      <Form
        send={send}
        button={replaces ? say('replaceIt') : say('addNodeN', { node: next })}
        onCancel={onClose}
      >
        <Field
          name="node_id"
          label={say('nodeId')}
          defaultValue={String(next)}
          inputMode="numeric"
        />
        <Field
          name="addr"
          label={say('peerAddress')}
          placeholder="node4.example.com:5001"
          autoFocus
          required
          classNames={{ input: 'mono' }}
        />
      </Form>
    </>
  )
}
