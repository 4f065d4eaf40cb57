/** Works out what a deploy writes to hosts, from the functions that its executors use and not from a digest. */
import { type Desired, layoutOf } from '../../../src/cluster/desired.js'
import type { Observed } from '../../../src/cluster/observed.js'
import { digestFromInput, pinnedDigest } from '../../../src/etcd/releases/release.js'
import { memberCertificateRequest } from '../../../src/pki/issue.js'
import { adoptedRenewal } from '../../../src/plan/adopted/certificates.js'
import { sortObserved } from '../../../src/plan/make-plan.js'
import { planNextStep } from '../../../src/plan/phases.js'
import { type ReadyPlan, stepsIn } from '../../../src/plan/plan.js'
import { membersIn } from '../../../src/plan/stage.js'
import { membersWithNewCertificate, membersChangedBy } from '../../../src/plan/stages/planners.js'
import { firstCertificateRequest } from '../../../src/plan/state/added-tls.js'
import { isAdopted } from '../../../src/plan/state/adopted.js'
import { hostOf } from '../../../src/plan/state/hosts.js'
import { predictObservedAfter } from '../../../src/plan/steps/forecast.js'
import { inputsAfterTlsStep } from '../../../src/plan/tls/steps.js'
import { readyOf } from '../acts.js'
import { now } from '../fixtures.js'

const writesOfStep = ({ stages, units }: ReadyPlan, target: Desired, observed: Observed) => {
  const { certificates, release, snapshot, members } = target
  const requests = membersWithNewCertificate(stages).map((name) => {
    const [member, host] = [members.find((one) => one.name === name)!, hostOf(observed, { name })]
    if (!isAdopted(host) || !target.adoptedLayouts)
      return memberCertificateRequest({ member, members, certificates })
    return membersIn(stages, 'tls-files').includes(name)
      ? firstCertificateRequest(target, member, host)
      : adoptedRenewal(target, host, observed.hosts, now).pairs.map(({ request }) => request)
  })
  const configured = membersIn(stages, 'prepare', 'make-ready', 'roll', 'relocate', 'restore-install')
  return {
    work: stages
      .filter((stage) => membersChangedBy(stage).length > 0)
      .map(({ kind, items }) => [kind, items.map(({ reason, ...item }) => item)]),
    units: units.filter(({ member }) => configured.includes(member)),
    paths: membersIn(stages, 'prepare', 'make-ready', 'restore-install').map((name) =>
      layoutOf(target, { name }),
    ),
    ca: configured.length + requests.length > 0 && certificates.caPem,
    certificates: requests.map((request) => [request, certificates.days]),
    archive:
      membersIn(stages, 'fetch').length > 0 &&
      (digestFromInput(release.archiveSha256, release.version, 'amd64') ??
        pinnedDigest(release.version, 'amd64') ??
        release.downloadBaseUrl),
    snapshot: membersIn(stages, 'snapshot').length > 0 && [
      snapshot.dir,
      snapshot.isKeepOmitted ?? snapshot.keep,
    ],
  }
}

/** Plans each step again from the state after the one before, as a run does. */
export const writesOfRun = (run: ReadyPlan, target: Desired, asked: Desired, observed: Observed) => {
  let plan = run
  const writes = [writesOfStep(plan, target, observed)]
  while (writes.length < stepsIn(run).length) {
    const done = { ...target, laterTargets: [], isFinal: false }
    observed = sortObserved(
      asked,
      predictObservedAfter({ ...observed, cluster: observed.cluster! }, { ...plan, target: done }),
    )
    asked = inputsAfterTlsStep(asked, done, observed)
    const next = planNextStep(asked, observed, { now })
    plan = readyOf(next.plan)
    target = next.target
    writes.push(writesOfStep(plan, target, observed))
  }
  return writes
}
