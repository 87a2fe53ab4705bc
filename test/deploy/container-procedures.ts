// Takes a cluster through the code blocks of compose.md or kubernetes.md, and checks each result.
import { spawnSync } from 'node:child_process'
import type { Test } from 'tap'
import { PREVIOUS_RELEASE } from '../../src/lib/index.js'
import { HAS_UNRELEASED_VERSION } from '../support/releases.js'
import { bashBlocks } from '../system/doc-code-blocks.js'
import { until } from '../system/until.js'
import { cannotRunContainers } from './container.js'
import { type ContainerLab, OLDER_PROGRAM, PASSWORD } from './container-lab.js'

export type Platform = {
  readonly page: string
  /** The directory in `deploy` in which the commands run. */
  readonly directory: string
  /** Text by which to find the blocks that differ between the pages. */
  readonly blocks: { readonly [step in 'finalise' | 'rollBack' | 'stop']: string }
  /** The command, from the page's text, that selects the old image for a restore. */
  readonly selectOldImage: string
  /** A command that prints the first node's secret. */
  readonly printSecret: string
}

const SLOTS = [0, 1, 2]

/** A reason to skip the test, or false. */
export function cannotRunProcedures(program: string): string | false {
  if (OLDER_PROGRAM === '') return 'IPAM_OLDER_PROGRAM is not set'
  if (spawnSync('sh', ['-c', `command -v ${program}`]).status !== 0)
    return `${program} is not installed`
  if (spawnSync('unshare', ['--net', 'true']).status !== 0) return 'network namespaces need root'
  return cannotRunContainers()
}

/** An administrator who follows one page in one shell. */
export class Operator {
  readonly platform: Platform
  readonly lab: ContainerLab
  #token = ''

  constructor(lab: ContainerLab, platform: Platform) {
    this.lab = lab
    this.platform = platform
  }

  async signIn(): Promise<void> {
    for (const slot of SLOTS) await this.lab.waitUntilReady(slot)
    const credentials = { username: 'admin', password: PASSWORD }
    const login = await until('admin exists', () => this.request(0, '/api/auth/login', credentials))
    this.#token = JSON.parse(login).access_token
    this.#token = JSON.parse(await this.request(0, '/api/v1/tokens', {})).token
    await this.lab.shell(`echo OLD=${PREVIOUS_RELEASE.version} NEW=new IMAGE=ipam > variables`)
  }

  request(slot: number, path: string, body?: object): Promise<string> {
    const header = this.#token === '' ? [] : ['-H', `Authorization: Bearer ${this.#token}`]
    const data = body === undefined ? [] : ['--json', JSON.stringify(body)]
    return this.lab.curl(slot, path, ...header, ...data)
  }

  /** Runs the page's first block that contains this text. */
  follow(text: string): Promise<string> {
    return this.run(this.#blockWith(text))
  }

  /** Runs commands with the page's functions, and with the variables that earlier blocks have set. */
  run(commands: string): Promise<string> {
    return this.lab.shell(`cd ${this.platform.directory}; . ../variables
      trap 'echo "BACKUP=$BACKUP RETIRED=$RETIRED NEXT=$NEXT" >> ../variables' EXIT
      TOKEN=${this.#token} SAFE=${this.lab.directory('safe')}
      ${this.#blockWith('admin()')}
      ${commands}`)
  }

  /** The address that a new allocation gets shows how many earlier ones the cluster has. */
  async allocate(): Promise<string> {
    return JSON.parse(await this.request(2, '/api/v1/allocations', { network_id: 'net-1' })).ip
  }

  waitForStatus(isExpected: (status: string) => boolean): Promise<boolean> {
    return until('the status is as expected', async () => {
      const status = await this.run('admin cluster status')
      if (!isExpected(status)) throw new Error(status)
      return true
    })
  }

  #blockWith(text: string): string {
    const block = bashBlocks(this.platform.page).find(each => each.includes(text))
    if (block === undefined) throw new Error(`${this.platform.page} has no block with ${text}`)
    return block
  }
}

