// Commands and results that are declared by a schema (a "description") round-trip through the codec, with or without a
// signed-in caller, and always encode to the same bytes.
import * as fc from 'fast-check'
import {
  answers,
  COMMAND_VERSION,
  type Command,
  commandTable,
  commandVersionOf,
  type Outcome,
  type Principal,
  permissions,
  type RecordDescription,
  type Request,
} from '../../src/ledger/index.js'
import { decodeOutcome, encodeOutcome } from '../../src/store/codec/outcome-codec.js'
import { decodeRequest, encodeRequest } from '../../src/store/index.js'
import { runs } from '../support/depth.js'
import { arbitraryOf } from '../support/record-arbitrary.js'
import { t } from '../support/tap.js'

const principalFields = {
  userId: fc.maxSafeNat(),
  permission: fc.constantFrom(...permissions.names),
}
const recordOptions = { noNullPrototype: true }
const principal: fc.Arbitrary<Principal> = fc.oneof(
  fc.record(
    {
      ...principalFields,
      kind: fc.constant('access'),
      tokenId: fc.string(),
      // A per-user counter; raising it revokes the user's access tokens.
      epoch: fc.maxSafeNat(),
    },
    recordOptions,
  ),
  fc.record(
    { ...principalFields, kind: fc.constant('api'), apiTokenId: fc.maxSafeNat() },
    recordOptions,
  ),
)

/** `session`, `sequence` and `awaitedFrom` detect retries, and do not matter here. */
function requestOf(command: Command, principal: Principal | null): Request {
  return {
    version: COMMAND_VERSION,
    session: { nodeId: 1, start: 1 },
    sequence: 1,
    awaitedFrom: 0,
    origin: { actor: 'anna', clientAddress: null, userAgent: null },
    principal,
    idempotency: null,
    command,
  }
}

for (const [type, description] of Object.entries(commandTable)) {
  if (description.isPackedByHand) continue
  t.test(`${type} round-trips`, async t => {
    // The command version that introduced this command.
    const { since } = description
    const fields = arbitraryOf(description as unknown as RecordDescription<object>)
    await fc.assert(
      fc.property(fields, fc.option(principal), (fields, principal) => {
        const command = { type, ...fields } as Command
        const request = requestOf(command, principal)
        const bytes = encodeRequest(request)
        t.strictSame(decodeRequest(bytes), request)
        t.strictSame(encodeRequest(decodeRequest(bytes)), bytes)
        t.ok(commandVersionOf(command) >= since)
      }),
      runs(20),
    )
  })
}

// `answers` lists the results that consist of one entity, as [stored code, property name, description].
for (const [type, [, name, { fields }]] of Object.entries(answers)) {
  t.test(`a ${type} result round-trips, without its secrets`, async t => {
    const secrets = fields.filter(([, { isSecret }]) => isSecret).map(([name]) => name)
    await fc.assert(
      fc.property(arbitraryOf({ fields }), entity => {
        const outcome = (value: unknown) => {
          const result = { type, [name]: value }
          return { revision: 5, originalRevision: 5, ok: true, result } as unknown as Outcome
        }
        const publicEntries = Object.entries(entity as object).filter(
          ([name]) => !secrets.includes(name),
        )
        const bytes = encodeOutcome(outcome(entity))
        t.strictSame(decodeOutcome(bytes), outcome(Object.fromEntries(publicEntries)))
        t.strictSame(encodeOutcome(decodeOutcome(bytes)), bytes)
      }),
      runs(30),
    )
  })
}
