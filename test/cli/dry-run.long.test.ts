// Finds every command and route that has a dry run, and checks that none of their modes writes.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Command } from 'commander'
import { SHARED_GROUP } from '../../src/cli/context.js'
import { createProgram, type ProcessIo } from '../../src/cli/index.js'
import { localClusterCommands, localCommands } from '../../src/cli/local/index.js'
import { COMMAND_VERSION } from '../../src/ledger/index.js'
import { decodeJoinToken, type JoinToken, softwareVersion } from '../../src/lib/index.js'
import { host } from '../ledger/import-samples.js'
import { isDeep } from '../support/depth.js'
import { applyRun } from '../support/source-runs.js'
import { t } from '../support/tap.js'
import { COMMANDS, PLANNING_COMMANDS, ROUTES, SETUP, SHEET } from './dry-run-cases.js'
import { startWorld, type World } from './dry-run-world.js'

type Schema = { readonly $ref?: string; readonly properties?: object }
type Operation = {
  readonly parameters?: readonly { readonly name?: string; readonly $ref?: string }[]
  readonly requestBody?: { readonly content: Record<string, { readonly schema: Schema }> }
}

/** Maps each command that has --dry-run to its other options that need no value. */
async function findCommands(): Promise<Map<string, string[]>> {
  const io = { environment: {} } as ProcessIo
  const found = new Map<string, string[]>()
  const visit = (command: Command, path: string): void => {
    const flags = command.options
      .filter(option => !option.required && option.helpGroupHeading !== SHARED_GROUP)
      .map(option => `--${option.name()}`)
    const others = flags.filter(flag => flag !== '--dry-run')
    if (flags.includes('--dry-run')) found.set(path, others)
    for (const child of command.commands) visit(child, `${path} ${child.name()}`)
  }
  for (const entry of createProgram(io, localCommands, localClusterCommands).entries)
    visit(await entry.load(io), entry.name)
  return found
}

/** Maps each route that has dry_run to the places where it accepts it. */
async function findRoutes({ call }: World): Promise<Map<string, string[]>> {
  const document = (await call('GET', '/openapi.json')).json
  const resolve = <Part extends Schema>(part: Part): Part =>
    part.$ref
      ?.split('/')
      .slice(1)
      .reduce((parent, key) => parent[key], document) ?? part
  const found = new Map<string, string[]>()
  for (const [path, methods] of Object.entries<Record<string, Operation>>(document.paths))
    for (const [method, { parameters = [], requestBody }] of Object.entries(methods)) {
      const { properties = {} } = resolve<Schema>(
        requestBody?.content['application/json']?.schema ?? {},
      )
      const places = parameters.some(one => resolve(one).name === 'dry_run') ? ['query'] : []
      if ('dry_run' in properties) places.push('body')
      if (places.length > 0) found.set(`${method.toUpperCase()} ${path}`, places)
    }
  return found
}

async function joinRequest({ call, gateway }: World): Promise<object> {
  const { tokens } = (await call('POST', '/api/v1/cluster/invitations', {})).json
  return {
    secret: Buffer.from((decodeJoinToken(tokens[0]) as JoinToken).secret).toString('base64url'),
    nonce: '9f2c4e7a1b8d3f60',
    addr: '127.0.0.1:5004',
    api_addr: '127.0.0.1:8084',
    version: softwareVersion,
    command_version: COMMAND_VERSION,
    time_ms: gateway.timeMs,
  }
}

/** The states of the stopped nodes, which `downgrade` and `cluster recover` work on. */
function readStoppedStates({ directory }: World): Buffer[] {
  return readdirSync(directory, { recursive: true, encoding: 'utf8' })
    .filter(path => /^(held|restored).*state\.db$/.test(path))
    .map(path => readFileSync(join(directory, path)))
}

