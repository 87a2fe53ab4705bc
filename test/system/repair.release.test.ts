// A real node that is restored from a backup of command version 8 moves the allocations that were left in the wrong VRF.
import { readFileSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { writeBackup } from '../../src/backup/index.js'
import type { Command } from '../../src/ledger/index.js'
import { dataDirectoryAfter, STATE_FILE } from '../store/check/damaged-state.js'
import { genesis, START_MS } from '../store/support.js'
import { fakeSnapshot } from '../support/fake-snapshot.js'
import { misplacing } from '../support/misplaced.js'
import { Daemon, freePorts } from '../support/processes.js'
import { t } from '../support/tap.js'
import { killOnTeardown, temporaryDirectory } from './cluster-of-three.js'
import { call } from './http.js'
import { runIpam } from './run-ipam.js'
import { until } from './until.js'

const founding = { ...genesis, clusterId: 1 } as Command

t.test('a restored node repairs misplaced allocations, and its next backup is clean', async t => {
  const directory = temporaryDirectory(t)
  const old = await dataDirectoryAfter(t, [founding, ...misplacing(2)])
  const snapshot = fakeSnapshot(1, readFileSync(join(old, STATE_FILE)))
  const { bytes: stateBytes, sha256: stateSha256 } = snapshot.header
  const origin = { clusterId: 1, clusterUuid: 'c-1', nodeId: 1, version: '1.0.0' }
  const header = { ...origin, index: 1, term: 1, timeMs: START_MS, stateBytes, stateSha256 }
  const [file, data] = [join(directory, 'old.backup'), join(directory, 'data')]
  await writeFile(file, writeBackup(header, snapshot))
  const restored = await runIpam('restore', file, '--data-dir', data)
  t.match(restored, { code: 0, text: /note: +Allocation 1 .*\nnote: +Allocation 2 / })

  const [port] = await freePorts(1)
  const url = `http://127.0.0.1:${port}`
  const args = ['--data-dir', data, '--listen', `127.0.0.1:${port}`]
  const daemon = new Daemon({ url, logFile: join(directory, 'node.log'), args })
  killOnTeardown(t, [daemon])
  daemon.start()
  await daemon.ready()
  await until('the allocation has moved', async () => {
    const { body } = await call(url, '/api/v1/addresses/10.0.0.2/history?vrf=red')
    return Array.isArray(body) && body[0]?.action === 'ip_moved'
  })
  const later = await runIpam('backup', join(directory, 'new.backup'), '--server', url, '--json')
  t.equal(later.code, 0)
  const { restorable, notes } = JSON.parse(later.text)
  t.same([restorable, notes], [true, []])
})
