// Refusals for catalogue commands. Their results are defined in kinds.ts.
import type { FieldEntity } from './entities.js'

export type CatalogueRefusal =
  | { readonly code: 'tag-not-found'; readonly id: number }
  | { readonly code: 'tag-exists'; readonly name: string; readonly id: number }
  /** The tag has a title and is still used by `uses` entities. */
  | {
      readonly code: 'tag-in-use'
      readonly name: string
      readonly id: number
      readonly uses: number
    }
  | { readonly code: 'too-many-tags'; readonly max: number }
  | { readonly code: 'custom-field-not-found'; readonly id: number }
  | {
      readonly code: 'custom-field-exists'
      readonly entityType: FieldEntity
      readonly fieldName: string
      readonly id: number
    }
  | { readonly code: 'too-many-custom-fields'; readonly max: number }
