// Status and messages for each refusal (rejected command) about tag and custom field definitions.
// `spell.other(noun, id)` formats an id in the style of the API that was called.
import type { Refusals } from './refusal-table.js'

export const catalogueRefusals = {
  'tag-not-found': {
    status: 404,
    english: ({ id }) => `Tag ${id} not found.`,
    chinese: '标签不存在',
  },
  'tag-exists': {
    status: 409,
    english: ({ name, id }) => `The catalogue already has a tag named ${name}: ${id}.`,
    chinese: '标签名称已存在',
    fields: ({ id }, spell) => ({ existing_id: spell.other('tag', id) }),
  },
  'tag-in-use': {
    status: 409,
    english: ({ name, uses }) =>
      `${uses} ${uses === 1 ? 'thing has' : 'things have'} the tag ${name}, which has a title: remove it from them first.`,
    chinese: '标签仍在使用',
    fields: ({ uses }) => ({ uses }),
  },
  'too-many-tags': {
    status: 409,
    english: ({ max }) => `The catalogue already has ${max} tags; delete one first.`,
    chinese: '标签数量已达上限，请先删除一个',
  },
  'custom-field-not-found': {
    status: 404,
    english: ({ id }) => `Custom field ${id} not found.`,
    chinese: '自定义字段不存在',
  },
  'custom-field-exists': {
    status: 409,
    english: ({ fieldName, entityType, id }) =>
      `The custom field ${fieldName} of ${entityType} is already defined: ${id}.`,
    chinese: '自定义字段已存在',
    fields: ({ id }, spell) => ({ existing_id: spell.other('custom-field', id) }),
  },
  'too-many-custom-fields': {
    status: 409,
    english: ({ max }) => `${max} custom fields are already defined; delete one first.`,
    chinese: '自定义字段数量已达上限，请先删除一个',
  },
} satisfies Refusals
