// Every operation of every API description, asked by every kind of caller. What each should get follows from
// access-classes.ts alone.
import type { Test } from 'tap'
import type { OpenApiDocument } from '../../../src/http/operations/openapi.js'
import type { Level, Role } from '../../../src/ledger/index.js'
import { host } from '../../ledger/import-samples.js'
import { atFullDepth } from '../../support/depth.js'
import { applyRun } from '../../support/source-runs.js'
import { t } from '../../support/tap.js'
import type { AccessClass } from './access-class.js'
import { accessClasses } from './access-classes.js'
import { AccessWorld, type Case, type Side, UNKNOWN_ID } from './access-world.js'

type Caller = {
  readonly role: Role | null
  /** The requests are about the blue side. */
  readonly grant?: readonly [Side, Level]
  readonly narrowing?: readonly [Side, Level]
}
type Operation = { readonly method: string; readonly path: string; readonly example: unknown }
/** `past` is any answer from behind the door, for a request that is not meant to succeed. */
type Expected = 'ok' | 'past' | readonly number[]

const callers: { readonly [name: string]: Caller } = {
  nobody: { role: null },
  'a user': { role: 'user' },
  'a manager': { role: 'manager' },
  'an admin': { role: 'admin' },
  'a member without grants': { role: 'member' },
  'a member who may view': { role: 'member', grant: ['blue', 'view'] },
  'a member who may allocate': { role: 'member', grant: ['blue', 'allocate'] },
  'a member who may manage': { role: 'member', grant: ['blue', 'manage'] },
  'a member who manages elsewhere': { role: 'member', grant: ['red', 'manage'] },
  'a user who may manage': { role: 'user', grant: ['blue', 'manage'] },
  'a user who manages elsewhere': { role: 'user', grant: ['red', 'manage'] },
  "an admin's token narrowed to view": { role: 'admin', narrowing: ['blue', 'view'] },
  "an admin's token narrowed to manage": { role: 'admin', narrowing: ['blue', 'manage'] },
  "an admin's token narrowed to elsewhere": { role: 'admin', narrowing: ['red', 'manage'] },
}

/** One caller for each way of deciding: without credentials, by role, by grants and by a token's scopes. */
const callersInCi = [
  'nobody',
  'a user',
  'a member who manages elsewhere',
  "an admin's token narrowed to manage",
]

const roles = ['member', 'user', 'manager', 'admin']
const levels = ['view', 'allocate', 'manage']

function expectedOf(
  id: string,
  accessClass: AccessClass,
  { role, grant, narrowing }: Caller,
): Expected {
  if (accessClass.kind === 'open') return 'past'
  // NetBox answers so, and its operations are the ones named with underscores.
  if (role === null) return id.includes('_') ? [403] : [401]
  const allowed = accessClass.one === undefined ? 'past' : 'ok'
  const isConfined = role === 'member' || narrowing !== undefined
  const hasRole = (least: Role) => !isConfined && roles.indexOf(role) >= roles.indexOf(least)
  const [side, level] = narrowing ?? grant ?? []
  const hasLevel = (least: Level) => levels.indexOf(level ?? '') >= levels.indexOf(least)
  switch (accessClass.kind) {
    case 'list':
      return 'ok'
    case 'own':
      return accessClass.isChange && narrowing !== undefined ? [403, 404] : allowed
    case 'closed':
      if (hasRole(accessClass.role)) return allowed
      return isConfined && accessClass.one !== undefined ? [403, 404] : [403]
    case 'job':
      if (hasRole('manager')) return 'ok'
      if (hasLevel('manage') && side === 'blue') return 'ok'
      // What a job may do elsewhere is decided for each of its steps, and the two worlds compare that.
      if (hasLevel('manage')) return [200, 201, 202, 204, 403, 404, 409]
      if (accessClass.isChange || accessClass.one.request[0].includes('{')) return [403, 404]
      return isConfined ? [200, 403] : 'ok'
    case 'object':
    case 'place': {
      if (accessClass.makesKey && narrowing !== undefined) return [403]
      if (hasRole(accessClass.level === 'view' ? 'user' : 'manager')) return 'ok'
      if (side === 'blue' && hasLevel(accessClass.level)) return 'ok'
      if (side === 'blue' || !isConfined) return [403]
      // A place may be named by a field of the body, which NetBox answers with 400.
      if (accessClass.kind === 'place') return [400, 403, 404]
      return accessClass.level === 'view' || hasLevel(accessClass.level) ? [404] : [403, 404]
    }
  }
}

