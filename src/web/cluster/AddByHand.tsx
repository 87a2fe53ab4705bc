// The steps that add a node to a cluster made by hand, filled in with its id and address.
import { type ReactNode, useState } from 'react'
import { useSession } from '../api/session'
import { Field, Form } from '../parts/Form'
import { Snippet } from '../parts/Snippet'
import { t } from '../ui/i18n'
import { navigate } from '../ui/route'
import { addMember, type NewNode, replaceMember } from './membership'
import type { Member, Status } from './status'

type Props = {
  readonly status: Status
  readonly replaces: Member | undefined
  readonly isNonVoting: boolean
  /** Further form fields. */
  readonly children: ReactNode
  readonly onClose: () => void
}

const PORT = /:\d+$/

export function AddByHand({ status, replaces, isNonVoting, children, onClose }: Props): ReactNode {
  const version = useSession()?.version ?? ''
  const highestId = Math.max(...status.members.map(({ node_id }) => node_id))
  const [nodeId, setNodeId] = useState(String(highestId + 1))
  const [typedAddress, setTypedAddress] = useState('')
  const example = `node${nodeId}.example.com:5001`
  const send = async (): Promise<void> => {
    const node: NewNode = { node_id: Number(nodeId), addr: typedAddress }
    await (replaces ? replaceMember(replaces, status, node) : addMember(node, isNonVoting))
    navigate('cluster')
  }
  return (
    <Form
      send={send}
      button={replaces ? t('replace') : t('addNodeN', { node: nodeId })}
      onCancel={onClose}
    >
      {children}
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
        placeholder={example}
        value={typedAddress}
        onChange={event => setTypedAddress(event.currentTarget.value.trim())}
        autoFocus
        required
        classNames={{ input: 'mono' }}
      />
      <ol className="to-do">
        <li>
          {t('copyClusterFiles', { version })} {t('giveCertificate')}
        </li>
        <li>
          {replaces ? t('replaceNodesLine', { node: replaces.node_id }) : t('addNodesLine')}
          <Snippet label="nodes" text={nodesLine(status, nodeId, typedAddress || example)} />
        </li>
        <li>
          {t('startNewNode')}
          <Snippet
            label="ipam serve"
            text={`ipam serve --config cluster.yaml --node ${nodeId} --join`}
          />
          {t('startWithSystemd')}
          <Snippet label="node.env" text={`IPAM_NODE=${nodeId}\nIPAM_JOIN=true`} />
        </li>
      </ol>
    </Form>
  )
}

/** The new node serves HTTP on the port on which this one does. */
function nodesLine(status: Status, nodeId: string, peerAddress: string): string {
  const own = status.members.find(({ node_id }) => node_id === status.node_id)
  const [port = ':8080'] = PORT.exec(own?.api_addr ?? '') ?? []
  const apiAddress = peerAddress.replace(PORT, '') + port
  return `  - { node_id: ${nodeId}, raft_addr: "${peerAddress}", api_addr: "${apiAddress}" }`
}
