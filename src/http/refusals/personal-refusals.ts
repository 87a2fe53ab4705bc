// Status and messages for each refusal (rejected command) about items that belong to one user, such as saved filters
// and webhooks. The "not found" messages use the wording of the /ipam API.
import type { ResourceType } from '../../ledger/index.js'
import type { ExtraEntityKind, IdFormat, Refusals } from './refusal-table.js'

const nouns: {
  readonly [Noun in Exclude<
    ExtraEntityKind,
    'user' | 'team' | 'grant' | 'tag' | 'custom-field' | 'reservation' | 'range' | 'zone' | 'record'
  >]: string
} = {
  share: 'Share',
  filter: 'Filter',
  notification: 'Notification',
  rule: 'Rule',
  webhook: 'Webhook',
  job: 'Job',
}

export const personalRefusals = {
  'personal-not-found': {
    status: 404,
    english: ({ noun, id }, idFormat) => `${nouns[noun]} not found: ${idFormat.other(noun, id)}.`,
    chinese: '记录不存在',
  },
  'resource-not-found': {
    status: 404,
    english: (refusal, idFormat) => resourceText(refusal, idFormat),
    chinese: '资源不存在',
  },
  'too-many-personal': {
    status: 409,
    english: ({ max, noun }) => `You already have ${max} ${noun}; delete one first.`,
    chinese: '数量已达上限，请先删除一个',
  },
} satisfies Refusals

type Resource = { readonly resourceType: ResourceType; readonly id: number }

function resourceText({ resourceType, id }: Resource, idFormat: IdFormat): string {
  switch (resourceType) {
    case 'country':
      return 'Country not found.'
    case 'region':
      return `Region not found: ${idFormat.network(id)}.`
    case 'host':
      return `Host not found: ${idFormat.allocation(id)}.`
  }
}
