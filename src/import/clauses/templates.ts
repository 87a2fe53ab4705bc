// The English of every clause, by its code. Codes and field names are part of the API; `src/web/errors` translates them.
import { copyTemplates } from './copy-templates.js'
import { lossTemplates } from './loss-templates.js'
import { noteTemplates } from './note-templates.js'
import { planTemplates } from './plan-templates.js'
import { readerTemplates } from './reader-templates.js'
import { siteTemplates } from './site-templates.js'
import { sourceTemplates } from './source-templates.js'
import { successionTemplates } from './succession-templates.js'
import { takeOverTemplates } from './take-over-templates.js'

export const templates = {
  ...readerTemplates,
  ...planTemplates,
  ...siteTemplates,
  ...takeOverTemplates,
  ...noteTemplates,
  ...lossTemplates,
  ...copyTemplates,
  ...sourceTemplates,
  ...successionTemplates,
} as const
