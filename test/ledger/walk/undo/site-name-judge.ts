// After a site is renamed, no object gets the former name, unless the caller sent that name, undid the rename, or the
// name is in use again. An object also keeps its site's name if the renamed site was a later one with that name. The judge follows the recorded changes, and shares no code with the ledger's site changes.
import type { Change, Command, Image } from '../../../../src/ledger/index.js'
import type { Reads } from '../../../../src/store/index.js'
import { toJson } from '../memory.js'
import { effectsOf } from './effects.js'

export class SiteNameJudge {
  /** What the last step did. */
  events: string[] = []
  /** The tags of renamed sites that nothing has had since. */
  readonly #formerTags = new Set<string>()
  /** The tags that each object had before its latest changes, or when it ended. */
  readonly #pastTags = new Map<string, ReadonlySet<string>>()
  /** `KEY TAG` for each object whose site was deleted, or whose tag passed to another site, after it had that tag. */
  readonly #outlived = new Set<string>()
  readonly #importTexts = new Map<string, string>()

  constructor(private readonly reads: Reads) {}

  /** Call before the step. @returns what to call after it, which throws if a former name came back */
  watch(command: Command, isJudged: boolean): (changes: readonly Change[]) => void {
    const readSentText = this.#sentWith(command)
    return changes => {
      this.events = []
      const rename = changes.find(({ action }) => action === 'site.renamed')
      // The undo of a rename is a rename to the former name.
      const newTag = `site=${rename?.after?.site}`
      if (rename !== undefined && !this.#formerTags.delete(newTag)) this.#noteOutlived(newTag)
      // An object that has ended follows the rename when it is restored.
      for (const [key, tags] of rename === undefined ? [] : this.#pastTags)
        if (tags.has(`site=${rename?.before?.site}`))
          this.#pastTags.set(key, new Set([...tags, newTag]))
      for (const { entity, entityId, action, before, after } of effectsOf(changes)) {
        const key = `${entity} ${entityId}`
        const past = [...(this.#pastTags.get(key) ?? [])]
        const gained = siteTagsOf(after).filter(tag => !siteTagsOf(before).includes(tag))
        if (gained.length > 0 && !rename && past.some(tag => this.#formerTags.has(tag)))
          this.events.push('an object of a renamed site got a site again')
        for (const tag of gained) {
          const wasFormer = this.#formerTags.delete(tag)
          const isOwn = this.#outlived.delete(`${key} ${tag}`)
          if (wasFormer && isJudged && !isOwn && !readSentText().includes(tag))
            throw new Error(`${action} brought back the former name of a site\n  ${key}: ${tag}`)
        }
        if (before !== null && !rename) this.#pastTags.set(key, new Set(siteTagsOf(before)))
      }
      if (command.type === 'site.delete')
        for (const { entity, before } of changes)
          if (entity === 'network') for (const tag of siteTagsOf(before)) this.#noteOutlived(tag)
      if (rename !== undefined && rename.before?.site !== rename.after?.site)
        this.#formerTags.add(`site=${rename.before?.site}`)
    }
  }

  #noteOutlived(tag: string): void {
    for (const [key, tags] of this.#pastTags) if (tags.has(tag)) this.#outlived.add(`${key} ${tag}`)
  }

  /** What the caller wrote. The steps of an undo come from the history, and those of an import from its upload. */
  #sentWith(command: Command): () => string {
    if ('undoes' in command) return () => ''
    if (!command.type.startsWith('import.') || !('uid' in command)) return () => toJson(command)
    const uploaded = this.#importTexts.get(command.uid) ?? ''
    if ('steps' in command) this.#importTexts.set(command.uid, uploaded + command.steps)
    const isApplying = this.reads.imports.import(command.uid)?.state === 'applying'
    return () => (isApplying ? uploaded : '')
  }
}

/** A tag's definition uses a name too. */
function siteTagsOf(image: Image | null): string[] {
  const tags: unknown[] = [image?.tags ?? [], image?.name].flat()
  return tags.map(String).filter(tag => tag.startsWith('site='))
}
