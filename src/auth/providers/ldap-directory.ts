// An LDAP directory: a search finds the user, and a bind as that user checks the password (RFC 4513). Always over TLS.
import { connect, isIP, type Socket } from 'node:net'
import { connect as connectTls } from 'node:tls'
import type * as Ldap from 'ldapts'
import { type Failure, orAborted } from '../../lib/index.js'
import { messagesOf, type Person, ProviderError, type Secret } from './person.js'

export type LdapOptions = {
  readonly url: string
  /** PEM; null = the CAs that Node trusts. */
  readonly ca: string | null
  /** The account that searches; null = anonymous. */
  readonly searcher: { readonly dn: string; readonly password: Secret } | null
  readonly userBase: string
  readonly userFilter: string
  /** The names that people may add to theirs, as in `CORP\anna` and `anna@corp.example`. */
  readonly domains: readonly string[]
  readonly usernameAttribute: string
  /** null = no groups are read. */
  readonly groupBase: string | null
  readonly groupFilter: string
  /** For all that is done on one connection. */
  readonly timeoutMs: number
}

export type DirectoryEntry = Omit<Person, 'groups'> & { readonly dn: string }

/** The password is right or was not checked, but the state of the account forbids a sign-in. */
export type AccountRefusal = Failure & { readonly dn: string; readonly detail: string }

/** Not the URL, since an entry keeps its id when the directory gets another address. */
const LDAP_ISSUER = 'ldap'
const CONNECTIONS_MAX = 64
/** How many groups' parents one search asks for. */
const DNS_PER_SEARCH = 50
/** Active Directory refuses every bind with the same result, and adds one of these Windows error codes to its message. */
const ACCOUNT_STATES: { readonly [code: string]: string } = {
  '530': 'the account may not sign in at this time',
  '531': 'the account may not sign in from this computer',
  '532': 'the password has expired',
  '533': 'the account is disabled',
  '701': 'the account has expired',
  '773': 'the password must be changed',
  '775': 'the account is locked',
}

export class LdapDirectory {
  readonly #options: LdapOptions
  readonly #library: typeof Ldap
  #connectionCount = 0

  /** Loads the library, but does not contact the directory: a node must start without it. */
  static async open(options: LdapOptions): Promise<LdapDirectory> {
    return new LdapDirectory(options, await import('ldapts'))
  }

  private constructor(options: LdapOptions, library: typeof Ldap) {
    this.#options = options
    this.#library = library
  }

