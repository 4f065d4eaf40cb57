import { join } from 'node:path'
import type { Layout } from '../../src/cluster/desired.js'
import { METRICS_URL } from '../../src/etcd/flags/flags.js'
import type { Site } from '../../src/host/site.js'
import type { HostSession } from '../../src/ssh/host-session.js'
import { desiredOf } from '../etcd/desired.fixture.js'

const USUAL = desiredOf().layout

/** Returns the site of a member on this session's host. Fields missing from `layout` get their defaults. */
export const siteOf = (session: Partial<HostSession>, layout: Partial<Layout> = {}): Site =>
  ({ metricsUrl: METRICS_URL, ...session, layout: { ...USUAL, ...layout } }) as Site

/** A site whose etcdctl runs its arguments as a command. */
export const siteThatRuns = (session: HostSession, layout: Partial<Layout> = {}): Site =>
  siteOf(session, { ...layout, binDir: join(import.meta.dirname, 'any-program') })
