/** Inspects the hosts for `init`, derives the cluster's inputs, and verifies them with a plan. */
import { isDeepStrictEqual } from 'node:util'
import { type Desired, RETAINED_INPUTS } from '../cluster/desired.js'
import type { HostObserved } from '../cluster/observed-host.js'
import { SERVICE_NAME, unitName } from '../cluster/paths.js'
import { assumedState } from '../cluster/request.js'
import { RECOMMENDED_VERSION } from '../etcd/releases/release.js'
import { serviceSettings } from '../etcd/settings/settings.js'
import { locationsFromSettings, startSettings } from '../etcd/unit/found-start.js'
import { Failure } from '../failure.js'
import { readFacts } from '../host/facts.js'
import { parseVersionInput } from '../inputs/parse-release.js'
import type { Inputs } from '../inputs/read.js'
import { defaultOf, type InputName } from '../inputs/table.js'
import { renderMessage } from '../message.js'
import { createCa } from '../pki/new-ca.js'
import { blockedFailure } from '../plan/blocked.js'
import { makePlan } from '../plan/make-plan.js'
import { presentPorts } from '../plan/other-etcds/advice.js'
import { planKind } from '../plan/plan-kind.js'
import type { Plan, ReadyPlan } from '../plan/plan.js'
import { runsWithoutCa } from '../plan/state/adopted.js'
import { currentVersionOf } from '../plan/state/versions.js'
import { createMemberFinder } from '../run/locate/for-changes.js'
import { makeSite, withEtcdLogin } from '../run/locate/sites.js'
import type { HostSession } from '../ssh/host-session.js'
import { withoutSshAlias } from './aliases.js'
import type { InitRequest, InputTexts } from './types.js'
import { inputsForMembers, otherEtcdServices } from './describe.js'
import { askQuestion, type Dialog } from './dialog.js'
import { withInheritedLogin, parseForSurvey, parseInputs, type InitEnvironment } from './request.js'

/** The inputs that describe the cluster on some hosts, and what a deploy with them would do. */
export interface Survey {
  readonly isNewCluster: boolean
  readonly inputs: InputTexts
  readonly desired: Desired
  readonly plan: ReadyPlan
}

/** The inputs for a new cluster, as in README.md and docs/examples. action.yml has kubeasz's defaults. */
export const NEW_CLUSTER: InputTexts = {
  'bin-dir': '/usr/local/bin',
  'ca-dir': '/etc/etcd/pki',
  'certificate-subject': 'CN=etcd',
}

/**
 * Returns the directories of NEW_CLUSTER to omit because another cluster on the hosts uses them, so that the
 * planner chooses free ones. A directory that the user has set is never omitted.
 */
export const directoriesToOmit = (plan: Plan, userInputs: InputTexts): readonly InputName[] =>
  plan.kind === 'blocked' && plan.findings.some(({ kind }) => kind === 'place-of-other-cluster')
    ? (['bin-dir', 'ca-dir'] as const).filter((name) => userInputs[name] === undefined)
    : []

/** Returns the free directories that a plan advises if those of NEW_CLUSTER hold other files. */
export const advisedDirectories = (plan: Plan, userInputs: InputTexts): InputTexts =>
  Object.fromEntries(
    (plan.kind === 'blocked' ? plan.findings : [])
      .flatMap(({ kind, advice }) => (kind === 'file-in-the-way' ? Object.entries(advice?.set ?? {}) : []))
      .filter(([name]) => name in NEW_CLUSTER && !(name in userInputs)),
  )

/**
 * The inputs that could change a running cluster if it inherited them from the section `defaults` of
 * etcd-clusters.yml. Omitting them is safe, because the cluster then retains its own settings.
 */
const RECONFIGURING_INPUTS = [...RETAINED_INPUTS, 'etcd-args', 'layout'] as const

/**
 * Returns the cluster's inputs and the plan of a deploy with them. Given inputs take precedence, except
 * `hosts`. For a new cluster, creates a CA unless one is given. Prints warnings, and may ask which service is
 * meant. Changes no host. Throws Failure if a deploy would be refused.
 */