function fits(status: number, expected: Expected): boolean {
  if (expected === 'ok') return status < 300
  if (expected === 'past') return status !== 401 && status !== 403 && status !== 500
  return expected.includes(status)
}

async function operationsOf(world: AccessWorld): Promise<ReadonlyMap<string, Operation>> {
  const operations = new Map<string, Operation>()
  for (const url of ['/openapi.json', '/api/schema/']) {
    const { paths } = (await world.send(null, [`GET ${url}`])).json as OpenApiDocument
    for (const [path, methods] of Object.entries(paths))
      for (const [method, { operationId, requestBody }] of Object.entries(methods))
        operations.set(operationId, {
          method: method.toUpperCase(),
          path,
          example: requestBody && (requestBody.content['application/json']?.example ?? {}),
        })
  }
  return operations
}

/** A request about unknown ids. Its body is broken, so that it changes nothing but the caller's own account. */
function knockAt({ method, path, example }: Operation, { kind }: AccessClass): Case {
  const body = example === undefined || kind === 'own' ? example : '['
  return { request: [`${method} ${path.replaceAll(/\{\w+\}/g, UNKNOWN_ID)}`, body] }
}

async function tokenOf(world: AccessWorld, { role, narrowing }: Caller) {
  if (role === null) return null
  return narrowing === undefined ? world.office.token('anna') : world.narrowedToken(...narrowing)
}

let operations: ReadonlyMap<string, Operation> = new Map()

t.setTimeout(0)

t.test('every operation has a class, and every class an operation', async t => {
  operations = await operationsOf(await AccessWorld.open(t, []))
  const unclassed = [...operations.keys()].filter(id => !(id in accessClasses))
  t.same(unclassed, [], 'add these to access-classes.ts')
  const astray = Object.entries(accessClasses).filter(([id, accessClass]) => {
    const operation = operations.get(id)
    if (operation === undefined) return true
    const line = accessClass.kind === 'open' ? undefined : accessClass.one?.request[0]
    const pattern = `^${operation.method} ${operation.path.replaceAll(/\{\w+\}/g, '[^/]+')}(\\?|$)`
    return line !== undefined && !new RegExp(pattern).test(line)
  })
  t.same(
    astray.map(([id]) => id),
    [],
  )
  t.comment(`${operations.size} operations, ${Object.keys(callers).length} callers`)
})

/** It belongs to the caller's user if that user may import on the blue side, and otherwise to the admin. */
function addSource({ office }: AccessWorld, { role, grant }: Caller): void {
  const mayImport = role === 'manager' || grant?.join() === 'blue,manage'
  const userId = office.user(mayImport ? 'anna' : 'admin').id
  applyRun(office.harness.gateway, 'listing', [host('10.1.7.99')], { userId })
}

async function askEverything(t: Test, caller: Caller): Promise<void> {
  const world = await AccessWorld.open(t, ['blue', 'red'])
  const { role, grant } = caller
  if (role !== null) await world.office.addUser('anna', role)
  if (grant !== undefined) await world.grant('anna', ...grant)
  addSource(world, caller)
  let token = await tokenOf(world, caller)
  const wrong: string[] = []
  for (const [id, accessClass] of Object.entries(accessClasses)) {
    const operation = operations.get(id)
    if (operation === undefined) continue
    const one =
      (accessClass.kind === 'open' ? undefined : accessClass.one) ?? knockAt(operation, accessClass)
    // Some of these end the token.
    if (accessClass.kind === 'own') token = await tokenOf(world, caller)
    const { status, text } = await world.run(token, one)
    const expected = expectedOf(id, accessClass, caller)
    if (!fits(status, expected))
      wrong.push(`${id}: ${status}, not ${expected}: ${text.slice(0, 150)}`)
  }
  t.same(wrong, [])
}

for (const [name, caller] of Object.entries(callers)) {
  const parent = callersInCi.includes(name) ? t : atFullDepth(t)
  parent?.test(`${name} gets what the tables say`, t => askEverything(t, caller))
}
