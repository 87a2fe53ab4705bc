import { type ReactNode, useState } from 'react'
import { t } from '../look/i18n'
import { navigate } from '../look/route'
import { Field, type FieldReader, Form } from '../parts/Form'
import { Panel } from '../parts/Page'
import { Snippet } from '../parts/Snippet'
import { addMember, type NewNode, replaceMember } from './membership'
import { type Member, type Status, toleratedFailures, votersOf } from './status'

type Props = {
  readonly status: Status
  /** The member that the new node replaces. */
  readonly replaces?: Member | undefined
  readonly onClose: () => void
}

/** Shows the command that starts the new node, and asks for its peer address. */
export function AddNode({ status, replaces, onClose }: Props): ReactNode {
  const title = replaces ? t('replaceNode', { node: replaces.node_id }) : t('addNode')
  return (
    <Panel title={title} onClose={onClose}>
      <NodeForm status={status} replaces={replaces} onClose={onClose} />
    </Panel>
  )
}

function NodeForm({ status, replaces, onClose }: Props): ReactNode {
  const highestId = Math.max(...status.members.map(({ node_id }) => node_id))
  const [nodeId, setNodeId] = useState(String(highestId + 1))
  const voterCount = votersOf(status).length
  const send = async (readField: FieldReader): Promise<void> => {
    const node: NewNode = {
      node_id: Number(readField('node_id')),
      addr: readField('addr'),
    }
    await (replaces ? replaceMember(replaces.node_id, node) : addMember(node))
    navigate('cluster')
  }
  return (
    <>
      <p>{t('startNewNode')}</p>
      <Snippet text={`ipam serve --config cluster.yaml --node ${nodeId} --join`} />
      <p className="quiet">
        {replaces
          ? t('replacesNode', { node: replaces.node_id })
          : t(
              toleratedFailures(voterCount + 1) > toleratedFailures(voterCount)
                ? 'votersTolerate'
                : 'votersStillTolerate',
              {
                voters: voterCount + 1,
                n: toleratedFailures(voterCount + 1),
              },
            )}
      </p>
      <Form
        send={send}
        button={replaces ? t('replace') : t('addNodeN', { node: nodeId })}
        onCancel={onClose}
      >
        <Field
          name="node_id"
          label={t('nodeId')}
          value={nodeId}
          onChange={event => setNodeId(event.currentTarget.value.trim())}
          inputMode="numeric"
        />
        <Field
          name="addr"
          label={t('peerAddress')}
          placeholder="node4.example.com:5001"
          autoFocus
          required
          classNames={{ input: 'mono' }}
        />
      </Form>
    </>
  )
}
