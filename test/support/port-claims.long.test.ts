// Tests that no two tests get the same port, although nothing listens on it yet.
import { execFileSync } from 'node:child_process'
import { claimPort } from './port-claims.js'
import { t } from './tap.js'

/** Above the ports that other tests take. */
const FIRST = 32_100
const COUNT = 100
const skip = process.platform !== 'linux' && 'not Linux'

/** Has another process ask twice for ten ports. */
function portsOfOtherProcess(): number[] {
  const script = `import { freePorts } from '${new URL('./processes.js', import.meta.url)}'
    console.log(JSON.stringify([...(await freePorts(10)), ...(await freePorts(10))]))`
  const env = { IPAM_TEST_PORTS: `${FIRST}-${FIRST + COUNT}` }
  const args = ['--input-type=module', '--eval', script]
  return JSON.parse(execFileSync(process.execPath, args, { env, encoding: 'utf8' }))
}

t.test('a claimed port is given to nobody else', { skip }, async t => {
  const claimed = Array.from({ length: COUNT / 2 }, (_, at) => FIRST + at)
  await Promise.all(claimed.map(claimPort))
  t.notOk(await claimPort(FIRST), 'not to this process')

  const given = portsOfOtherProcess()
  t.equal(new Set(given).size, 20)
  t.same(
    given.filter(port => claimed.includes(port)),
    [],
    'nor to another',
  )
  t.ok(await claimPort(given[0] as number), 'a claim ends with its process')
})