export const surveyHosts = async (
  { givenInputs, inherited }: Pick<InitRequest, 'givenInputs' | 'inherited'>,
  sessions: readonly HostSession[],
  environment: InitEnvironment,
): Promise<Survey> => {
  const { env, dialog } = environment
  const planWith = async (inputs: InputTexts) => {
    // Traces of a former cluster stop the first deploy, but not `init`: a restore needs its files too.
    const texts = { ...(!detected.clusterExists && { 'cluster-state': 'new' }), ...inputs, operation: 'plan' }
    const parsed = parseAfterLogin(() => parseInputs(texts, env))
    const { desired, observed } = await observeAsDeploy(parsed, sessions, environment)
    const plan = makePlan(desired, observed, { now: new Date() })
    return { inputs, desired, plan, warnings: parsed.warnings, clusterId: observed.cluster?.clusterId ?? '' }
  }
  const givenWithLogin = { ...withInheritedLogin(givenInputs, inherited), ...givenInputs }
  const detected = await detectClusterInputs(givenWithLogin, sessions, environment)
  const userInputs = { ...inherited, ...givenInputs }
  const initialInputs = detected.clusterExists
    ? { ...inherited, ...(detected.version && { version: detected.version }), ...detected.inputs }
    : {
        ...NEW_CLUSTER,
        ...userInputs,
        ...(await caForNewCluster(userInputs, environment)),
        ...detected.inputs,
      }
  let result = await planWith(initialInputs)
  const planWithout = (names: readonly InputName[]) =>
    planWith({ ...result.inputs, ...Object.fromEntries(names.map((name) => [name, ''])) })
  const takenDirs = detected.clusterExists ? [] : directoriesToOmit(result.plan, userInputs)
  if (takenDirs.length > 0) result = await planWithout(takenDirs)
  const freeDirs = detected.clusterExists ? {} : advisedDirectories(result.plan, userInputs)
  if (Object.keys(freeDirs).length > 0) result = await planWith({ ...result.inputs, ...freeDirs })
  // Drop inherited inputs, then the detected version (which may be a distribution's build), until the plan is
  // empty: `init` must not change a running cluster.
  const droppable = (names: readonly InputName[]) =>
    !detected.clusterExists || (result.plan.kind === 'ready' && result.plan.stages.length === 0)
      ? []
      : names.filter((name) => initialInputs[name] && !(name in detected.inputs))
  const inheritedNames = droppable(RECONFIGURING_INPUTS)
  if (inheritedNames.length > 0) result = await planWithout(inheritedNames)
  if (droppable(['version']).length > 0) {
    const withoutVersion = await planWithout(['version'])
    if (!doSameWork(result.plan, withoutVersion.plan)) result = withoutVersion
  }
  const { inputs, desired, plan, warnings, clusterId } = result
  if (plan.kind === 'blocked') throw blockedFailure(plan, { state: 'a deploy would be refused' })
  for (const warning of new Set([...warnings, ...(plan.warnings ?? []).map(renderMessage)]))
    dialog.print(`Warning: ${warning}`)
  return {
    isNewCluster: !detected.clusterExists,
    inputs: {
      'expect-cluster-id': clusterId,
      // A cluster that is stopped reports no ID, and needs this guard against a bootstrap instead.
      ...(clusterId === '' && planKind(plan) !== 'bootstrap' && { 'cluster-state': 'existing' }),
      ...(!detected.clusterExists && { version: RECOMMENDED_VERSION }),
      ...inputs,
    },
    desired,
    plan,
  }
}

/** A cluster that needs a repair has a plan with any inputs, so an input is at fault only if it adds work. */
export const doSameWork = (one: Plan, other: Plan): boolean =>
  one.kind === 'ready' && other.kind === 'ready' && isDeepStrictEqual(one.stages, other.stages)

/** Finds and observes the members as `plan` and `deploy` do. */
const observeAsDeploy = (inputs: Inputs, sessions: readonly HostSession[], { dialog }: InitEnvironment) =>
  createMemberFinder(
    {
      inputs,
      desired: assumedState(inputs.request),
      ci: { warning: (message) => dialog.print(`Warning: ${renderMessage(message)}`) },
    },
    withEtcdLogin(sessions, inputs),
  )()