t.test('dry runs', async t => {
  const world = await startWorld(t)
  const { gateway, call } = world
  const revision = (): number => gateway.store.appliedIndex()
  const values = new Map<string, string>()
  const run = (line: string) =>
    world.run(
      line
        .trim()
        .split(' ')
        .map(word => values.get(word) ?? word),
    )
  const succeed = async (line: string): Promise<string> => {
    const { code, out, err } = await run(line)
    if (code !== 0) throw new Error(`${line}: ${err}`)
    return out
  }
  for (const line of SETUP) await succeed(line)
  await world.happen('the restored node gets a second voter')
  await world.happen('a node is stopped during a held upgrade')
  writeFileSync(join(world.directory, 'hosts.csv'), SHEET)
  values.set('IMPORT', /--undo (\w+)/.exec(await succeed('import DIR/hosts.csv --yes'))?.[1] ?? '')
  applyRun(gateway, 'listing', [host('10.1.0.6')])
  await succeed('cluster add 2 127.0.0.1:5002 --no-wait')
  await succeed('allocate --ip 10.1.0.5')
  values.set('REVISION', String(revision()))

  await t.test('no command writes', async t => {
    const found = await findCommands()
    const covered = Object.keys({ ...COMMANDS, ...PLANNING_COMMANDS })
    t.same([...found.keys()].sort(), covered.sort(), 'each command has a case')
    const states = readStoppedStates(world)
    t.equal(states.length, 2)
    for (const [name, modes] of Object.entries(COMMANDS))
      for (const mode of modes) {
        // Every mode and every option runs at any depth, but not every combination of them.
        const flags = isDeep || mode === modes[0] ? (found.get(name) ?? []) : []
        for (const flag of ['', ...flags]) {
          const line = `${name} ${mode} --dry-run ${flag}`
          const before = revision()
          const { code, err } = await run(line)
          t.equal(revision(), before, line)
          // A refused command would prove nothing. A scan succeeds only where fping is installed.
          if (flag === '' && name !== 'scan') t.equal(code, 0, `${line} succeeds`, { err })
        }
      }
    t.ok(Buffer.concat(readStoppedStates(world)).equals(Buffer.concat(states)), 'stopped nodes')
    t.match(await run('import --apply IMPORT --dry-run'), { code: 2 })
  })

  await t.test('a dry run has the result or the refusal of the real command', async t => {
    for (const [line, code, text] of [
      ['allocate -n net-3 -k 2', 0, 'This would allocate 10.2.0.1-10.2.0.2.\nNothing was changed.'],
      ['allocate -n net-3 -n 2001:db8::/64', 0, /allocate 10.2.0.1\.\n.*allocate 2001:db8::1\./],
      ['allocate --ip 10.1.0.5', 1, '(409)'],
      ['edit db-1 -H db-2', 0, /change 10.7.1.1 to:\n +hostname: db-2\n/],
      ['edit db-1 --mac none', 1, 'mac_address'],
      ['move db-1 -n net-3', 0, 'move db-1 from 10.7.1.1 to 10.2.0.1.'],
      ['move db-1 10.1.0.5', 1, '(409)'],
      ['vrf edit lab --target-from targets', 0, /import_targets: +65000:1000/],
      ['vrf edit lab --name default', 1, '(409)'],
      ['cluster remove 9 --force', 1, '(404)'],
    ] as const) {
      const ended = await run(`${line} --dry-run`)
      t.match({ code: ended.code, text: ended.out + ended.err }, { code, text }, line)
    }
  })

  await t.test('the preview of a file or a copy stores only its plan', async t => {
    for (const [name, modes] of Object.entries(PLANNING_COMMANDS))
      for (const mode of modes) {
        const before = revision()
        await succeed(`${name} ${mode} --dry-run`)
        const plan = gateway.store.reads.imports.newest().find(one => one.revision > before)
        t.same([plan?.state, plan?.partCount], ['planned', revision() - before], mode)
        t.match(await run(`import --undo ${plan?.uid} --dry-run`), { code: 1, err: 'is planned' })
      }
  })

  await t.test('no route writes', async t => {
    const found = await findRoutes(world)
    const cases: typeof ROUTES = {
      ...ROUTES,
      'POST /api/v1/cluster/join': [{ body: await joinRequest(world) }],
    }
    t.same([...found.keys()].sort(), Object.keys(cases).sort(), 'each route has a case')
    for (const [route, places] of found)
      for (const { query = '', body } of cases[route] ?? [])
        for (const place of places) {
          const [method = '', path] = route
            .replace('{id}', 'net-3')
            .replace('{name}', 'jena')
            .split(' ')
          const before = revision()
          const { status, json } =
            place === 'query'
              ? await call(method, `${path}?dry_run=true&${query}`, body)
              : await call(method, `${path}?${query}`, { ...body, dry_run: true })
          t.same([status, revision()], [200, before], `${route}, in the ${place}`, { json })
        }
  })

  await t.test('an ignored option causes a warning, and the command still succeeds', async t => {
    for (const [line, warning] of Object.entries({
      'import --undo IMPORT --dry-run --vrf lab': '--vrf is ignored with --undo',
      'import --apply IMPORT --column a=none': '--column is ignored with --apply',
      'import x.csv --free IMPORT --dry-run': 'the file is ignored with --undo, --apply and --free',
      'vrf delete lab --dry-run --yes': '--yes is ignored with --dry-run',
      'network show net-1 --vrf lab': '--vrf is ignored with an id',
      'range list -n net-1 --vrf lab': "--vrf is ignored with a network's id",
      'export --force': '--force is ignored with standard output',
      'import --undo IMPORT --dry-run --json': '',
      'network show 10.1.0.0/24 --vrf default': '',
    })) {
      const { code, err } = await run(line)
      t.same([code, err], [0, warning && `warning: ${warning}\n`], line)
    }
  })

  await t.test('the previews of --free and --undo list what is left to do', async t => {
    for (const [flag, before, after] of [
      ['--free', /reservation-\d+ +10\.7\.1\.2/, 'has no import reservations'],
      ['--undo', /remove .* 10\.7\.1\.1\b/, 'no rows left to undo'],
    ] as const) {
      t.match(await run(`import ${flag} 000000000000 --dry-run`), { code: 1 })
      t.match(await succeed(`import ${flag} IMPORT --dry-run`), before)
      t.match(await succeed(`import ${flag} IMPORT --dry-run --json`), /"dry_run": ?true/)
      await succeed(`import ${flag} IMPORT`)
      t.match(await succeed(`import ${flag} IMPORT --dry-run`), after)
    }
  })
})
