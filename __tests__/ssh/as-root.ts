import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

/** Makes a test login appear to be root, as on real hosts. For other users, a stub `id` reports UID 0. */
const asRoot = (): string => {
  if (process.getuid?.() === 0) return ''
  const dir = mkdtempSync('/tmp/etcd-deploy-id-')
  process.once('exit', () => rmSync(dir, { recursive: true, force: true }))
  const real = 'for id in /usr/bin/id /bin/id; do [ ! -x "$id" ] || exec "$id" "$@"; done'
  writeFileSync(join(dir, 'id'), `#!/bin/sh\n[ "$*" = -u ] && echo 0 && exit\n${real}\n`, { mode: 0o755 })
  return `${dir}:`
}
/** A prefix for PATH. It is empty if the tests run as root. */
export const ROOT_PATH = asRoot()
