/** Finds adopted members that differ in a setting that is cluster-wide in etcd-deploy's layout. */
import type { Desired } from '../../cluster/desired.js'
import { portOf } from '../../cluster/member.js'
import type { Observed } from '../../cluster/observed.js'
import { unitName } from '../../cluster/paths.js'
import { when } from '../findings.js'
import { ABOUT_CLUSTER, type Finding } from '../plan.js'
import { managerOf } from '../state/current-member.js'
import { hostOf } from '../state/hosts.js'
import { installationOn } from '../state/installation.js'

/** Reports adopted members without a common service name or client port. No input can describe that. */
export const inconsistentMemberFindings = ({ members }: Desired, observed: Observed): readonly Finding[] => {
  const foreign = members.flatMap((member) => {
    const host = hostOf(observed, member)
    const { foundLayout } = installationOn(host)
    const urls = observed.cluster?.members.find(({ name }) => name === member.name)?.clientUrls ?? []
    if (foundLayout === undefined || managerOf(host) === 'etcd-deploy' || urls.length === 0) return []
    return { name: member.name, unit: unitName(foundLayout), ports: [...new Set(urls.map(portOf))] }
  })
  const areAlike = foreign.every((one) =>
    foreign.every(({ unit, ports }) => unit === one.unit && ports.some((port) => one.ports.includes(port))),
  )
  const descriptions = foreign.map(({ name, unit, ports }) => `${name} has ${unit} and ${ports.join(' or ')}`)
  return when(!areAlike, {
    about: ABOUT_CLUSTER,
    kind: 'layout-with-unlike-members',
    problem: `its members differ in service name or client port: ${descriptions.join(', ')}`,
    next: "this action's layout has the same service name, ports and directories on all hosts: first make them the same with the tool that set the members up, or leave layout out to keep them as they are",
  })
}
