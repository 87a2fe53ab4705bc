// Schema 12: webhooks for any change.

export const webhooks0012 = ''
