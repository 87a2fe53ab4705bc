// Options are set in a cluster.yaml however it is written, and the rest of it stays.
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { editConfigText, loadGivenOptions } from '../../src/config/index.js'
import { projectRoot } from '../support/processes.js'
import { t } from '../support/tap.js'

const file = join(t.testdir(), 'cluster.yaml')
const given = () => loadGivenOptions({ file, environment: {}, flags: {} })
const shipped = (path: string) => readFileSync(join(projectRoot(), path), 'utf8')
const commentsOf = (text: string) => text.match(/#.*\S/g) ?? []

const set = {
  node: 4,
  'auth.core': 'required',
  'auth.roles.admin': ['a: b', '*c'],
  'tls.ca_cert': '/a b/ca.pem',
  'tls.ca_key': '/a b/ca.key',
  'http.tls.client_ca': '/ca',
}

for (const [name, text] of Object.entries({
  "the package's": shipped('deploy/debian/cluster.yaml'),
  'the example': shipped('cluster.example.yaml'),
  'only comments': '# one\n\n# two\n',
  'a mark and comments': '---\n# one\n',
  'comments beside values': 'node: 1 # mine\nauth:\n  core: open # for now\n  lock_after: 3\n',
  'flat keys': 'auth.core: open\nauth.lock_after: 3\nhttp.tls: { cert: /c }\n',
  'a flat key beside its section': 'auth: { lock_after: 3 }\nauth.core: open\n',
  'sections of comments':
    'auth:\n  # core: open\nhttp:\n  tls: # later\ntls:\nlog: { level: warn }\n',
  'lists with comments': 'auth:\n  roles:\n    # ours\n    admin: [x] # for now\n',
  JSON: '{"auth": {"core": "open"}, "log": {"level": "warn"}}',
  Windows: '\uFEFF# one\r\nlog:\r\n  level: warn\r\n',
}))
  t.test(name, async t => {
    writeFileSync(file, text)
    const before = given()
    const edited = editConfigText(file, { ...set, 'auth.lock_for': null, 'dns.allow': null })
    writeFileSync(file, edited)
    const { 'auth.lock_for': _, 'dns.allow': __, ...kept } = before
    t.same(given(), { ...kept, ...set })
    t.same(commentsOf(edited).sort(), commentsOf(text).sort())
    t.equal(editConfigText(file, set), edited, 'a second time changes nothing')
  })
