/** The current time for certificate tests, rounded down because certificates use whole seconds. */
export const now = new Date(Math.floor(Date.now() / 1000) * 1000)
