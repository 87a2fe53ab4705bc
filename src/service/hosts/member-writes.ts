// Refuses the writes by which a member could steer Ansible: a custom field that is an Ansible setting, and a rename that
// takes over another team's host. The checks run before a command is proposed, so they need no command version and
// also apply under an upgrade hold.
import {
  type Allocation,
  type Command,
  type CustomFieldChanges,
  type CustomFields,
  type ImportCommand,
  invalid,
  isImportedLease,
  keysOf,
  parseAddress,
  parseSteps,
  type Refusal,
  rolePermissions,
  type TransactionStep,
} from '../../ledger/index.js'
import type { Reads } from '../../store/index.js'
import type { Access } from '../access.js'
import { visitInSlices } from '../time-slicer.js'
import { asNamesake, fullNameOf, HostNameRule, isLease, type Namesake } from './host-names.js'

const SETTING_PREFIX = 'ansible_'
/** How many addresses are read to check one rename. */
const RENAME_ROWS_MAX = 500

type Step = Command | TransactionStep | ImportCommand

export class MemberWrites {
  /** The host names that earlier steps of the command have set, by allocation id. */
  readonly #newNames = new Map<number, string | null>()
  #hasMoved = false

  private constructor(
    private readonly access: Access,
    private readonly userId: number,
  ) {}

  /** null for admins and managers, even with a narrowed token, and where anonymous callers may write. */
  static of(access: Access): MemberWrites | null {
    const { caller, isOpen, service } = access
    if (caller === null || isOpen) return null
    const { id, role } = service.identities.user(caller.user.id) ?? caller.user
    return rolePermissions[role].has('update') ? null : new MemberWrites(access, id)
  }

  /** A stored import runs with the rights of the user who uploaded it, even if an admin applies it. */
  static ofCommand(access: Access, command: Command): MemberWrites | null {
    const own = MemberWrites.of(access)
    if (own !== null || command.type !== 'import.apply' || access.isOpen) return own
    const { internal, identities } = access.service
    const authorId = internal.store.reads.imports.import(command.uid)?.userId ?? null
    const author = authorId === null ? null : identities.user(authorId)
    if (!author || rolePermissions[author.role].has('update')) return null
    return new MemberWrites(access, author.id)
  }

  /** False for most commands, which can then be proposed without a read. */
  needsCheck(command: Step): boolean {
    if (command.type === 'bulk' || command.type === 'transaction')
      return command.steps.some(step => this.needsCheck(step))
    if (command.type === 'import.apply' || command.type === 'allocation.move') return true
    return settingsIn(command).length > 0 || this.#namingBy(command) !== null
  }

