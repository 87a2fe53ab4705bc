// `ipam check`, backup and restore with DHCP scopes and leases.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { COMMAND_VERSION } from '../../../src/ledger/index.js'
import { openDatabase } from '../../../src/store/open.js'
import { client, withMac } from '../../ledger/dhcp-commands.js'
import { lease, setScope } from '../../ledger/dhcp-scopes.js'
import { range } from '../../ledger/range-commands.js'
import { checkEnd } from '../../ledger/walk/end-checks.js'
import { Episode } from '../../ledger/walk/episode.js'
import { GENESIS, network, START_MS } from '../../ledger/world.js'
import { checkDatabaseBytes } from '../../sim/watch/state-check.js'
import { t } from '../../support/tap.js'
import { temporaryDirectory } from '../../system/cluster-of-three.js'

/** A lease that was renewed twice, and a static address with a setting and a further MAC. */
async function served(): Promise<Episode> {
  const episode = await Episode.open()
  const origin = { actor: 'system', clientAddress: null, userAgent: null }
  const common = { origin, principal: null, idempotency: null, version: COMMAND_VERSION }
  const asked = lease(1, '10.0.0.10', 1, 'laptop')
  const scope = [network('10.0.0.0/24'), range(1, '10.0.0.10', '10.0.0.19'), setScope(1, [1])]
  const facts = {
    mac: client(2).mac,
    otherMacs: [client(3).mac],
    dhcpSettings: '{"router":"none"}',
  }
  const host = withMac(2, '10.0.0.5', { facts })
  for (const [at, command] of [GENESIS, ...scope, asked, asked, asked, host].entries()) {
    const place = { revision: at + 1, timeMs: START_MS + at * 60_000, lastIds: episode.lastIds }
    if (!episode.take({ ...common, ...place, command }).ok) throw new Error(`${at} was refused`)
  }
  return episode
}

t.test('a backup with quiet renewals is sound, and restores', async t => {
  const episode = await served()
  t.teardown(() => episode.close())
  await t.resolves(checkEnd(episode, true))
})

const damages: Record<string, RegExp> = {
  "UPDATE networks SET dhcp = '{'": /DHCP scope that cannot be read/,
  "UPDATE networks SET dhcp = '{}'": /DHCP scope that cannot be read/,
  "UPDATE networks SET dhcp = json_set(dhcp, '$.leaseSeconds', 1)": /10.0.0.0\/24 has an invalid/,
  'DELETE FROM other_macs': /MAC 02:00:00:00:00:03 of allocation 3 is missing from the index/,
  'UPDATE other_macs SET network_id = 9': /allocation 3 is in the index, but not so in the rows/,
  'UPDATE claims SET mac = NULL WHERE id = 3': /3 has DHCP settings or further MACs that it cannot/,
  "UPDATE claims SET details = replace(details, 'none', 'x')": /3 has DHCP settings or further/,
  "UPDATE claims SET details = json_replace(details, '$[16]', '{')": /3 has .*(settings|details)/,
  "UPDATE claims SET details = json_replace(details, '$[17]', 'x')": /3 has .*(settings|details)/,
  'DELETE FROM ranges': /10.0.0.0\/24 serves range 1/,
  'UPDATE claims SET expires_ms = NULL': /2 is a DHCP lease, but lacks/,
  'UPDATE claims SET holders = NULL': /2 is a DHCP lease, but lacks/,
}
t.test('damage is found', async t => {
  const episode = await served()
  t.teardown(() => episode.close())
  const image = episode.finish()
  for (const [sql, finding] of Object.entries(damages)) {
    const path = join(temporaryDirectory(t), 'state.db')
    writeFileSync(path, image)
    const db = openDatabase(path, { mode: 'write', cacheBytes: 1 << 20 })
    db.exec(`PRAGMA journal_mode = DELETE; ${sql}`)
    t.match(checkDatabaseBytes(db.serialize()).join('\n'), finding, sql)
    db.close()
  }
})
