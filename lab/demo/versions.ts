/** The demo's etcd releases. Debian packages both, so they are available even if GitHub is unreachable. */
export const OLD_VERSION = '3.5.16'
export const NEW_VERSION = '3.5.30'
