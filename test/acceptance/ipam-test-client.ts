// Creates test data through the /ipam endpoints (regions, hosts, notification rules), and waits for notifications and
// webhook deliveries.
import { until } from '../system/until.js'
import { sendRequest } from './signed-in-cluster.js'

/**
 * Environment that makes the leader evaluate alerts and notifications every second, so that tests need not wait long.
 */
export const FAST_ALERTS_ENVIRONMENT = {
  IPAM_ALERTS_REVIEW_EVERY: '1s',
  IPAM_NOTIFICATIONS_REVIEW_EVERY: '1s',
}

export class IpamTestClient {
  constructor(
    readonly url: string,
    readonly token: string,
  ) {}

  /** @throws unless the request succeeds */
  async post(path: string, body: unknown): Promise<unknown> {
    const answer = await sendRequest(this.url, this.token, 'POST', path, body)
    if (answer.status >= 300)
      throw new Error(`POST ${path}: ${answer.status} ${JSON.stringify(answer.body)}`)
    return answer.body
  }

  /** Creates the region 10.x.y.0/24. @returns its id */
  async createRegion(x: number, y: number, name: string): Promise<string> {
    const body = { x_octet: x, y_octet: y, region_name: name }
    return stringField(await this.post('/ipam/regions', body), 'region_id')
  }

  /** Creates `count` hosts in a region, in batches of 100. */
  async createHosts(regionId: string, count: number, hostnamePrefix: string): Promise<void> {
    for (let left = count; left > 0; left -= 100) {
      const body = {
        region_id: regionId,
        count: Math.min(left, 100),
        hostname_prefix: `${hostnamePrefix}-${left}`,
      }
      await this.post('/ipam/hosts/batch', body)
    }
  }

  /** Waits for an unread notification. @returns its id */
  async waitForNotification(): Promise<string> {
    return until('a notification arrives', async () => {
      const { body } = await sendRequest(this.url, this.token, 'GET', '/ipam/notifications/unread')
      const [first] = Reflect.get(body as object, 'recent') as object[]
      return first === undefined ? null : stringField(first, 'notification_id')
    })
  }

  /** Waits until the webhook has a delivery attempt, successful or not. */
  async waitForDelivery(webhookId: string): Promise<void> {
    await until('a delivery is attempted', async () => {
      const path = `/ipam/webhooks/${webhookId}/deliveries`
      const { body } = await sendRequest(this.url, this.token, 'GET', path)
      return (Reflect.get(body as object, 'deliveries') as object[]).length > 0
    })
  }

  /** Creates a rule that notifies when a region's utilization reaches `threshold` percent. @returns its id */
  async createRule(name: string, threshold: number): Promise<string> {
    const body = {
      rule_name: name,
      conditions: { utilization_threshold: threshold, resource_type: 'region' },
      notification_channels: ['in_app'],
      severity: 'warning',
    }
    return stringField(await this.post('/ipam/notifications/rules', body), 'rule_id')
  }
}

/** A string field of a response body. @throws if it is missing */
export function stringField(body: unknown, field: string): string {
  const value: unknown = Reflect.get(body as object, field)
  if (typeof value !== 'string') throw new Error(`no ${field} in ${JSON.stringify(body)}`)
  return value
}
