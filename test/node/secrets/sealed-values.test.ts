// Two modules list the encrypted values by hand. A field that one of them lacks would become unreadable after a
// rotation of the secret, or after a restore under another secret.
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { Settings } from '../../../src/ledger/core/catalogue/entities.js'
import { type Command, kinds, type RecordDescription } from '../../../src/ledger/index.js'
import { neededValues } from '../../../src/node/secrets/sealed-values.js'
import { currentDatabasePath } from '../../../src/store/directory-layout.js'
import { readSealedValues } from '../../../src/store/index.js'
import { temporaryDirectory } from '../../store/support.js'
import { projectRoot } from '../../support/processes.js'
import { StoreGateway } from '../../support/store-gateway.js'
import { t } from '../../support/tap.js'

/** A share's token is kept out of history and results, but it is not encrypted. */
const NOT_ENCRYPTED = ['shares.token']
/** A restore drops the signing keys, so that the old cluster's tokens are refused. */
const NOT_RESTORED = ['signingKeys.secret']

/** The paths of the fields that are declared with `secret(…)`, including those of nested records. */
function secretFields(path: string, { fields }: RecordDescription<unknown, unknown>): string[] {
  return fields.flatMap(([name, { isSecret, of }]) => {
    if (isSecret) return [`${path}.${name}`]
    return of === null ? [] : secretFields(`${path}.${name}`, of)
  })
}

const declared = Object.entries({ ...kinds, settings: Settings }).flatMap(([kind, description]) =>
  secretFields(kind, description),
)

/** A value that looks encrypted, and that tells in which field it was stored. */
function sealed(field: string): string {
  return `sealed.1.${field}`
}

/** These commands store a value in every encrypted field. Add each new field here, and to both modules. */
const commands: readonly Command[] = [
  {
    type: 'signing-key.rotate',
    id: 'k',
    secret: sealed('signingKeys.secret'),
    keepMs: 1,
    onlyFirst: true,
  },
  {
    type: 'settings.update',
    ifRevision: null,
    set: { smtpPassword: sealed('settings.smtpPassword') },
  },
  {
    type: 'webhook.create',
    url: 'https://hooks.example.com',
    events: [],
    filter: { actions: [], vrfId: null, cidr: null },
    description: null,
    format: 'slack',
    secret: sealed('webhooks.secret'),
    secretUrl: sealed('webhooks.secretUrl'),
    authorization: sealed('webhooks.authorization'),
  },
  {
    type: 'zone.create',
    name: 'corp.example',
    set: { tsigKey: 'transfer', tsigSecret: sealed('zones.tsig') },
  },
  {
    type: 'zone-key.create',
    zone: 'corp.example',
    name: 'updates',
    names: ['*'],
    types: ['A'],
    mayTransfer: false,
    secret: sealed('zoneKeys.secret'),
  },
]

t.test('no secret field is declared in a record that this file overlooks', async t => {
  const folder = join(projectRoot(), 'src', 'ledger')
  const declarations = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter(name => name.endsWith('.ts'))
    .flatMap(name => readFileSync(join(folder, name), 'utf8').match(/\bsecret\(/g) ?? [])
  t.equal(declared.length, declarations.length)
})

t.test('a rotation and a restore both find every encrypted field', async t => {
  const directory = temporaryDirectory(t)
  const gateway = await StoreGateway.open(directory)
  gateway.apply({
    type: 'user.bootstrap',
    username: 'root',
    passwordHash: 'hash',
    email: 'root@example.com',
  })
  const context = {
    origin: { actor: 'root', clientAddress: null, userAgent: null },
    principal: { kind: 'access', userId: 1, permission: 'admin', tokenId: 'j', epoch: 1 },
    idempotency: null,
    timeoutMs: 0,
  } as const
  for (const command of commands) {
    // Only a node may rotate the signing key, and a webhook needs an owner.
    const outcome = gateway.apply(command, command.type === 'webhook.create' ? context : undefined)
    t.ok(outcome.ok, command.type, { outcome })
  }
  const rotated = neededValues(gateway.store.reads).map(({ text }) => text)
  await gateway.store.close()
  const restored = readSealedValues(currentDatabasePath(directory) as string).map(
    ({ text }) => text,
  )

  const encrypted = declared.filter(field => !NOT_ENCRYPTED.includes(field)).sort()
  t.same(rotated.sort(), encrypted.map(sealed), 'src/node/secrets/sealed-values.ts')
  t.same(
    restored.sort(),
    encrypted.filter(field => !NOT_RESTORED.includes(field)).map(sealed),
    'src/store/restore/sealed-values.ts',
  )
})
