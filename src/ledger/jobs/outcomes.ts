// The result of bulk tagging.
import type { TagOutcome } from './nouns.js'

export type JobResult = { readonly type: 'tagged'; readonly outcomes: readonly TagOutcome[] }
