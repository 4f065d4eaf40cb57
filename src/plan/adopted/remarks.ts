/**
 * An adopted member was installed by another tool, and keeps that tool's unit and paths. This file reports
 * the consequences. Some advise `layout: own`, which migrates the member to etcd-deploy's unit and paths.
 */
import { shell } from '../../advised-command.js'
import { type Desired, isInputSet } from '../../cluster/desired.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import { parentOf, overridePaths, unitName, toolPath } from '../../cluster/paths.js'
import { isDowngrade } from '../../cluster/version.js'
import type { DropInPlan } from '../../etcd/drop-in/drop-in.js'
import { parseStartLine } from '../../etcd/unit/foreign-start.js'
import { parseUnit } from '../../etcd/unit/parse-unit.js'
import { unitRequiresWal } from '../../etcd/unit/unit.js'
import { giveToRootAdvice } from '../checks/ownership-advice.js'
import { type HostFinding, when } from '../findings.js'
import {
  canMigrateLayout,
  type AdoptedMember,
  migrationAdviceSuffix,
  startConfigOf,
  nextStartOfAdopted,
} from '../state/adopted.js'
import { installationOn } from '../state/installation.js'
import { hiddenEditWarning } from './hidden-edits.js'

/** Returns a key's last value in a member's unit and drop-ins, in any section; empty if there is none. */
const unitValue = ({ service }: AdoptedMember, name: string): string =>
  parseUnit(service.unit?.text ?? '').findLast(({ key }) => key === name)?.value ?? ''

const hasSandbox = (host: AdoptedMember): boolean =>
  ['strict', 'full'].includes(unitValue(host, 'ProtectSystem'))

/**
 * Reports a member that runs as root while another user controls its data directory, as with KubeKey. A
 * restore works there as the service's user, and root must not work where other users can swap files.
 */
export const unsafeDataDirectoryFindings = (host: HostObserved): readonly HostFinding[] => {
  const { dataDir, exposedParents = [] } = host
  const { foundLayout } = installationOn(host)
  if (foundLayout?.serviceUser !== 'root') return []
  const ownedByOthers = when(dataDir.exists && dataDir.owner !== 'root', foundLayout.dataDir)
  const writableByOthers = exposedParents
    .filter(({ of: leadsTo }) => leadsTo === 'data' || leadsTo === 'wal')
    .map(({ path }) => path)
  return [...new Set([...writableByOthers, ...ownedByOthers])].map((path) => ({
    kind: 'unsafe-directory',
    problem: `runs etcd as root, but another user can write to ${path}, so a restore cannot safely work there`,
    next: `unless another program needs that permission, ${giveToRootAdvice(path)}`,
  }))
}

/** The advice on a sandbox for a member that cannot get this action's unit. */
export const MANUAL_SANDBOX_ADVICE = 'ProtectSystem=full in its unit is a start'

/** Reports a `data-dir`, `wal-dir`, `service-user` or `hardening` that no drop-in can give the member. */
export const layoutFindings = (desired: Desired, host: AdoptedMember): readonly HostFinding[] => {
  const { explicitLayout: explicit = {}, etcd } = desired
  const { layout } = host.adopted
  const requestedWalDir = explicit.walDir === layout.walDir ? undefined : explicit.walDir
  const requestedHardening = isInputSet(desired, 'hardening') ? String(etcd.hardening) : undefined
  const comparisons = [
    ['data-dir', explicit.dataDir, layout.dataDir],
    ['wal-dir', requestedWalDir, layout.walDir.replace(/\/wal$/, '')],
    ['service-user', explicit.serviceUser, layout.serviceUser],
    ['hardening', requestedHardening, String(hasSandbox(host))],
  ] as const
  return comparisons
    .filter(([, requested, found]) => requested !== undefined && requested !== found)
    .map(([input, requested, found]) => ({
      kind: 'needs-own-layout',
      problem: `another tool has set it up with ${input} ${found || 'none'}, and the inputs ask for ${requested || 'none'}`,
      next: `leave ${input} out${migrationAdviceSuffix(host)}`,
      // A new layout is a migration of its own, and refuses many changes that the same run may ask for.
      advice: { set: { [input]: '' } },
    }))
}

