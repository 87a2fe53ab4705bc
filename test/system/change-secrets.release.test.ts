// Changes the secret and the CA of a serving cluster by the manual's lines, with steps that come too early.
import { spawnSync } from 'node:child_process'
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { hasHaproxy } from '../support/haproxy.js'
import { t } from '../support/tap.js'
import {
  ALL_WORKS,
  caSteps,
  makeNewFiles,
  runStep,
  secretSteps,
  storeSealedValues,
} from './change-secrets-steps.js'
import { logOf } from './cluster-of-three.js'
import { type Member, ServedCluster, shell } from './served-cluster.js'
import { until } from './until.js'

const hasPrograms = hasHaproxy() && spawnSync('dig', ['-v']).status === 0
const skip = hasPrograms ? false : 'HAProxy or dig is not installed'

function fileOf({ directory }: Member, name: string): string {
  return readFileSync(join(directory, name), 'utf8')
}

/** Does something, and waits for the node to log this because of it. */
async function logged(member: Member, line: RegExp, action: () => unknown): Promise<void> {
  const start = logOf(member.daemon).length
  await action()
  await until(`node ${member.id} logs ${line}`, () => line.test(logOf(member.daemon).slice(start)))
}

t.test('the secret and the CA change, and no request fails', { skip }, async t => {
  const cluster = await ServedCluster.start(t)
  const { members } = cluster
  const [first, second, third] = members as [Member, Member, Member]
  const whatWorks = await storeSealedValues(t, cluster)
  const oldSecret = fileOf(first, 'cluster.secret')
  const oldCa = { 'ca.pem': fileOf(first, 'ca.pem'), 'ca.key': fileOf(first, 'ca.key') }
  const oldLogin = await cluster.signIn(first)
  await makeNewFiles(cluster)

  /** Waits until every node says so. */
  const statusSays = async (next: string | null, nodeIds: number[] = []): Promise<void> => {
    for (const member of members)
      await until(`node ${member.id} says ${next} on ${nodeIds}`, async () => {
        const { secret_change: change } = await cluster.status(member)
        const isSaid = change === null ? next === null : change?.next === next
        if (isSaid && `${change?.node_ids ?? ''}` === `${nodeIds}`) return true
        throw new Error(JSON.stringify(change))
      })
    await cluster.moreWrites()
  }
  const troubles = async (): Promise<string> => {
    const { attention } = await cluster.status(second)
    return attention.flatMap(({ code, message }) => (code === 'secret' ? message : [])).join('\n')
  }
  const statusesWith = (token: string): Promise<number[]> =>
    Promise.all(
      members.map(async at => (await cluster.ask('/api/v1/networks', { token, at })).status),
    )
  const tooEarly = async (step: string, reason: RegExp): Promise<void> => {
    await logged(first, reason, () => runStep(step, first))
    await until(`the status says ${reason}`, async () => reason.test(await troubles()))
    await cluster.moreWrites()
  }
  const reloadFirst = async (): Promise<void> => {
    first.daemon.signal('SIGHUP')
    await until('the refusal is gone', async () => (await troubles()) === '')
  }

  await t.test('a step 2 without step 1 changes no file', async t => {
    await t.rejects(runStep(secretSteps[1], first))
    await t.rejects(runStep(caSteps[1], first))
    t.equal(fileOf(first, 'cluster.secret'), oldSecret)
    t.equal(fileOf(first, 'ca.pem'), oldCa['ca.pem'])
  })

  await t.test('the secret', async t => {
    const [accept, use, drop] = secretSteps
    await statusSays(null)
    await runStep(accept, first)
    await statusSays('add', [2, 3])
    await tooEarly(use, /not accepted yet by nodes 2, 3/)
    await runStep(accept, second)
    await statusSays('add', [3])
    await runStep(accept, third)
    await statusSays('swap', [1, 2, 3])
    await reloadFirst()
    await statusSays('swap', [2, 3])
    await tooEarly(drop, /still the main one of nodes 2, 3/)
    await runStep(use, second)
    await statusSays('swap', [3])
    t.match(
      await cluster.ipam(second, 'cluster', 'status').catch(String),
      /Next, step 2: on node 3, .* sealed with the old secret: 5\./,
    )
    t.strictSame(await whatWorks(second), ALL_WORKS, 'in the middle of step 2')
    await runStep(use, third)
    await statusSays('delete', [1, 2, 3])
    t.strictSame(await statusesWith(oldLogin), [200, 200, 200], 'a login from before')
    const newLogin = await cluster.signIn(third)
    await reloadFirst()
    await statusSays('delete', [2, 3])
    for (const member of [second, third]) await runStep(drop, member)
    await statusSays(null)
    t.strictSame(await statusesWith(oldLogin), [401, 401, 401], 'step 3 ends it')
    t.strictSame(await statusesWith(newLogin), [200, 200, 200], 'a login from after step 2')
  })

  await t.test('the CA', async t => {
    const [trust, use, drop] = caSteps
    const renewed = /this node has made a new certificate/
    const step = (line: string, member: Member) =>
      logged(member, renewed, () => runStep(line, member))
    const refusal = /no link to nodes 2, 3.*new certificate cannot be used/
    await step(trust, first)
    await cluster.renewBalancer(first)
    await logged(first, refusal, () => runStep(use, first))
    await logged(first, renewed, async () => {
      for (const member of [second, third]) await step(trust, member)
      first.daemon.signal('SIGHUP')
    })
    await cluster.moreWrites()
    await logged(first, refusal, () => runStep(drop, first))
    await logged(first, renewed, async () => {
      for (const member of [second, third]) await step(use, member)
      first.daemon.signal('SIGHUP')
    })
    await cluster.moreWrites()
    for (const member of [second, third]) await step(drop, member)
    await cluster.renewBalancer(second)
    t.equal(cluster.ca, readFileSync(join(cluster.home, 'new-ca.pem'), 'utf8'))
    for (const member of members) t.strictSame(await whatWorks(member), ALL_WORKS)
  })

  await t.test('the old secret and the old CA are refused', async t => {
    const copyFromFirst = (names: string) =>
      shell(`cp ${names} ${third.directory}`, first.directory)
    writeFileSync(join(third.directory, 'cluster.secret'), oldSecret)
    await logged(third, /copy secret_file from a member/, () => cluster.restart(third))
    t.match(await cluster.ask('/readyz', { at: third }), {
      status: 503,
      text: /copy secret_file from a member/,
    })
    await copyFromFirst('cluster.secret')
    for (const [name, content] of Object.entries(oldCa))
      writeFileSync(join(third.directory, name), content)
    await third.daemon.end('SIGTERM')
    await logged(first, /"reason":"[^"]*certificate[^"]*".*peer unreachable/, () =>
      third.daemon.start(),
    )
    await third.daemon.end('SIGTERM')
    await copyFromFirst('ca.pem ca.key')
    third.daemon.start()
    await cluster.ready(third)
    t.strictSame(await whatWorks(third), ALL_WORKS, 'with the new ones it serves again')
  })

  await cluster.stopWriters()
  t.strictSame(cluster.failures, [], 'no request failed')
  t.equal(new Set(cluster.allocated).size, cluster.allocated.length, 'no address twice')
  const secrets = [oldSecret, fileOf(first, 'cluster.secret')].map(secret => secret.trim())
  await Promise.all(members.map(({ daemon }) => daemon.end('SIGTERM')))
  for (const { directory, daemon } of members) {
    const files = readdirSync(join(directory, 'data'), { recursive: true, withFileTypes: true })
      .filter(entry => entry.isFile())
      .map(entry => join(entry.parentPath, entry.name))
    const holding = (text: string): string[] =>
      [...files, daemon.options.logFile].filter(file => readFileSync(file).includes(text))
    t.not(holding('noc@example.com').length, 0, 'what is no secret is found')
    t.strictSame(secrets.flatMap(holding), [], 'no data file and no log has a secret')
  }
})