/**
 * Creates a CA, registers its key as a secret, and returns it as `ca-cert` and `ca-key`. Returns no inputs if
 * the user has given any input for a CA.
 */
const caForNewCluster = async (given: InputTexts, { maskSecret }: InitEnvironment): Promise<InputTexts> => {
  if (given['ca-cert'] || given['ca-key'] || given['ca-sign-command']) return {}
  const { certificatePem, privateKeyPem } = await createCa(new Date())
  maskSecret(privateKeyPem())
  return { 'ca-cert': certificatePem, 'ca-key': privateKeyPem() }
}

/**
 * Returns the inputs that describe the existing cluster, or only `hosts` if there is no etcd. `given`
 * overrides what is found, except `hosts`. `version` is set if all members run the same one. Asks if the
 * hosts have several etcd services. Throws Failure if the cluster's CA certificate is not found or given.
 */
const detectClusterInputs = async (
  given: InputTexts,
  sessions: readonly HostSession[],
  environment: InitEnvironment,
): Promise<{ readonly clusterExists: boolean; readonly inputs: InputTexts; readonly version?: string }> => {
  const { env, dialog } = environment
  const login = {
    user: given['ssh-user'] ?? defaultOf('ssh-user'),
    port: Number(given['ssh-port'] ?? defaultOf('ssh-port')),
  }
  const requested = assumedState(parseAfterLogin(() => parseForSurvey(given, env)).request)
  const factsRequest = { ports: [requested.etcd.clientPort, requested.etcd.peerPort] }
  const observe = (serviceOn: (host: number) => string | undefined) =>
    Promise.all(
      sessions.map(async (session, index) => {
        const layout = { ...requested.layout, serviceName: serviceOn(index) ?? requested.layout.serviceName }
        return (await readFacts(makeSite(session, { ...requested, layout }), factsRequest)).host
      }),
    )
  // First observation: of the default service, to learn which etcd services the hosts have.
  const initialFacts = await observe(() => undefined)
  const services = etcdServicesOn(initialFacts)
  const servicesByHost = initialFacts.map((host) => etcdServicesOn([host]))
  // Some tools name the service after its member. With one on each host, there is nothing to choose.
  const isNamedPerHost = services.length > 1 && servicesByHost.every((names) => names.length <= 1)
  const service =
    given['service-name'] ??
    (isNamedPerHost ? undefined : await chooseService(filterByPorts(services, given, initialFacts), dialog))
  const givenWithService = {
    ...(service &&
      (SERVICE_NAME.test(service) ? { 'service-name': service } : portInputs(service, initialFacts))),
    ...given,
  }
  // Second observation: of the chosen service, to learn the members' names and addresses for `hosts`.
  const serviceFacts = await observe((index) => service ?? servicesByHost[index]?.[0])
  const hostsInput = (members: Desired['members'], facts: readonly HostObserved[]): string =>
    inputsForMembers({ ...requested, members }, facts, login).inputs.hosts ?? ''
  // Third observation: of the whole cluster, from which the other inputs are derived.
  const surveyInputs = parseAfterLogin(() =>
    parseForSurvey({ ...givenWithService, hosts: hostsInput(requested.members, serviceFacts) }, env),
  )
  const { desired, sites, observed } = await observeAsDeploy(surveyInputs, sessions, environment)
  const hasEtcd = (host: HostObserved | undefined) => host && (host.container ?? serviceSettings(host))
  const resolvedMembers = requested.members.map(async (member, index) =>
    hasEtcd(observed.hosts[index]) ? member : withoutSshAlias(member, requested.members, environment),
  )
  const hosts = hostsInput(
    await Promise.all(resolvedMembers),
    withRereadSettings(serviceFacts, observed.hosts),
  )
  const etcdHost = observed.hosts.find(hasEtcd)
  if (etcdHost === undefined) return { clusterExists: false, inputs: { hosts } }
  const { inputs: foundInputs, inexpressibleFacts } = inputsForMembers(desired, observed.hosts, login)
  dialog.print(
    `Found etcd as ${etcdHost.container ?? unitName(sites[observed.hosts.indexOf(etcdHost)]!.layout)}.`,
  )
  if (inexpressibleFacts.length > 0)
    dialog.print(['No input can describe this:', ...inexpressibleFacts].join('\n  - '))
  const inputs = { ...foundInputs, ...(services.length > 1 ? givenWithService : given), hosts }
  const [version = '', ...otherVersions] = new Set(
    observed.hosts.map((host) => currentVersionOf(host, observed.cluster)),
  )
  const isOneVersion = otherVersions.length === 0 && version !== '' && parseVersionInput(version).ok
  if (inputs['ca-cert'] || runsWithoutCa(observed.hosts))
    return { clusterExists: true, inputs, ...(isOneVersion && { version }) }
  throw new Failure({
    what: 'the inputs cannot describe this cluster',
    why: 'no member has a CA certificate',
    next: 'pass the CA of its certificates as --ca-cert @FILE to see what a deploy would do; see docs/existing-clusters.md',
  })
}

