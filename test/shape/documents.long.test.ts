// Tests that documents and comments refer only to things that exist in the repository.
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { join, relative } from 'node:path'
import { parse } from 'yaml'
import { projectRoot } from '../support/processes.js'
import { t } from '../support/tap.js'
import { deadLinks, foreignMentions, missingPages, missingSources } from './documents.js'

const root = projectRoot()
/** Skipped: dependencies, build output, third-party fixtures, and the files that contain the search patterns. */
const skipped =
  /^(?:dist|test\/fixtures|test\/shape\/documents\..*)$|(?:^|\/)(?:node_modules|\.git|\.tap|ipam-data)$/
const isText =
  /\.(?:ts|tsx|mjs|css|html|md|yaml|yml|cfg|json|sh|service|txt)$|^\.ci\/run$|Dockerfile$/

function readTexts(): Map<string, string> {
  const texts = new Map<string, string>()
  const walk = (directory: string): void => {
    for (const name of readdirSync(directory).sort()) {
      const path = join(directory, name)
      const relativePath = relative(root, path)
      if (skipped.test(relativePath)) continue
      if (statSync(path).isDirectory()) walk(path)
      else if (isText.test(relativePath) && name !== 'package-lock.json')
        texts.set(relativePath, readFileSync(path, 'utf8'))
    }
  }
  walk(root)
  return texts
}

const texts = readTexts()
const pages = new Map([...texts].filter(([path]) => path.endsWith('.md')))

t.test('nothing refers to papers, notes or issues outside the repository', async t => {
  t.ok(texts.size > 100, 'the texts were found')
  t.same(foreignMentions(texts), [])
})

t.test('links and file names in the documents are valid', async t => {
  t.ok(pages.size > 10, 'the pages were found')
  t.same(
    deadLinks(pages, path => existsSync(join(root, path))),
    [],
  )
  t.same(missingPages(texts), [])
  t.same(missingSources(pages, texts), [])
})

t.test('each alert names its section of the troubleshooting page', async t => {
  const { groups } = parse(texts.get('deploy/prometheus/alerts.yaml') ?? '') as {
    groups: { rules: { alert: string; annotations: { runbook?: string } }[] }[]
  }
  for (const { alert, annotations } of groups.flatMap(group => group.rules))
    t.match(annotations.runbook ?? '', /^docs\/operate\/troubleshooting\.md#[\w-]+$/, alert)
})

t.test('each dependency is listed in docs/design/dependencies.md', async t => {
  const page = pages.get('docs/design/dependencies.md') ?? ''
  for (const path of ['package.json', 'src/web/package.json']) {
    const { dependencies, devDependencies } = JSON.parse(texts.get(path) ?? '{}')
    const names = Object.keys({ ...dependencies, ...devDependencies })
    const missing = names.filter(
      name => !name.startsWith('@types/') && !page.includes(`\`${name}\``),
    )
    t.same(missing, [], `packages of ${path} that docs/design/dependencies.md lacks`)
  }
})

t.test('the checks detect deliberate mistakes', async t => {
  // `foreignMentions` must flag each of these as a reference to something outside the repository.
  const badExamples = [
    'as decision 12 has it',
    'see docs/decisions/0001',
    '// RAFT_NOTES 6.8',
    'CONTRACT D-7: open',
    'both limits (C-9)',
    'as document 004 says',
    'fixes issue #12',
    'see ../shared/design',
  ]
  for (const text of badExamples)
    t.ok(foreignMentions(new Map([['src/a.ts', text]])).length > 0, text)
  t.same(
    foreignMentions(new Map([['src/a.css', '--ink: #147; AES-256, CRC-32C, color: #08694b']])),
    [],
  )
  const comment = new Map([['src/a.ts', 'see docs/gone.md']])
  t.same(missingPages(comment), ['src/a.ts names docs/gone.md, which is not there'])
  const anchors = new Map([
    ['a.yaml', 'see docs/x.md, docs/x.md#port-53 and docs/x.md#gone.'],
    ['docs/x.md', '## Port 53'],
  ])
  t.same(missingPages(anchors), ['a.yaml: docs/x.md has no heading #gone'])
  const title = new Map([...anchors, ['a.yaml', ['see "Port 53"', 'in docs/x.md'].join(' ')]])
  t.same(missingPages(title), ['a.yaml cites a section of docs/x.md by its title; use its anchor'])
  const readme = new Map([['src/README.md', 'see `a.ts` and `lib/b.ts`']])
  const sources = new Map([['src/lib/b.ts', '']])
  t.same(missingSources(readme, sources), ['src/README.md names a.ts, which is not there'])
  const page =
    '# One thing, three\n[a](b.md) [c](#one-thing-three) [d](#two)\n```\n[e](f.md)\n```\n'
  t.same(
    deadLinks(new Map([['docs/x.md', page]]), path => path === 'docs/x.md'),
    ['docs/x.md: b.md is not there', 'docs/x.md: docs/x.md has no heading #two'],
  )
})
