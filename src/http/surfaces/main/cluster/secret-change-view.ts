// A change of the cluster's secret, as the status shows it. No fingerprint appears, since every user may read this.
import { Type } from '@sinclair/typebox'
import { type SecretChange, secretNames, secretSteps } from '../../../../service/index.js'
import { view } from '../../../answer/view.js'

const MemberSecrets = view<SecretChange['members'][number]>(null, {
  node_id: [Type.Integer(), ({ nodeId }) => nodeId],
  main: [Type.String({ enum: [...secretNames] }), ({ main }) => main],
  also: [Type.String({ enum: [...secretNames, null], nullable: true }), ({ also }) => also],
})

export const SecretChangeView = view<SecretChange>(
  null,
  {
    next: [
      Type.String({ enum: [...secretSteps], description: 'The step that is safe now.' }),
      ({ next }) => next,
    ],
    node_ids: [
      Type.Array(Type.Integer(), {
        description: 'Where that step is still to do. For `wait`, the members that hold it up.',
      }),
      ({ nodeIds }) => [...nodeIds],
    ],
    sealed_with_old: [
      Type.Integer({ description: 'Stored values that still need the old secret.' }),
      ({ sealedWithOldCount }) => sealedWithOldCount,
    ],
    logins_kept_from: [
      Type.String({
        format: 'date-time',
        nullable: true,
        description: 'With `delete`: from then on, that step ends no login.',
      }),
      ({ loginsKeptFromMs: fromMs }) => (fromMs === null ? null : new Date(fromMs).toISOString()),
    ],
    members: [
      Type.Array(MemberSecrets.schema),
      ({ members }) => members.map(member => MemberSecrets.toObject(member)),
    ],
    message: [Type.String(), ({ message }) => message],
  },
  { description: "Null unless the cluster's secret is being changed.", nullable: true },
)
