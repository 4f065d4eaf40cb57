/*
 * Our drop-in repeats the other tool's ExecStart=, or points to a copy of its config file, and so hides later
 * edits of either. If a user made such an edit to fix a refusal, the plan explains why it had no effect.
 */
import { shell } from '../../advised-command.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import { overridePaths } from '../../cluster/paths.js'
import { type DropInPlan, planDropIn } from '../../etcd/drop-in/drop-in.js'
import { type Message, ofMember } from '../../message.js'
import { when } from '../findings.js'
import { aboutMembers, type Finding, type Plan } from '../plan.js'
import { type AdoptedMember, isAdopted, startConfigOf } from '../state/adopted.js'
import { currentVersionOf } from '../state/versions.js'

const describeHiddenEdits = ({ adopted }: AdoptedMember, { changes }: DropInPlan): string =>
  `${overridePaths(adopted.layout).dropIn} hides later edits of its settings (${changes.join(', ')})`

/** `baseline` is the drop-in as it would be written again now, without new inputs. */
export const hiddenEditWarning = (host: AdoptedMember, baseline: DropInPlan): Message => ({
  text: `${describeHiddenEdits(host, baseline)}; a restart does not apply them, but the next deploy that changes this file does; to apply an edited flag now, add it to etcd-args and deploy`,
  advisedFlags: baseline.changedFlags,
})

/** Returns the drop-in that would apply a member's hidden edits; none if it has no such edits. */
const dropInForHiddenEdits = (host: AdoptedMember, { cluster }: Observed): readonly DropInPlan[] => {
  const version = currentVersionOf(host, cluster)
  if (host.adopted.override.unitText === undefined || host.unconfirmed || version === '') return []
  const baseline = planDropIn(startConfigOf(host), {
    dropInDir: overridePaths(host.adopted.layout).dir,
    runningVersion: version,
    version,
  })
  const { changes, findings, unappliedInputs } = baseline
  // With findings, the edits must not be applied. Unapplied inputs mean that our own files were edited.
  return when(changes.length > 0 && findings.length + unappliedInputs.length === 0, baseline)
}

export const hiddenEditWarnings = (hosts: readonly HostObserved[], observed: Observed): readonly Message[] =>
  hosts
    .filter(isAdopted)
    .flatMap((host) =>
      dropInForHiddenEdits(host, observed).map((one) => ofMember(host.member, hiddenEditWarning(host, one))),
    )

/** No input can apply the edits while every deploy is refused, so this is the only way. */
const adviceToRepeatEdits = ({ adopted }: AdoptedMember): string => {
  const { dropIn, config } = overridePaths(adopted.layout)
  const [file, reload] = adopted.override.config
    ? [config, '']
    : [dropIn, `, run ${shell`systemctl daemon-reload`} there`]
  return `make them in ${file} too (despite its header: a deploy keeps edits that are in both files)${reload}, and run the restart operation`
}

const hiddenEditFindings = (host: AdoptedMember, observed: Observed): readonly Finding[] =>
  dropInForHiddenEdits(host, observed).map((baseline) => ({
    kind: 'edit-hidden',
    about: aboutMembers(host.member),
    problem: `${describeHiddenEdits(host, baseline)}, so they have no effect`,
    next: `if they are meant to solve another of these problems, ${adviceToRepeatEdits(host)}`,
  }))

export const withHiddenEditFindings = (plan: Plan, observed: Observed): Plan => {
  if (plan.kind !== 'blocked') return plan
  const named = plan.findings.flatMap(({ about }) => (about.kind === 'members' ? about.names : []))
  const hosts = observed.hosts.filter(isAdopted).filter(({ member }) => named.includes(member))
  return {
    ...plan,
    findings: [...plan.findings, ...hosts.flatMap((host) => hiddenEditFindings(host, observed))],
  }
}
