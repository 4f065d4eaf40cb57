/**
 * Data flows one way. The input parser returns a `RunRequest`, discovery resolves it against the hosts into a
 * `Desired`, and the planner derives a `Target` for each step. The types keep each from flowing back.
 */
import type { Desired, DesiredEtcd, Layout } from './desired.js'

/** The fields that are the same for all members. A request, a `Desired` and a `Target` all have them. */
export type RunSettings = Omit<Desired, 'layout' | 'adoptedLayouts' | 'explicitLayout'>

/** The values in a request. It lacks the fields that only the hosts can supply. */
export interface RequestFields extends RunSettings {
  /** The paths and names in the inputs, with defaults for those that are not set. */
  readonly requestedLayout: Omit<Layout, 'adopted' | 'inheritsDirectories' | 'isLogInWalDir'>
  readonly etcd: Omit<DesiredEtcd, 'inherited' | 'metricsPort' | 'membersOnly' | 'areArgsRetained'>
}

/** A spread drops private members, so a changed copy of a request is not a request. */
declare class Parsed {
  private readonly isParsed: true
}

/** The parsed inputs. They are frozen, and have no secrets. Only src/inputs/read.ts creates one. */
export interface RunRequest extends RequestFields, Parsed {}

/** Values that a prompt, a pull request or `--all` decides after parsing. They take precedence. */
export interface RequestOverrides extends Partial<Pick<Desired, 'mode' | 'expectPlan'>> {
  readonly confirm?: string
}

/** Returns the state that discovery starts from: every member is assumed to be where the request says. */
export const assumedState = (
  { requestedLayout, ...settings }: RequestFields,
  { confirm, ...overrides }: RequestOverrides = {},
): Desired => ({
  ...settings,
  ...overrides,
  layout: requestedLayout,
  ...(confirm !== undefined && settings.destroy && { destroy: { ...settings.destroy, confirm } }),
  ...(confirm !== undefined && settings.restore && { restore: { ...settings.restore, confirm } }),
})

/**
 * A `Desired` as the code that works on hosts holds it. Members can differ in their layouts, so these are
 * hidden: take a member's layout from its `Site`.
 */
export interface ResolvedSettings extends RunSettings {
  readonly layout: unknown
}

/** Reveals the layouts again, for a call of discovery or of the planner. */
export const withLayouts = (settings: ResolvedSettings): Desired => settings as Desired
