// Refusals for commands on the catalogue: tags and custom field definitions. Their results are defined in kinds.ts.
import type { FieldEntity } from '../../core/catalogue/entities.js'

export type CatalogueRefusal =
  | { readonly code: 'tag-not-found'; readonly id: number }
  | { readonly code: 'tag-exists'; readonly name: string; readonly id: number }
  /** A tag with a title stands for something such as a tenant. It cannot be renamed or deleted while in use. */
  | {
      readonly code: 'tag-in-use'
      readonly name: string
      readonly id: number
      /** How many entities have the tag. */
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
