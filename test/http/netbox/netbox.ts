// Test harness for the NetBox-compatible API. Every response is validated against the OpenAPI document at /api/schema/.
import type { Test } from 'tap'
import type { HttpOptions } from '../../../src/http/index.js'
import { COMMAND_VERSION } from '../../../src/ledger/index.js'
import { StoreGateway } from '../../support/store-gateway.js'
import { OpenApiValidator } from '../contract/openapi-validator.js'
import { Harness, type Reply } from '../harness.js'
import { type OfficeHarness, startOffice } from '../subnet/office.js'

export class NetBoxHarness {
  constructor(
    readonly office: OfficeHarness,
    readonly token: string,
  ) {}

  /**
   * Sends a request to the NetBox API.
   * @param path relative to `/api/`
   */
  callNetBoxApi(method: string, path: string, body?: unknown, headers = {}): Promise<Reply> {
    const authorization = `Token ${this.token}`
    return this.office.harness.call(method, `/api/${path}`, body, { authorization, ...headers })
  }

  /**
   * Sends a request to the native API as the same user.
   * @param path relative to `/api/v1/`
   */
  callNativeApi(method: string, path: string, body?: unknown): Promise<Reply> {
    const authorization = `Bearer ${this.token}`
    return this.office.harness.call(method, `/api/v1/${path}`, body, { authorization })
  }

  /**
   * Creates an object and returns it.
   * @throws unless the response is 201
   */
  async create(path: string, body: object): Promise<Reply['json']> {
    const { status, json, text } = await this.callNetBoxApi('POST', path, body)
    if (status !== 201) throw new Error(`POST ${path}: ${status} ${text}`)
    return json
  }

  get url(): string {
    return this.office.harness.url
  }
}

/** Starts a server over the real store. Requests use a permanent token of the user named `role`. */
export async function startNetBox(
  t: Test,
  options: Partial<HttpOptions> = {},
  role = 'manager',
  version = COMMAND_VERSION,
): Promise<NetBoxHarness> {
  const gateway = await StoreGateway.open(':memory:', version)
  t.teardown(() => gateway.store.close())
  const harness = new Harness(gateway)
  const office = await startOffice(t, { auth: 'required', ...options }, harness)
  const { token } = await office.createPermanentToken(await office.token(role))
  office.harness.openApiValidator = await OpenApiValidator.at(
    `${office.harness.url}/api/schema/?format=json`,
  )
  return new NetBoxHarness(office, token)
}
