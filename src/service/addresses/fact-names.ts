// An address's single-line text fields: the name in history and in the APIs → the name in commands.
export const factNames = { device_type: 'deviceType', location: 'location' } as const
