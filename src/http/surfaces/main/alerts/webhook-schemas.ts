// Requests and answers of /api/v1/webhooks. They share most fields with those of /ipam.
import { Type } from '@sinclair/typebox'
import {
  actionKindOf,
  type ChangeAction,
  type DeliveryAttempt,
  FILTER_ACTIONS_MAX,
  type WebhookWithoutSecret,
  webhookFormats,
} from '../../../../ledger/index.js'
import { enumSchemaOf, noExtraFields, stringOrNull } from '../../../answer/schema-parts.js'
import { view } from '../../../answer/view.js'
import type { Call } from '../../../call.js'
import { actionNames } from '../../../history/actions.js'
import { alertEventNames } from '../../../history/alert-events.js'
import { formatId } from '../../../request/ids.js'
import * as shared from '../../../resources/webhooks.js'
import { vrfName } from '../schemas.js'

/** The actions that /watch shows, by their names there, those of alerts, and their kinds; each with its name in the ledger. */
export const ledgerActions: ReadonlyMap<string, string> = new Map(
  (Object.keys(actionNames) as ChangeAction[]).flatMap((action): [string, string][] => {
    const event = actionNames[action].event ?? alertEventNames.get(action)
    const kind = actionKindOf(action)
    return event === undefined
      ? []
      : [
          [kind, kind],
          [event, action],
        ]
  }),
)
const shownActions = new Map([...ledgerActions].map(([shown, action]) => [action, shown]))

const actions = Type.Array(Type.String({ enum: [...ledgerActions.keys()] }), {
  maxItems: FILTER_ACTIONS_MAX,
  uniqueItems: true,
  description:
    'Actions as /api/v1/watch names them, or kinds of them. Empty: all. Alerts are sent only if they are named, and only if an admin owns the webhook.',
})

const format = enumSchemaOf(webhookFormats)

const settings = {
  actions: Type.Optional(actions),
  vrf: Type.Optional(
    Type.Unsafe<string | null>({
      ...vrfName,
      nullable: true,
      description: 'Only changes in this VRF. null: no matter.',
    }),
  ),
  cidr: Type.Optional(
    Type.Unsafe<string | null>(
      Type.String({
        maxLength: 64,
        nullable: true,
        description: 'Only changes of what overlaps this CIDR. null: no matter.',
      }),
    ),
  ),
  description: Type.Optional(shared.webhookDescription),
  format: Type.Optional({
    ...format,
    description:
      '`json` sends a WatchEvent. `slack` sends one line of text, and makes the URL a secret; it is the default for the URL of an incoming webhook of Slack. A change needs the URL again.',
  }),
  authorization: Type.Optional(shared.authorization),
}

export const NewWebhook = Type.Object(
  { url: shared.url, ...settings },
  { title: 'NewChangeWebhook', ...noExtraFields },
)

export const WebhookPatch = Type.Object(
  {
    url: Type.Optional(shared.url),
    ...settings,
    is_active: Type.Optional(Type.Boolean()),
    resend_missed: Type.Optional(shared.resendMissed),
  },
  { title: 'ChangeWebhookPatch', minProperties: 1, ...noExtraFields },
)

export const Webhook = view<WebhookWithoutSecret, Call>('ChangeWebhook', {
  id: [Type.String({ examples: ['webhook-1'] }), ({ id }) => formatId.other('webhook', id)],
  url: [
    Type.String({ description: 'With the format `slack`, the path is shown as `/***`.' }),
    ({ url }) => url,
  ],
  actions: [
    Type.Array(Type.String()),
    ({ filter }) => (filter?.actions ?? []).map(action => shownActions.get(action) ?? action),
  ],
  vrf: [Type.String({ nullable: true, description: 'Its id, if the VRF was deleted.' }), vrfOf],
  cidr: [stringOrNull, ({ filter }) => filter?.cidr ?? null],
  ...shared.stateFields,
  format: [format, webhook => webhook.format],
})

export const CreatedWebhook = Type.Object(
  { ...Webhook.schema.properties, secret_key: shared.secretKey },
  { title: 'MadeChangeWebhook', ...noExtraFields },
)

export const Delivery = view<DeliveryAttempt, Call>('ChangeDelivery', {
  delivery_id: shared.deliveryIdField,
  revision: [Type.Integer({ description: 'Of the change.' }), ({ position }) => position.revision],
  n: [Type.Integer(), ({ position }) => position.n],
  ...shared.attemptFields,
  action: [
    Type.String({
      nullable: true,
      description:
        'Of the change. null if it is no longer in the history, or you may not read all of that.',
    }),
    actionOf,
  ],
})

function actionOf({ position }: DeliveryAttempt, { access, view }: Call): string | null {
  const change = access.visibility === null ? view.reads.webhooks.changeAt(position) : null
  return change && (shownActions.get(change.action) ?? null)
}

function vrfOf({ filter }: WebhookWithoutSecret, { view }: Call): string | null {
  const id = filter?.vrfId ?? null
  return id === null ? null : (view.reads.vrf(id)?.name ?? formatId.vrf(id))
}
