// The pictures that the manual shows, and the files in their folder, are those that `npm run pictures` makes.
import { readdirSync, readFileSync, statSync } from 'node:fs'
import { join, posix } from 'node:path'
import { projectRoot } from '../support/processes.js'
import { t } from '../support/tap.js'
import { manualPictures, PICTURES_FOLDER } from './pictures/manual-table.js'

/** Every package contains the pictures twice: in docs and in the rendered manual. */
const TOTAL_BYTES_MAX = 700_000

const declared = manualPictures.map(({ name }) => `${PICTURES_FOLDER}/${name}.png`).sort()
const files = readdirSync(join(projectRoot(), 'docs'), { recursive: true, encoding: 'utf8' }).map(
  name => `docs/${name.replaceAll('\\', '/')}`,
)

function picturesIn(page: string): { file: string; altText: string }[] {
  const markdown = readFileSync(join(projectRoot(), page), 'utf8')
  const images = markdown.matchAll(/!\[([^\]]*)\]\(([^)]+\.png)\)/g)
  return Array.from(images, ([, altText = '', target = '']) => ({
    file: posix.join(posix.dirname(page), target),
    altText,
  }))
}

t.test('the manual shows exactly the pictures of the table, each with an alt text', async t => {
  const shown = files.filter(file => file.endsWith('.md')).flatMap(picturesIn)
  t.strictSame([...new Set(shown.map(({ file }) => file))].sort(), declared)
  t.strictSame(
    shown.filter(({ altText }) => altText === ''),
    [],
  )
})

t.test('docs contains exactly those pictures, and they are small', async t => {
  t.strictSame(files.filter(file => file.endsWith('.png')).sort(), declared)
  const bytes = declared.reduce((sum, file) => sum + statSync(join(projectRoot(), file)).size, 0)
  t.ok(bytes <= TOTAL_BYTES_MAX, `the pictures take ${bytes} bytes`)
})
