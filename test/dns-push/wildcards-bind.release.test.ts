// Pushes to a real BIND the names that queries alone cannot judge: those under wildcards, and aliases.
import { execFileSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { pushOnce } from '../../src/dns-push/index.js'
import { startBindPrimary } from '../dns/bind-primary.js'
import { needs } from '../dns/dig.js'
import { missing } from '../dns/secondaries.js'
import { KEY_BODY } from '../dns/update/update-client.js'
import { freePorts } from '../support/processes.js'
import { t } from '../support/tap.js'
import { temporaryDirectory } from '../system/cluster-of-three.js'
import { snapshotOf, wantedSet, ZONE } from './samples.js'

const FOREIGN = [
  '*.w A 10.9.0.1',
  'real.w A 10.9.0.1',
  '*.c CNAME x.example.',
  'text TXT hello',
  'sub NS ns.example.',
]

t.test(
  'wildcards, delegations and aliases',
  { skip: missing('BIND') || needs('nsupdate').skip },
  async t => {
    const directory = temporaryDirectory(t)
    const [port = 0] = await freePorts(1)
    const server = { host: '127.0.0.1', port, label: 'bind' }
    t.teardown(await startBindPrimary(directory, server, ZONE))
    const keyFile = join(directory, 'push.key')
    writeFileSync(
      keyFile,
      `key ${KEY_BODY.name} { algorithm hmac-sha256; secret "${KEY_BODY.secret}"; };\n`,
    )
    const updates = FOREIGN.map(line => `update add ${line.replace(' ', `.${ZONE} 60 `)}\n`)
    const input = `server 127.0.0.1 ${port}\nzone ${ZONE}\n${updates.join('')}send\n`
    execFileSync('nsupdate', ['-k', keyFile], { input })
    const push = async (...sets: string[]): Promise<string[]> => {
      const snapshot = snapshotOf(sets.map(text => wantedSet(text)))
      const { rows, failure } = await pushOnce({
        wanted: { readAll: async () => snapshot, nextChanges: async () => ({ kind: 'read-all' }) },
        server,
        identity: { keyFile },
        stateDirectory: join(directory, 'state'),
        metricsFile: null,
        adopt: false,
        force: false,
        environment: process.env,
        signal: new AbortController().signal,
      })
      if (failure !== null) throw failure
      return rows.map(row => `${row.name.replace(`.${ZONE}`, '')} ${row.type} ${row.result}`).sort()
    }

    t.same(
      await push(
        'a.c A 10.1.0.1',
        'a.sub A 10.1.0.2',
        'a.w A 10.9.0.1',
        'real.w A 10.9.0.1',
        'text CNAME x.example',
        'web A 10.1.0.3',
      ),
      [
        'a.c A add',
        'a.sub A refused',
        'a.w A add',
        'real.w A unowned',
        'text CNAME conflict',
        'web A add',
      ],
    )
    t.same(await push('web CNAME x.example'), [
      'a.c A remove',
      'a.w A remove',
      'web A remove',
      'web CNAME add',
    ])
    t.same(await push('web A 10.1.0.3'), ['web A add', 'web CNAME remove'])

    writeFileSync(keyFile, `key ${KEY_BODY.name} { algorithm hmac-sha256; secret "c2VjcmV0"; };\n`)
    await t.rejects(push('new A 10.1.0.4', 'web A 10.1.0.3'), /the key's secret is wrong/)
    writeFileSync(keyFile, 'c2VjcmV0\n')
    await t.rejects(push(), { message: /^nsupdate cannot use the key file (?!.*c2VjcmV0)/ })
  },
)
