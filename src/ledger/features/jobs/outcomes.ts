// The result of bulk tagging.
import type { TagOutcome } from './entities.js'

export type JobResult = { readonly type: 'tagged'; readonly outcomes: readonly TagOutcome[] }
