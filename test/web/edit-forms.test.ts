// Makes sure that edit-forms.release.test.ts visits every form that edits an object.
import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { projectRoot } from '../support/processes.js'
import { t } from '../support/tap.js'
import { editForms, otherFiles } from './edit-forms.js'

/** A shared edit form or its hook, a Save button, or a request that changes an object. */
const SIGN_OF_EDITING =
  /<(Live)?EditForm\b|<CatalogueSection\b|\buseEdit\(|'save'|method: '(PATCH|PUT)'/

t.test('every file that edits an object is listed in edit-forms.ts', async t => {
  const cwd = join(projectRoot(), 'src/web')
  const editing = globSync('**/*.{ts,tsx}', { cwd, exclude: ['node_modules'] }).filter(file =>
    SIGN_OF_EDITING.test(readFileSync(join(cwd, file), 'utf8')),
  )
  const visited = Object.values(editForms).flatMap(({ files }) => files)
  const listed = new Set([...visited, ...Object.keys(otherFiles)])
  t.strictSame([...new Set(editing).difference(listed)], [], 'no form is left out')
  t.strictSame([...listed.difference(new Set(editing))], [], 'no entry is outdated')
})