  /** Call `access.read` first. */
  async checkCommand(command: Command): Promise<Refusal | null> {
    const isBatch = command.type === 'bulk' || command.type === 'transaction'
    let first: Refusal | null = null
    let step = 0
    await visitInSlices(this.access, this.#stepsOf(command), each => {
      const refusal = first === null ? this.checkStep(each) : null
      if (refusal !== null) first = isBatch ? { code: 'step-refused', step, refusal } : refusal
      step += 1
    })
    return first
  }

  checkStep(step: Step): Refusal | null {
    return this.#checkSettings(step) ?? this.#checkName(step)
  }

  /** Unscoped, because the host that needs protection is usually hidden from the member. */
  get #reads(): Reads {
    return this.access.service.internal.store.reads
  }

  *#stepsOf(command: Command): Generator<Step> {
    if (command.type === 'bulk' || command.type === 'transaction') yield* command.steps
    else if (command.type === 'import.apply') yield* this.#stepsOfImport(command.uid)
    else yield command
  }

  /** The preview has checked them too, but it may be outdated or come from an earlier release. */
  *#stepsOfImport(uid: string): Generator<Step> {
    const stored = this.#reads.imports.import(uid)
    if (stored?.userId !== this.userId || !['planned', 'stopped'].includes(stored.state)) return
    const version = this.#reads.cluster()?.commandVersion ?? 1
    for (let part = 0; part < stored.partCount; part++) {
      const steps = this.#reads.imports.part(uid, part)?.steps ?? '[]'
      for (const { command } of parseSteps(steps, version)) yield command
    }
  }

  #checkSettings(step: Step): Refusal | null {
    for (const [name, value] of settingsIn(step)) {
      if (this.#reads.catalogue().customFieldNamed('ip', name) !== null) continue
      // Forms and Terraform send unchanged values back.
      if (this.#storedFieldsOf(step)?.[name] === value) continue
      const reason =
        'is an Ansible setting, which you can set only after an admin has defined this custom field for addresses'
      return invalid(`custom_fields.${name}`, value, reason).refusal
    }
    return null
  }

  #storedFieldsOf(step: Step): CustomFields | undefined {
    const { reads } = this.access.view
    if (step.type === 'allocation.update' || step.type === 'host.update')
      return reads.allocation(step.id)?.details?.customFields
    if (step.type === 'reservation.update' || step.type === 'reservation.convert')
      return reads.reservation(step.id)?.details?.customFields
    return undefined
  }

  /** The existing address that may get a new full name: by a rename, by a move, or as a lease that becomes static. */
  #namingBy(step: Step): { readonly id: number; readonly hostname?: string | null } | null {
    if (step.type === 'allocation.move') return { id: step.id }
    const isEdit = step.type === 'allocation.update' || step.type === 'host.update'
    if (!isEdit && step.type !== 'allocation.renew') return null
    if (isEdit && step.set.hostname !== undefined)
      return { id: step.id, hostname: step.set.hostname }
    const stored = this.#reads.allocation(step.id)
    const mayBecomeStatic = stored !== null && (isEdit ? isImportedLease(stored) : isLease(stored))
    return mayBecomeStatic ? { id: step.id } : null
  }

  /** `HostNameRule` goes by an address's age and creator, which these steps keep. New addresses need no check. */
  #checkName(step: Step): Refusal | null {
    const naming = this.#namingBy(step)
    if (naming === null) return null
    const { id } = naming
    const before = this.access.view.reads.allocation(id)
    // A step could guess the id that an earlier move will assign, and so escape this check.
    if (before === null) return this.#hasMoved ? { code: 'allocation-not-found', id } : null
    if (naming.hostname !== undefined) this.#newNames.set(id, naming.hostname)
    const newName = this.#newNames.get(id)
    const named = { ...before, hostname: newName === undefined ? before.hostname : newName }
    if (step.type !== 'allocation.move')
      return this.#checkTakeover(before, { ...named, details: null })
    this.#hasMoved = true
    const destination = destinationOf(step, before, this.access.view.reads)
    return this.#checkTakeover(before, { ...named, ...destination, details: null })
  }

  #checkTakeover(before: Allocation, after: Allocation): Refusal | null {
    const reads = this.#reads
    const name = fullNameOf(after, reads)
    const renamed = asNamesake(after, reads)
    const wasHostHere = !isLease(before) && before.vrfId === after.vrfId
    const hadName = wasHostHere && fullNameOf(before, reads) === name
    if (name === null || hadName || renamed.isPublished) return null

    const rule = new HostNameRule(this.access)
    const { others, isComplete } = readNamesakes(name, after, reads)
    if (!rule.representatives(name, [renamed, ...others]).includes(renamed)) return null
    if (others.length > 0 && !rule.mayEdit(this.userId, rule.ownerAmong(others)))
      return invalid('hostname', name, 'is the name of a host that you may not edit').refusal
    const reason = `is used by more than ${RENAME_ROWS_MAX} addresses, so only an admin or manager can set it`
    return isComplete ? null : invalid('hostname', name, reason).refusal
  }
}

/** Where a move puts the address, as far as that decides its zone and VRF. It also becomes the newest address. */
function destinationOf(
  { ip, vrf, networkId, rangeId }: Command<'allocation.move'>,
  before: Allocation,
  reads: Reads,
): Pick<Allocation, 'id' | 'vrfId' | 'first'> {
  const range = rangeId === null ? null : reads.plan.range(rangeId)
  const place = range ?? (networkId === null ? null : reads.network(networkId))
  const address = ip === null || range !== null ? null : parseAddress(ip)
  const namedVrf = vrf === null ? null : reads.vrfNamed(vrf)
  return {
    id: Number.MAX_SAFE_INTEGER,
    vrfId: place?.vrfId ?? namedVrf?.id ?? before.vrfId,
    first: address?.value ?? place?.first ?? before.first,
  }
}

function readNamesakes(
  name: string,
  { id, vrfId }: Allocation,
  reads: Reads,
): { readonly others: readonly Namesake[]; readonly isComplete: boolean } {
  const others: Namesake[] = []
  let readCount = 0
  for (const key of keysOf(name))
    for (const other of reads.names.claimsNamed(key)) {
      if (++readCount > RENAME_ROWS_MAX) return { others, isComplete: false }
      const isOtherHost = other.id !== id && other.vrfId === vrfId && !isLease(other)
      if (isOtherHost && fullNameOf(other, reads) === name) others.push(asNamesake(other, reads))
    }
  return { others, isComplete: true }
}

/** Removing a setting is always allowed. */
function settingsIn(step: Step): [name: string, value: unknown][] {
  return Object.entries(addressFieldsIn(step) ?? {}).filter(
    ([name, value]) => name.startsWith(SETTING_PREFIX) && value !== null,
  )
}

/** A reservation's fields count too, because the address that is allocated from it inherits them. */
function addressFieldsIn(step: Step): CustomFieldChanges | undefined {
  switch (step.type) {
    case 'allocation.update':
    case 'host.update':
    case 'reservation.update':
      return step.set.customFields
    case 'reservation.create':
    case 'reservation.add':
    case 'reservation.place':
      return step.details?.customFields
    case 'reservation.convert':
      return 'host' in step.to ? step.to.host.facts.customFields : undefined
    case 'allocation.create':
    case 'block.place':
    case 'hosts.create':
      return step.facts?.customFields
    default:
      return undefined
  }
}
