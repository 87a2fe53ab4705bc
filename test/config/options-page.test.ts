// Generates docs/reference/options.md from the option table, and tests that the page is current. `npm run record` rewrites it.

import { serveCommand } from '../../src/cli/local/serve.js'
import { environmentName, type OptionSpec, optionTable } from '../../src/config/index.js'
import { formatValue } from '../../src/config/parse-option.js'
import { checkGeneratedPage, markdownTable } from '../support/generated-page.js'
import { t } from '../support/tap.js'

const INTRODUCTION = `# Configuration options

This page lists every configuration option of a node, with its default. You can set an option in the YAML configuration file or with an environment variable. A dot in an option's key stands for one level of nesting in YAML. For example, both of these set \`log.level\`:

\`\`\`yaml
log:
  level: debug
\`\`\`

\`\`\`sh
IPAM_LOG_LEVEL=debug ipam serve
\`\`\`

Below each key, the tables show the option's environment variable and, if there is one, its flag for \`ipam serve\`. Flags override environment variables, and environment variables override the file. [Configuration](../start/install.md#configuration) explains how to write the values.`

/** Title → the first parts of its options' keys; '' stands for keys without a dot. */
const sections: { readonly [title: string]: readonly string[] } = {
  'Node and cluster': ['', 'log', 'upgrade'],
  Authentication: ['auth'],
  HTTP: ['http'],
  TLS: ['tls'],
  'Rate limits': ['limits'],
  'Audit log and idempotency keys': ['history', 'idempotency'],
  'Alerts and reports': ['alerts', 'notifications', 'reports'],
  DNS: ['dns'],
  DHCP: ['dhcp'],
  Webhooks: ['webhooks'],
  'Outbound proxy': ['outbound'],
  'Raft and storage': ['raft', 'store', 'state'],
}

const options: readonly OptionSpec[] = optionTable
// The command is only looked at, so it needs no input or output.
const serveFlags = serveCommand({} as never).options.map(({ long }) => long)

function groupOf({ key }: OptionSpec): string {
  return key.slice(0, Math.max(0, key.indexOf('.')))
}

function namesOf({ key }: OptionSpec): string {
  const flags = serveFlags.filter(flag => flag === `--${key.replaceAll('_', '-')}`)
  const others = [environmentName(key), ...flags].map(name => `\`${name}\``)
  return [`**\`${key}\`**`, ...others].join('<br>')
}

function defaultOf({ default: value, unset = 'none' }: OptionSpec): string {
  return value === null ? withCodeMarks(unset) : `\`${value}\``
}

function meaningOf(option: OptionSpec): string {
  const [min, max] = [option.min, option.max].map(bound =>
    bound === undefined ? null : `\`${formatValue(option, bound)}\``,
  )
  const help = `${withCodeMarks(option.help)}.`
  if (min && max) return `${help} From ${min} to ${max}.`
  if (min) return `${help} At least ${min}.`
  return max ? `${help} At most ${max}.` : help
}

/** Help texts are plain. This marks URLs, paths, flags, keys and `*` as code. */
function withCodeMarks(text: string): string {
  const code =
    /\b[a-z]+:\/\/\S*[\w/]|(?<![\w/])\/[\w/]+|--\w+|\b[a-z.]+_[a-z_]*\*?|\b[A-Z]+_\w+|\b(?:auth|http|outbound)\.[a-z.]*[a-z]|\*/g
  return text.replace(code, found => found.replace(/^(.*?)(\.?)$/, '`$1`$2'))
}

t.test('docs/reference/options.md is current', async t => {
  const tables = Object.entries(sections).flatMap(([title, groups]) => [
    `## ${title}`,
    markdownTable(
      ['option', 'default', 'meaning'],
      options
        .filter(option => groups.includes(groupOf(option)))
        .map(option => [namesOf(option), defaultOf(option), meaningOf(option)]),
    ),
  ])
  checkGeneratedPage(t, 'docs/reference/options.md', [INTRODUCTION, ...tables])
})

t.test('a URL is marked as a whole, whatever its scheme', async t => {
  for (const url of ['ldaps://HOST', 'http://my-host:8080/a_b?c=d', 'https://example.com/'])
    t.equal(withCodeMarks(`${url}, or (${url}).`), `\`${url}\`, or (\`${url}\`).`)
})

t.test('no code mark begins or ends inside a word', async t => {
  const words = options.flatMap(({ help, unset = '' }) =>
    withCodeMarks(`${help} ${unset}`).split(' '),
  )
  const markedAsAWhole = /^\(?`[^`]+`[).,:;]*$/
  t.same(
    words.filter(word => word.includes('`') && !markedAsAWhole.test(word)),
    [],
  )
})

t.test('every option is in a section', async t => {
  const groups = Object.values(sections).flat()
  t.same(
    options.filter(option => !groups.includes(groupOf(option))),
    [],
  )
})

t.test('the help of an option with choices names them all', async t => {
  for (const { key, help, oneOf = [] } of options)
    for (const choice of oneOf) t.match(help, new RegExp(`\\b${choice}\\b`), `${key}: ${choice}`)
})
