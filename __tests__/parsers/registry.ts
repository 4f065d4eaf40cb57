import type { Parser } from './parser.js'
import { DIAGNOSIS } from './registry/diagnosis.js'
import { ETCD } from './registry/etcd.js'
import { FACTS_OF_HOSTS } from './registry/facts.js'
import { FILES } from './registry/files.js'
import { HOST } from './registry/host.js'
import { INPUTS } from './registry/inputs.js'
import { INVENTORY } from './registry/inventory.js'
import { PKI } from './registry/pki.js'
import { REPORT } from './registry/report.js'
import { SNAPSHOTS } from './registry/snapshots.js'
import { SSH } from './registry/ssh.js'
import { WHOLE_INPUTS } from './registry/whole-inputs.js'

/** The parsers of text that comes from users, hosts or etcd. Each is fuzzed, and tested for linear growth. */
export const PARSERS: readonly Parser[] = [
  ...ETCD,
  ...FILES,
  ...FACTS_OF_HOSTS,
  ...HOST,
  ...SNAPSHOTS,
  ...DIAGNOSIS,
  ...SSH,
  ...PKI,
  ...INPUTS,
  ...WHOLE_INPUTS,
  ...INVENTORY,
  ...REPORT,
]
