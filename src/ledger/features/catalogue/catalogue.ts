// A write-through cache of tags, custom fields and settings, because every write and list needs them.

import { DefinedLabels } from '../../core/catalogue/defined-labels.js'
import {
  type CustomField,
  defaultSettings,
  type FieldEntity,
  type Settings,
  type StoredCatalogue,
  type Tag,
} from '../../core/catalogue/entities.js'
import { COMMAND_VERSION } from '../../declarations/command-versions.js'
import { type LabelKey, labelFormAt } from '../../space/networks/tag-forms.js'
import type { UndoList } from '../../space/undo-list.js'
import { UndoableMap } from '../../space/undoable-map.js'
import type { GenericEntityRows } from '../kinds.js'
import type { CatalogueRows } from './rows.js'

/** The read-only part of the catalogue. */
export interface CatalogueView {
  tag(id: number): Tag | null
  tagNamed(name: string): Tag | null
  /** In id order. */
  tags(): readonly Tag[]
  /** @param version the command version whose rule compares spellings; by default the newest */
  definedLabels(key: LabelKey, version?: number): DefinedLabels
  customField(id: number): CustomField | null
  customFieldNamed(entityType: FieldEntity, fieldName: string): CustomField | null
  /** In id order. */
  customFields(): readonly CustomField[]
  /** Returns the defaults if the settings were never changed. */
  settings(): Settings
}

export class Catalogue implements CatalogueView {
  readonly #rows: CatalogueRows & Pick<GenericEntityRows, 'tags' | 'customFields'>
  readonly #tags: Map<number, Tag>
  readonly #tagIds: Map<string, number>
  readonly #customFields: Map<number, CustomField>
  /** Every allocation asks for its size, which costs no call. */
  readonly customFieldsById: ReadonlyMap<number, CustomField>
  /** Derived from the tags when it is first needed. */
  readonly #definedLabels = new Map<string, DefinedLabels>()
  readonly #undo: UndoList
  #settings: Settings | null = null

  constructor(
    rows: CatalogueRows & Pick<GenericEntityRows, 'tags' | 'customFields'>,
    undo: UndoList,
  ) {
    this.#rows = rows
    this.#undo = undo
    this.#tags = new UndoableMap(undo)
    this.#tagIds = new UndoableMap(undo)
    this.#customFields = new UndoableMap(undo)
    this.customFieldsById = this.#customFields
  }

  load({ tags, customFields, settings }: StoredCatalogue): void {
    for (const tag of tags) this.#putTag(tag)
    for (const field of customFields) this.#customFields.set(field.id, field)
    this.#settings = settings
  }

  tag(id: number): Tag | null {
    return this.#tags.get(id) ?? null
  }

  tagNamed(name: string): Tag | null {
    const id = this.#tagIds.get(name)
    return id === undefined ? null : this.tag(id)
  }

  tags(): readonly Tag[] {
    return [...this.#tags.values()].sort((a, b) => a.id - b.id)
  }

  definedLabels(key: LabelKey, version = COMMAND_VERSION): DefinedLabels {
    const id = `${key} ${version}`
    const labels =
      this.#definedLabels.get(id) ?? new DefinedLabels(key, this.tags(), labelFormAt(version))
    this.#definedLabels.set(id, labels)
    return labels
  }

  get tagCount(): number {
    return this.#tags.size
  }

  saveTag(tag: Tag): void {
    const old = this.tag(tag.id)
    if (old !== null) this.#tagIds.delete(old.name)
    this.#putTag(tag)
    this.#rows.tags.save(tag)
  }

  deleteTag({ id, name }: Tag): void {
    this.#tags.delete(id)
    this.#tagIds.delete(name)
    this.#forgetDefinedLabels()
    this.#rows.tags.delete(id)
  }

  customField(id: number): CustomField | null {
    return this.#customFields.get(id) ?? null
  }

  /** A linear scan, as there are a few hundred at most. */
  customFieldNamed(entityType: FieldEntity, fieldName: string): CustomField | null {
    for (const field of this.#customFields.values())
      if (field.entityType === entityType && field.fieldName === fieldName) return field
    return null
  }

  customFields(): readonly CustomField[] {
    return [...this.#customFields.values()].sort((a, b) => a.id - b.id)
  }

  get customFieldCount(): number {
    return this.#customFields.size
  }

  saveCustomField(field: CustomField): void {
    this.#customFields.set(field.id, field)
    this.#rows.customFields.save(field)
  }

  deleteCustomField({ id }: CustomField): void {
    this.#customFields.delete(id)
    this.#rows.customFields.delete(id)
  }

  settings(): Settings {
    return this.#settings ?? defaultSettings
  }

  /** null if the settings were never changed. */
  storedSettings(): Settings | null {
    return this.#settings
  }

  saveSettings(settings: Settings): void {
    const former = this.#settings
    this.#undo.push(() => {
      this.#settings = former
    })
    this.#settings = settings
    this.#rows.saveSettings(settings)
  }

  #putTag(tag: Tag): void {
    this.#tags.set(tag.id, tag)
    this.#tagIds.set(tag.name, tag.id)
    this.#forgetDefinedLabels()
  }

  #forgetDefinedLabels(): void {
    this.#definedLabels.clear()
    this.#undo.push(() => this.#definedLabels.clear())
  }
}
