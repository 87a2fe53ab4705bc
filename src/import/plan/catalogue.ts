// Plans the definitions of custom fields, and the entries that give tags, tenants, sites and the like their names.
import { fieldEntry, tagEntry } from '../../export/index.js'
import { TAGS_MAX, type Tag } from '../../ledger/index.js'
import { clause, uncoded } from '../clauses/clause.js'
import type { FieldItem, TagItem } from '../rows.js'
import { detailsOf } from './details.js'
import { entryFields } from './entry-fields.js'
import type { Merger } from './merger.js'
import { addVerdict, leftOut, refused, type Verdict } from './verdict.js'

export class CataloguePlanner {
  /** By name; null for one that this import creates. Read when first needed. */
  #tags: Map<string, Tag | null> | null = null

  constructor(readonly merger: Merger) {}

  tag(item: TagItem): Verdict {
    const [{ merger }, { name, color, description, tags = [] }] = [this, item]
    if (name === '') return refused(uncoded('it has no name'))
    const repeated = merger.repeated(entryFields.tag, `tag ${name}`, item)
    if (repeated !== null) return repeated
    this.#tags ??= new Map(merger.state.tags().map(tag => [tag.name, tag]))
    const known = this.#tags.get(name)
    if (known)
      return merger.verdict(entryFields.tag, tagEntry(known), item, {
        step: set => ({
          phase: 'vrf',
          command: { type: 'tag.update', id: known.id, ifRevision: null, set },
        }),
      })
    if (this.#tags.size >= TAGS_MAX) return leftOut(clause('row-too-many-tags', { n: TAGS_MAX }))
    this.#tags.set(name, null)
    const command = { type: 'tag.create', name, color, description, ...detailsOf(item) } as const
    // An undo cannot delete a tag that is in use, and a site may have a tenant, which may have plain tags.
    const rank = tags.length === 0 ? 0 : name.startsWith('site=') ? 2 : 1
    return addVerdict({ phase: 'tag', rank, command })
  }

  /** A definition binds only later writes. So a new one comes last, and refuses none of the values that are older than it. */
  field(item: FieldItem): Verdict {
    const [{ merger }, { entityType, fieldName, fieldType, isRequired, fieldOptions }] = [
      this,
      item,
    ]
    if (fieldName === '') return refused(uncoded('it has no name'))
    const repeated = merger.repeated(entryFields.field, `field ${entityType} ${fieldName}`, item)
    if (repeated !== null) return repeated
    const known = merger.state.customFields.find(
      one => one.entityType === entityType && one.fieldName === fieldName,
    )
    if (known !== undefined)
      return merger.verdict(entryFields.field, fieldEntry(known), item, {
        step: set => ({
          // The file's other rows may use a new option.
          phase: set.isRequired ? 'field' : 'vrf',
          command: { type: 'custom-field.update', id: known.id, ifRevision: null, set },
        }),
      })
    const definition = {
      entityType,
      fieldName,
      fieldType,
      isRequired,
      fieldOptions,
      ...detailsOf(item),
    }
    return addVerdict({ phase: 'field', command: { type: 'custom-field.create', ...definition } })
  }
}