/** The cluster starts with the old release. */
export async function upgradeAndReturn(t: Test, operator: Operator): Promise<void> {
  const { lab } = operator
  const { blocks, selectOldImage } = operator.platform
  const assertImage = (image: string) => t.same(lab.nodeImages, [image, image, image], image)
  const oldImage = `ipam:${PREVIOUS_RELEASE.version}`
  await addData(t, operator)

  await upgrade(operator)
  assertImage('ipam:new')
  t.equal(await operator.allocate(), '10.0.0.2', 'the upgrade keeps the data')
  await operator.follow('admin backup')
  t.match(await operator.run('admin cluster status'), /Last backup: .* UTC, checked/)

  await operator.follow(blocks.rollBack)
  assertImage(oldImage)
  t.equal(await operator.allocate(), '10.0.0.3', 'the rollback keeps the data')

  await upgrade(operator)
  await operator.follow(blocks.finalise)
  await operator.waitForStatus(status => !status.includes('upgrade is held'))

  await operator.follow(blocks.stop)
  await operator.run(selectOldImage)
  await operator.follow('restore /dev/stdin')
  await startRestoredCluster(operator)
  await operator.run('admin cluster confirm-data')
  assertImage(oldImage)
  t.equal(await operator.allocate(), '10.0.0.3', 'the old release restores a backup from the hold')
}

export async function rotateAndRestore(t: Test, operator: Operator): Promise<void> {
  const { lab } = operator
  const { blocks } = operator.platform
  await addData(t, operator)
  await operator.follow('admin backup')
  await rotateSecret(t, operator)
  t.equal(await operator.allocate(), '10.0.0.2', 'the rotation keeps the data')

  await operator.follow(blocks.stop)
  t.match(await operator.follow('--old-secret-file'), /sealed: +anew .*1 webhook secret/)
  await startRestoredCluster(operator)
  await operator.run('admin cluster confirm-data')
  t.equal(await operator.allocate(), '10.0.0.2', 'the new release restores with a retired secret')
  const identities = await lab.shell('find ../volumes -name identity.json | wc -l')
  t.equal(Number(identities), 2 * SLOTS.length, 'the restore has kept the old data')
}

async function addData(t: Test, operator: Operator): Promise<void> {
  await operator.request(0, '/api/v1/networks', { cidr: '10.0.0.0/24' })
  // Its secret is stored encrypted. The address is that of a node in the test's own network.
  await operator.request(0, '/api/v1/webhooks', { url: 'http://192.0.2.1:8080/hook' })
  t.equal(await operator.allocate(), '10.0.0.1')
}

async function upgrade(operator: Operator): Promise<void> {
  await operator.follow('true && ')
  if (!HAS_UNRELEASED_VERSION) return
  await operator.waitForStatus(status => status.includes('held by nodes 1, 2, 3'))
}

async function startRestoredCluster(operator: Operator): Promise<void> {
  await operator.follow('cluster add 2')
  await operator.run('admin effects on')
  await operator.waitForStatus(status => status.includes('3 of 3 voters answer'))
}

async function rotateSecret(t: Test, operator: Operator): Promise<void> {
  await operator.follow('RETIRED=$SAFE')
  await t.rejects(operator.follow('# 2.'), /ended with 1: $/, 'step 2 needs step 1')
  await operator.follow('# 1.')
  await t.rejects(operator.follow('# 3.'), /ended with 1: $/, 'step 3 needs step 2')
  for (const step of [2, 3]) {
    await operator.waitForStatus(status => status.includes(`Next, step ${step}`))
    await operator.follow(`# ${step}.`)
  }
  await operator.waitForStatus(status => !status.includes('secret'))
  const inUse = await operator.run(operator.platform.printSecret)
  t.equal(inUse.trim(), (await operator.run('cat "$NEXT"')).trim(), 'the new secret is in use')
}
