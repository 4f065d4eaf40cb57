import { expect, it } from 'vitest'
import { parseCandidates } from '../../src/host/find-etcds.js'
import type { Site } from '../../src/host/site.js'
import { withDiscoveredFacts } from '../../src/observe/discovered.js'
import { containerFindings } from '../../src/plan/adopted/unmanaged.js'
import { decideDiscovery } from '../../src/plan/locate/client-tools.js'
import * as w from '../plan/fixtures.js'

it.each([
  ['/kubepods.slice/kubepods-pod1.slice/cri-containerd-abc.scope', 'a static pod'],
  ['/system.slice/docker-abc.scope', 'a container'],
])('a plan describes a member in the cgroup %s as running in %s', async (cgroup, kind) => {
  const member = w.members[0]!
  const texts = [`0::${cgroup}\n`, '/usr/local/bin/etcd', 'etcd\0'].map(btoa)
  const [etcd] = parseCandidates(['running', 7, 0, 0, '', 'container', 'host', ...texts].join('\t'))
  // Without binaries there is no toolkit, so the host is not asked anything.
  const site = { discovery: decideDiscovery(member, etcd, {}, []) } as Site
  const host = await withDiscoveredFacts(site, w.runningHost(member))
  expect(containerFindings({ hosts: [host] })).toMatchObject([
    { problem: expect.stringContaining(`runs in ${kind},`) as string },
  ])
})