/** A process that is just starting or ending shows no settings, so such a host's later facts are used. */
export const withRereadSettings = (
  earlier: readonly HostObserved[],
  later: readonly HostObserved[],
): readonly HostObserved[] =>
  earlier.map((host, index) => {
    const settings = serviceSettings(host)
    return settings?.value('name') === '' && !settings.configFile ? (later[index] ?? host) : host
  })

const etcdServicesOn = (hosts: readonly HostObserved[]): readonly string[] => [
  ...new Set([
    ...(hosts.some(serviceSettings) ? [defaultOf('service-name')] : []),
    ...otherEtcdServices(hosts),
  ]),
]

/** Returns a service's ports, to select a service that `service-name` cannot, such as `etcd@main`. */
const portInputs = (service: string, hosts: readonly HostObserved[]): InputTexts => {
  const unit = unitName({ serviceName: service })
  const [found] = hosts.flatMap(({ otherRunningEtcds, otherStoppedEtcds = [] }) => [
    ...otherRunningEtcds.filter((etcd) => etcd.unit === unit),
    ...otherStoppedEtcds.filter(({ name }) => name === unit),
  ])
  // A service that is not among the other etcds is the one that was observed.
  const settings = found ? startSettings(found) : hosts.map(serviceSettings).find(Boolean)
  const [client, peer] = settings ? presentPorts(locationsFromSettings(settings)) : []
  return { ...(client && { 'client-port': String(client) }), ...(peer && { 'peer-port': String(peer) }) }
}

/** Returns the services that use the ports in `given`, or all services if none does. */
const filterByPorts = (
  services: readonly string[],
  given: InputTexts,
  hosts: readonly HostObserved[],
): readonly string[] => {
  const inputs = (['client-port', 'peer-port'] as const).filter((name) => given[name])
  const matching = services.filter((service) =>
    inputs.every((name) => portInputs(service, hosts)[name] === given[name]),
  )
  return matching.length > 0 ? matching : services
}

/**
 * Returns the only service name, or undefined if there is none. Asks the user if there are several, and
 * throws Failure if there is no terminal for that.
 */
const chooseService = async (names: readonly string[], dialog: Dialog): Promise<string | undefined> => {
  if (names.length < 2) return names[0]
  return askQuestion(dialog, {
    text: `Which service is the cluster? (${names.join(', ')})`,
    suggested: '',
    check: (name) => {
      if (!names.includes(name))
        throw new Failure({
          what: `the hosts have several etcd services: ${names.join(', ')}`,
          next: `choose one (${names.every((one) => SERVICE_NAME.test(one)) ? '--service-name' : '--peer-port'})`,
        })
    },
  })
}

/** The parser's usual headline says that no host was contacted, which is no longer true after the login. */
const parseAfterLogin = (parse: () => Inputs): Inputs => {
  try {
    return parse()
  } catch (cause) {
    if (!(cause instanceof Failure)) throw cause
    throw new Failure({
      what: 'a deploy would reject the inputs for these hosts',
      next: 'set other values with flags',
      each: cause.facts.whatInParts?.items ?? cause.facts.each,
      cause,
    })
  }
}
