/*
 * Our drop-in repeats the other tool's ExecStart=, or points to a copy of its config file, and so hides later
 * edits of either. If a user made such an edit to fix a refusal, the plan explains why it had no effect.
 */
import { shell } from '../../advised-command.js'
import type { Observed } from '../../cluster/observed.js'
import { parentOf, overridePaths } from '../../cluster/paths.js'
import { planDropIn } from '../../etcd/drop-in/drop-in.js'
import { aboutMembers, type Finding, type Plan } from '../plan.js'
import { type AdoptedMember, isAdopted, startConfigOf } from '../state/adopted.js'
import { currentVersionOf } from '../state/versions.js'

export const hiddenEditAdvice = ({ adopted }: AdoptedMember): string => {
  const { dropIn, config } = overridePaths(adopted.layout)
  const where = adopted.override.config
    ? `${config} too`
    : `${dropIn} too, run ${shell`systemctl daemon-reload`} there`
  return `make them in ${where}, and run the restart operation`
}

const hiddenEditFindings = (host: AdoptedMember, { cluster }: Observed): readonly Finding[] => {
  const version = currentVersionOf(host, cluster)
  if (host.adopted.override.unitText === undefined || host.unconfirmed || version === '') return []
  const { dropIn } = overridePaths(host.adopted.layout)
  const { changes, findings, unappliedInputs } = planDropIn(startConfigOf(host), {
    dropInDir: parentOf(dropIn),
    runningVersion: version,
    version,
  })
  // With findings, the edits must not be applied. Unapplied inputs mean that our own files were edited.
  if (changes.length === 0 || findings.length + unappliedInputs.length > 0) return []
  return [
    {
      kind: 'edit-hidden',
      about: aboutMembers(host.member),
      problem: `${dropIn} hides later edits of its settings (${changes.join(', ')}), so they have no effect`,
      next: `if they are meant to solve another of these problems, ${hiddenEditAdvice(host)}`,
    },
  ]
}

export const withHiddenEditFindings = (plan: Plan, observed: Observed): Plan => {
  if (plan.kind !== 'blocked') return plan
  const named = plan.findings.flatMap(({ about }) => (about.kind === 'members' ? about.names : []))
  const hosts = observed.hosts.filter(isAdopted).filter(({ member }) => named.includes(member))
  return {
    ...plan,
    findings: [...plan.findings, ...hosts.flatMap((host) => hiddenEditFindings(host, observed))],
  }
}