export const adoptedUnitWarnings = (desired: Desired, host: AdoptedMember): readonly string[] => {
  const { layout } = host.adopted
  const theirBinDir = parentOf(host.adopted.program.path)
  const { binDir = theirBinDir, caDir = layout.caDir } = desired.explicitLayout ?? {}
  const settings = nextStartOfAdopted(host)
  const [sandboxAdvice, emptyStartAdvice, moveAdvice] = canMigrateLayout(host)
    ? ['layout: own gives it one', 'layout: own prevents that', '; layout: own moves its files there']
    : [
        MANUAL_SANDBOX_ADVICE,
        'set initial-cluster-state to existing where its settings are, and run the restart operation',
        '',
      ]
  return [
    ...when(!hasSandbox(host), `etcd runs as ${layout.serviceUser} without a sandbox; ${sandboxAdvice}`),
    ...when(
      !unitRequiresWal(host.service.unit?.text ?? '', layout) &&
        settings.value('initial-cluster-state') !== 'existing',
      `etcd would bootstrap an empty cluster if most members lost their disks; ${emptyStartAdvice}`,
    ),
    ...unsafeDataDirectoryFindings(host).map(({ problem, next }) => `${problem}; ${next}`),
    ...when(
      host.service.unitFileState === 'disabled',
      `${unitName(layout)} does not start at boot; run ${shell`systemctl enable ${layout.serviceName}`} there`,
    ),
    ...when(
      binDir !== theirBinDir || caDir !== layout.caDir,
      `bin-dir and ca-dir are only used to query it${moveAdvice}`,
    ),
  ]
}

/** Patterns that identify tools that rewrite a member's files whenever they run. */
const TOOL_SIGNATURES: readonly (readonly [tool: string, trace: RegExp])[] = [
  ['kubespray', /^EnvironmentFile=-?\/etc\/etcd(?:-events)?\.env$/m],
  ['kubeasz', /^ExecStart=\/opt\/kube\/bin\/etcd\b/m],
  ['Ansible', /^#.*\bansible\b/im],
  ['Puppet', /^#.*\bpuppet\b/im],
  ['Chef', /^#.*\bchef\b/im],
  ['Salt', /^#.*\bsalt\b/im],
]

const managingToolNote = (host: AdoptedMember): string => {
  const { units, config } = host.adopted
  const path = units[0]?.path ?? ''
  const text = [...units.map(({ unitText }) => unitText), config?.lines ?? ''].join('\n')
  const fallback = /^(?:\/usr)?\/lib\//.test(path) ? 'a package' : 'another tool'
  const tool = TOOL_SIGNATURES.find(([, trace]) => trace.test(text))?.[0] ?? fallback
  const howToChange =
    parseStartLine(startConfigOf(host).units).program === ''
      ? 'it starts etcd through a script, so no drop-in can apply version or etcd-args'
      : 'version and etcd-args go into a drop-in, which outlasts a rewrite of that unit'
  return `${path} appears to be managed by ${tool}, and is left unchanged; ${howToChange}`
}

/**
 * Returns notes and warnings on an adopted member's unit. They name the tool that manages it, and report if
 * our drop-in overrides that tool's binary or later edits. `baseline` is the drop-in as it would be written
 * again now, without new inputs. If it differs from the present one, some setting is not in effect.
 * `baseline` is undefined if this run replaces the drop-in anyway.
 */
export const dropInRemarks = (host: AdoptedMember, version: string, baseline: DropInPlan | undefined) => {
  const { program: theirBinary, layout } = host.adopted
  const { dropIn } = overridePaths(layout)
  const isUnused = toolPath(layout, 'etcd') !== theirBinary.path && theirBinary.version !== ''
  const isNewer = isUnused && version !== '' && isDowngrade([theirBinary.version], version)
  const unusedNote = `${theirBinary.path} is ${theirBinary.version}, and is not used: ${dropIn} starts ${version || 'another etcd'}`
  const { changes = [], findings = [], unappliedInputs = [] } = baseline ?? {}
  const inputs = unappliedInputs.join(' and ')
  return {
    notes: [managingToolNote(host), ...when(isUnused && !isNewer, unusedNote)],
    warnings: [
      ...when(isNewer, `${unusedNote}; set version to ${theirBinary.version} to follow it`),
      ...findings.map(({ problem, next, advisedFlags }) => ({ text: `${problem}; ${next}`, advisedFlags })),
      ...(baseline && changes.length > 0 && findings.length === 0
        ? [
            unappliedInputs.length > 0
              ? `${dropIn} does not have the effect that ${inputs} once asked for (${changes.join(', ')}); deploy with ${inputs} again to correct that`
              : hiddenEditWarning(host, baseline),
          ]
        : []),
    ],
  }
}
