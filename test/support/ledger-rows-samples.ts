// Types and sample rows shared by the LedgerRows contract tests.
import type { Test } from 'tap'
import type {
  Allocation,
  AllocationDetails,
  Change,
  LedgerImage,
  LedgerRows,
  Network,
  NumberClaim,
  NumberPool,
  Outcome,
  PoolFacet,
  SubnetFacet,
} from '../../src/ledger/index.js'

export type RowsUnderTest = {
  readonly rows: LedgerRows
  /** What a ledger that opens now would load, read from the rows afresh. */
  image(): LedgerImage
  /** The retained history, oldest first, as the ledger wrote it (without the store's hash chain). */
  changes(): readonly Change[]
  close(): void | Promise<void>
}

/** Makes empty rows. */
export type RowsFactory = () => RowsUnderTest | Promise<RowsUnderTest>

/** Runs a named test on fresh rows. */
export type WithRows = (name: string, body: (t: Test, fixture: RowsUnderTest) => void) => unknown

export const IPV6_LAST = (1n << 128n) - 1n
/** A limit higher than any test's row count. */
export const HIGH_LIMIT = 1000

export function allocationRow(
  overrides: Partial<Allocation> & { id: number; first: bigint },
): Allocation {
  return {
    networkId: 1,
    vrfId: 1,
    family: 4,
    last: overrides.first,
    kind: 'address',
    prefixLength: null,
    blockId: null,
    hostname: null,
    description: null,
    owner: null,
    tags: [],
    details: null,
    status: 'allocated',
    allocatedMs: 1_700_000_000_000,
    expiresMs: null,
    releasedMs: null,
    heldUntilMs: null,
    revision: 7,
    ...overrides,
  }
}

/** The fields of a released allocation. `heldUntilMs` is null if it is not on hold. */
export const releasedFields = (heldUntilMs: number | null) =>
  ({ status: 'released', releasedMs: 1_700_000_000_500, heldUntilMs }) as const

export function networkRow(overrides: Partial<Network> & { id: number }): Network {
  return {
    vrfId: 1,
    family: 4,
    first: 0x0a000000n,
    prefixLength: 8,
    description: null,
    tags: [],
    holdHours: 0,
    pool: null,
    subnet: null,
    region: null,
    allUsable: false,
    creatorId: null,
    createdMs: 1_700_000_000_000,
    updatedMs: 1_700_000_000_001,
    revision: 3,
    ...overrides,
  }
}

export function poolFacet(overrides: Partial<PoolFacet> & { id: number }): PoolFacet {
  return {
    name: `pool ${overrides.id}`,
    description: null,
    strategy: 'first',
    strategyRevision: 3,
    createdMs: 1_700_000_000_002,
    ...overrides,
  }
}

export function subnetFacet(overrides: Partial<SubnetFacet> = {}): SubnetFacet {
  return {
    gateway: null,
    vlanId: null,
    location: null,
    customFields: {},
    createdBy: null,
    vlanClaimId: null,
    ...overrides,
  }
}

export function detailsOf(overrides: Partial<AllocationDetails> = {}): AllocationDetails {
  return {
    mac: null,
    formerMacs: [],
    deviceType: null,
    location: null,
    customFields: {},
    allocatedBy: null,
    releaseReason: null,
    host: null,
    ...overrides,
  }
}

export function numberPoolRow(overrides: Partial<NumberPool> & { id: number }): NumberPool {
  return {
    name: `numbers ${overrides.id}`,
    description: null,
    kind: 'rt',
    format: 0,
    administrator: '65000',
    rangeStart: 0,
    rangeEnd: 0xffffffff,
    createdMs: 1_700_000_000_000,
    updatedMs: 1_700_000_000_001,
    revision: 4,
    details: null,
    ...overrides,
  }
}

export function numberRow(
  overrides: Partial<NumberClaim> & { id: number; value: number },
): NumberClaim {
  return {
    poolId: 1,
    description: null,
    owner: null,
    name: null,
    status: 'allocated',
    allocatedMs: 1_700_000_000_000,
    releasedMs: null,
    revision: 5,
    details: null,
    creatorId: null,
    ...overrides,
  }
}

/** The outcome of a successful allocation command. */
export function allocatedOutcome(revision: number, allocation: Allocation): Outcome {
  return {
    revision,
    originalRevision: revision,
    ok: true,
    result: { type: 'allocation', allocation },
  }
}

/** `n` is the change's position within its log entry. */
export function changeRow(overrides: { revision: number; n: number; timeMs: number }): Change {
  return {
    origin: { actor: 'alice', clientAddress: '192.0.2.1', userAgent: null },
    action: 'allocation.updated',
    entity: 'allocation',
    entityId: 5,
    before: { id: 5, hostname: null, tags: [], shared: true },
    after: { id: 5, hostname: 'web “1” \u{1f310}', tags: ['a', 'b=c'], shared: false },
    ...overrides,
  }
}

export const ids = (rows: readonly { id: number }[]) => rows.map(row => row.id)
/** The first address of each claim that a ledger would load. */
export const claimFirsts = (image: LedgerImage) =>
  [...image.claims()].flatMap(({ first, count }) =>
    Array.from({ length: count }, (_, at) => first + BigInt(at)),
  )
