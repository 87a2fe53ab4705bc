// An entry of the list of what a DHCP server did and we would not, as the import and the take-over show it.
import { Type } from '@sinclair/typebox'
import { type Loss, lossKinds } from '../../../import/index.js'
import { listOf, stringOrNull } from '../../answer/schema-parts.js'
import { reasonParts } from './imports-schemas.js'

export const LeftBehind = Type.Object(
  {
    kind: Type.String({
      enum: [...lossKinds],
      description: 'restriction: clients that were kept out, or kept apart, may no longer be.',
    }),
    file: { ...stringOrNull, description: 'The included file; null for the main one.' },
    row: Type.Integer({ nullable: true, description: 'The line, if there is one.' }),
    statement: Type.String({ description: 'What the file says.' }),
    effect: Type.String({ description: 'What changes for clients.' }),
    effect_parts: reasonParts,
    networks: Type.Array(Type.String(), {
      nullable: true,
      description: 'CIDRs; null for all networks of the file.',
    }),
    clients: Type.String({
      enum: ['all', 'some', 'hosts'],
      description: 'some: those of a class, a condition or a pool.',
    }),
    hosts: listOf(Type.Object({ name: stringOrNull, mac: stringOrNull, ip: stringOrNull })),
    parts: Type.Array(Type.String(), {
      description: 'What differs in an answer: address, boot, option-N, or any.',
    }),
  },
  { title: 'LeftBehind' },
)

export function presentLoss(loss: Loss) {
  return { ...loss, effect: loss.effect.text, effect_parts: [loss.effect] }
}
