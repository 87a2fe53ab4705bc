// A test ledger with two members, mia (id 5) and max (6), besides the users of `worldOfUsers`.
import type {
  Command,
  Grant,
  IdempotencyKey,
  Level,
  Narrowing,
  Outcome,
  Principal,
  Scope,
} from '../../src/ledger/index.js'
import { worldOfUsers } from './users.js'
import type { World } from './world.js'

export const [ROOT, JOE, MIA, MAX] = [1, 4, 5, 6]

export function worldOfMembers(empty?: World): World {
  const world = worldOfUsers(empty)
  for (const username of ['mia', 'max'])
    world.result({ type: 'service-account.create', username, role: 'member' })
  return world
}

export function cidrScope(cidr: string, id = 1): Scope {
  return { kind: 'cidr', id, cidr }
}

export function grant(
  userId: number,
  level: Level,
  scope: Scope | string,
  limits: Partial<Grant> = {},
): Command {
  const none = { teamId: null, ownOnly: false, addressesMax: null, prefixLengthMin: null }
  const where = typeof scope === 'string' ? cidrScope(scope) : scope
  return { type: 'grant.create', userId, level, scope: where, ...none, ...limits }
}

export class Caller {
  readonly #principal: Principal

  /** @param narrowing makes a token, and calls with that */
  constructor(
    private readonly world: World,
    userId: number,
    narrowing?: Narrowing,
  ) {
    const who = { userId, permission: 'read' } as const
    this.#principal = {
      ...who,
      kind: 'access',
      tokenId: 't',
      epoch: world.ledger.identities().user(userId)?.epoch ?? 0,
    }
    if (narrowing === undefined) return
    const facts = {
      description: null,
      hash: `h${world.revision}`,
      hint: 'ipam_1',
      addresses: [],
      ttlMs: null,
    }
    const made = world.result({ type: 'api-token.create', userId, ...facts, narrowing })
    this.#principal = {
      ...who,
      kind: 'api',
      apiTokenId: made.type === 'api-token' ? made.token.id : 0,
    }
  }

  run(command: Command, idempotency: IdempotencyKey | null = null): Outcome {
    return this.world.apply(
      this.world.request(command, { principal: this.#principal, idempotency }),
    )
  }

  /** `ok`, or the refusal's values. */
  tries(command: Command, idempotency: IdempotencyKey | null = null): string {
    const outcome = this.run(command, idempotency)
    return outcome.ok ? 'ok' : wordsOf(outcome.refusal)
  }
}

function wordsOf(value: unknown): string {
  return typeof value === 'object'
    ? Object.values(value ?? {})
        .map(wordsOf)
        .join(' ')
    : String(value)
}