  /** @returns null if nobody has that name @throws ProviderError, also if several have it */
  find(username: string): Promise<DirectoryEntry | null> {
    const { userBase, userFilter, usernameAttribute, domains } = this.#options
    return this.#connected(async client => {
      await this.#bindSearcher(client)
      const search = async (name: string): Promise<Ldap.Entry[]> => {
        const { searchEntries } = await client.search(userBase, {
          filter: this.#filled(userFilter, '{username}', name),
          attributes: [usernameAttribute, 'mail', 'entryUUID', 'objectGUID'],
          explicitBufferAttributes: ['objectGUID'],
          sizeLimit: 2,
        })
        return searchEntries
      }
      // As in Windows, a user principal name wins over another person's account name in that domain.
      const asTyped = await search(username)
      const accountName = withoutDomain(username, domains)
      const isSettled = asTyped.length > 0 || accountName === username
      const [entry, other] = isSettled ? asTyped : await search(accountName)
      if (entry === undefined) return null
      if (other !== undefined)
        throw new ProviderError('provider-refused', `both ${entry.dn} and ${other.dn} match`)
      return {
        dn: entry.dn,
        identity: { issuer: LDAP_ISSUER, subject: subjectOf(entry) },
        username: valuesOf(entry, usernameAttribute)[0]?.toString() ?? accountName,
        email: valuesOf(entry, 'mail')[0]?.toString() ?? null,
      }
    })
  }

  /** @returns null if the password is wrong @throws ProviderError */
  async verify(
    { dn, ...person }: DirectoryEntry,
    password: string,
  ): Promise<Person | AccountRefusal | null> {
    // A server takes an empty password for an anonymous bind, and reports success (RFC 4513, 5.1.2).
    // Some read it only up to a zero byte.
    if (password === '' || password.includes('\0')) return null
    return this.#connected(async client => {
      try {
        await client.bind(dn, password)
      } catch (error) {
        if (!(error instanceof this.#library.InvalidCredentialsError)) throw error
        const detail = accountStateOf(error)
        return detail === null ? null : { ok: false, dn, detail }
      }
      await this.#bindSearcher(client)
      return { ...person, groups: await this.#groupsOf(client, dn) }
    })
  }

  /** Level by level. A group that was seen is not followed again, so circles end. */
  async #groupsOf(client: Ldap.Client, userDn: string): Promise<string[]> {
    const { groupBase, groupFilter } = this.#options
    if (groupBase === null) return []
    const namesByDn = new Map<string, string>()
    const pending = [userDn]
    while (pending.length > 0) {
      const filters = pending
        .splice(0, DNS_PER_SEARCH)
        .map(dn => this.#filled(groupFilter, '{dn}', dn))
      const query = { filter: `(|${filters.join('')})`, attributes: ['cn'], paged: true }
      for (const group of (await client.search(groupBase, query)).searchEntries) {
        if (!namesByDn.has(group.dn)) pending.push(group.dn)
        namesByDn.set(group.dn, valuesOf(group, 'cn')[0]?.toString() ?? group.dn)
      }
    }
    return [...namesByDn.values()]
  }

  /** Escapes the value as RFC 4515 says. */
  #filled(filter: string, placeholder: string, value: string): string {
    return filter.split(placeholder).join(this.#library.Filter.escape(value))
  }

  async #bindSearcher(client: Ldap.Client): Promise<void> {
    const { searcher } = this.#options
    if (searcher === null) return
    await client.bind(searcher.dn, searcher.password.value).catch(error => {
      if (!(error instanceof this.#library.InvalidCredentialsError)) throw error
      const state = accountStateOf(error)
      const message = `the password of ${searcher.dn} is not accepted`
      throw new ProviderError('provider-refused', state === null ? message : `${message}: ${state}`)
    })
  }

  /** Does the work on a connection of its own, which is gone afterwards. @throws ProviderError */
  async #connected<Result>(work: (client: Ldap.Client) => Promise<Result>): Promise<Result> {
    const { url, ca, timeoutMs } = this.#options
    if (this.#connectionCount >= CONNECTIONS_MAX)
      throw new ProviderError('provider-unreachable', `${CONNECTIONS_MAX} sign-ins are waiting`)
    const { protocol, hostname } = new URL(url)
    const host = hostname.replace(/^\[|\]$/g, '')
    const tls = { host, ...(isIP(host) === 0 && { servername: host }), ...(ca !== null && { ca }) }
    let socket = null as Socket | null
    // The library would replace a lost connection by itself, with a socket that this method would not close.
    const once = (open: (port: number) => Socket) => (port: number) => {
      if (socket !== null) throw new Error('the connection was lost')
      socket = open(port)
      return socket
    }
    const client = new this.#library.Client(
      protocol === 'ldaps:'
        ? {
            url,
            createSecureConnection: once(port => connectTls({ ...tls, port })) as typeof connectTls,
          }
        : { url, createConnection: once(port => connect(port, host)) as typeof connect },
    )
    const run = async () => {
      if (protocol === 'ldap:') await client.startTLS(tls)
      return work(client)
    }
    this.#connectionCount++
    try {
      return await orAborted(run(), AbortSignal.timeout(timeoutMs))
    } catch (error) {
      if (error instanceof ProviderError) throw error
      const hasAnswered = error instanceof this.#library.ResultCodeError
      const message = hasAnswered ? `${error.name}: ${error.message}` : messagesOf(error)
      throw new ProviderError(hasAnswered ? 'provider-refused' : 'provider-unreachable', message)
    } finally {
      this.#connectionCount--
      socket?.destroy()
    }
  }
}

/** Another domain stays in the name, because its `anna` is somebody else. */
function withoutDomain(username: string, domains: readonly string[]): string {
  const parts =
    /^(?<domain>[^\\]+)\\(?<name>.+)$/.exec(username) ??
    /^(?<name>.+)@(?<domain>[^@]+)$/.exec(username)
  const { name = username, domain } = parts?.groups ?? {}
  return domains.some(each => each.toLowerCase() === domain?.toLowerCase()) ? name : username
}

function accountStateOf({ message }: Error): string | null {
  const [, code = ''] = /\bdata ([0-9a-f]+),/.exec(message) ?? []
  return ACCOUNT_STATES[code] ?? null
}

/** `entryUUID` (RFC 4530), or Active Directory's `objectGUID` as its own tools write it. */
export function subjectOf(entry: Ldap.Entry): string {
  const [uuid] = valuesOf(entry, 'entryUUID')
  if (uuid !== undefined) return uuid.toString().toLowerCase()
  const [guid] = valuesOf(entry, 'objectGUID')
  if (!Buffer.isBuffer(guid) || guid.length !== 16)
    throw new ProviderError('provider-refused', `${entry.dn} shows no entryUUID or objectGUID`)
  const bytes = Buffer.from(guid)
  // The first three groups are little-endian.
  bytes.subarray(0, 4).swap32()
  bytes.subarray(4, 8).swap16()
  return bytes.toString('hex').replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-')
}

/** The server may spell an attribute's name in another case. */
function valuesOf(entry: Ldap.Entry, attribute: string): (string | Buffer)[] {
  return Object.entries(entry).flatMap<string | Buffer>(([name, values]) =>
    name.toLowerCase() === attribute.toLowerCase() ? values : [],
  )
}
