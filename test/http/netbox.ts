// A server as NetBox's clients see it: every answer is held against the OpenAPI document that it gives them.
import type { Test } from 'tap'
import type { HttpOptions } from '../../src/http/index.js'
import { StoreGateway } from '../support/store-gateway.js'
import { Documented } from './documented.js'
import { Harness, type Reply } from './harness.js'
import { type Office, startOffice } from './office.js'

export class NetBox {
  constructor(
    readonly office: Office<StoreGateway>,
    readonly token: string,
  ) {}

  /** @param path behind `/api/` */
  ask(method: string, path: string, body?: unknown, headers = {}): Promise<Reply> {
    const authorization = `Token ${this.token}`
    return this.office.h.call(method, `/api/${path}`, body, { authorization, ...headers })
  }

  /** What the same user sees and does on the surface of our own. @param path behind `/api/v1/` */
  elsewhere(method: string, path: string, body?: unknown): Promise<Reply> {
    const authorization = `Bearer ${this.token}`
    return this.office.h.call(method, `/api/v1/${path}`, body, { authorization })
  }

  /** What is made. @throws Error when it is not */
  async create(path: string, body: object): Promise<Reply['json']> {
    const { status, json, text } = await this.ask('POST', path, body)
    if (status !== 201) throw new Error(`POST ${path}: ${status} ${text}`)
    return json
  }

  get url(): string {
    return this.office.h.url
  }
}

/** Over the real store, with a permanent token of a manager. */
export async function startNetBox(
  t: Test,
  options: Partial<HttpOptions> = {},
  role = 'manager',
): Promise<NetBox> {
  const gateway = await StoreGateway.open()
  t.teardown(() => gateway.store.close())
  const harness = new Harness(gateway)
  const office = await startOffice(t, { auth: 'required', ...options }, harness)
  const { token } = await office.permanentToken(await office.token(role))
  office.h.documented = await Documented.at(`${office.h.url}/api/schema/?format=json`)
  return new NetBox(office, token)
}
