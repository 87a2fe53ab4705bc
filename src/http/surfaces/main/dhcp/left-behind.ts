// An entry of the list of what a DHCP server did and we would not, as the import and the take-over show it.
import { Type } from '@sinclair/typebox'
import { english, lossKinds } from '../../../../import/index.js'
import type { ListedLoss } from '../../../../service/index.js'
import { jsonWriter } from '../../../answer/json-writer.js'
import { listOf, stringOrNull } from '../../../answer/schema-parts.js'
import { reasonParts } from '../imports/imports-schemas.js'

export const LeftBehind = Type.Object(
  {
    kind: Type.String({
      enum: [...lossKinds],
      description: 'restriction: clients that were kept out, or kept apart, may no longer be.',
    }),
    file: {
      ...stringOrNull,
      description: 'The included file; for the main one null, or in a take-over its name.',
    },
    row: Type.Integer({ nullable: true, description: 'The line, if there is one.' }),
    statement: Type.String({ description: 'What the file says.' }),
    effect: Type.String({ description: 'What changes for clients.' }),
    effect_parts: reasonParts,
    networks: Type.Array(Type.String(), {
      nullable: true,
      description: 'CIDRs; null for all networks of the file, or of the take-over.',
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

const write = jsonWriter(LeftBehind)

export function writeLoss({ effect, why = [], ...loss }: ListedLoss): string {
  return write({ ...loss, effect: english([effect, ...why]), effect_parts: [effect, ...why] })
}
