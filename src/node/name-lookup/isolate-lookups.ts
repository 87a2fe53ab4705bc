// Replaces `dns.lookup` for the whole process. Every socket calls that function unless it is given another, and this
// is the only way to reach the connections of `fetch` and nodemailer.
import dns, { type LookupOptions } from 'node:dns'
import { isIP, type LookupFunction } from 'node:net'
import { systemClock } from '../../raft/index.js'
import { LookupProcess } from './lookup-process.js'
import { LookupScheduler } from './lookup-scheduler.js'
import { askSystem, type LookupAnswer } from './system-lookup.js'

type LookupCallback = Parameters<LookupFunction>[2]

/** Afterwards, a name that does not resolve delays only its own connections. Call it once, before the node opens. */
export function isolateLookups(): void {
  const builtIn = dns.lookup
  const child = new LookupProcess()
  const scheduler = new LookupScheduler(
    { inThisProcess: askSystem, inChildProcess: question => child.ask(question) },
    systemClock,
  )
  const lookup = (hostname: string, ...rest: unknown[]): void => {
    const callback = rest.at(-1)
    const isName = typeof hostname === 'string' && hostname !== '' && isIP(hostname) === 0
    // Node answers an address without the resolver, and reports invalid arguments.
    if (!isName || typeof callback !== 'function') {
      Reflect.apply(builtIn, dns, [hostname, ...rest])
      return
    }
    const { all = false, ...options } = optionsOf(rest[0])
    void scheduler
      .lookUp({ hostname, options })
      .then(answer => process.nextTick(deliver, answer, all, callback))
  }
  // `util.promisify` reads a hidden property of the original function.
  dns.lookup = Object.setPrototypeOf(lookup, builtIn)
}

/** The second argument of `dns.lookup` is an object, an address family, or already the callback. */
function optionsOf(argument: unknown): LookupOptions {
  if (typeof argument === 'number') return { family: argument }
  return typeof argument === 'object' && argument !== null ? argument : {}
}

/** Each caller gets its own copy of a shared answer, because some callers change it. */
function deliver(answer: LookupAnswer, wantsAll: boolean, callback: LookupCallback): void {
  if ('failure' in answer) {
    callback(Object.assign(new Error(answer.failure.message), answer.failure), [])
    return
  }
  const addresses = answer.addresses.map(address => ({ ...address }))
  const [first] = addresses
  if (wantsAll || first === undefined) callback(null, addresses)
  else callback(null, first.address, first.family)
}
