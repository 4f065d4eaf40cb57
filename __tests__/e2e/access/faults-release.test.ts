import { execFile } from 'node:child_process'
import { mkdir, mkdtemp, open, rm, stat, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { basename, dirname, join } from 'node:path'
import { promisify } from 'node:util'
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { run, start } from '../../../lab/runner.js'
import { sha256OfFile } from '../../../src/runner/archive.js'
import { finding, findingsOf } from '../support/findings.js'
import { blankHosts, e2eLab, VERSION } from '../support/lab.js'
import { type Mirror, serveArchive } from './mirror.js'
import { failed, refused, tracesOf } from '../support/refusal.js'
import { passed } from '../support/shape.js'

/** A version without a pinned checksum. */
const NO_RELEASE = '3.5.99'

describe('a deploy of an etcd release that is unavailable or invalid', () => {
  let lab: Lab
  let dir: string
  let where: (host: number) => string
  /** Returns the inputs for a single-member cluster on a host. */
  let alone: (host: number, more: Record<string, string>) => Promise<Record<string, string>>
  /** A separate mirror, on which a test controls the content of SHA256SUMS. */
  let mirror: Mirror

  beforeAll(async () => {
    lab = await e2eLab()
    dir = await mkdtemp(join(tmpdir(), 'etcd-deploy-release-'))
    mirror = await serveArchive(lab.mirror.archives[VERSION]?.file ?? '', VERSION, NO_RELEASE)
    where = (host) => `etcd-${lab.hosts[host - 1]?.address}`
    alone = async (host, more) => ({ ...(await lab.inputs([host], VERSION)), ...more })
  })
  afterAll(async () => {
    mirror.close()
    await rm(dir, { recursive: true })
  })

  beforeEach(() => blankHosts(lab))

  const fresh = { env: { RUNNER_TOOL_CACHE: '' } }

  test('changes no host if the download gets a 404 or 500, is truncated or stalls, and retries a flaky mirror', async () => {
    const before = await tracesOf(lab, [1, 2, 3, 5])
    const from = (host: number, fault: string): Promise<Record<string, string>> =>
      alone(host, { 'download-base-url': `${lab.mirror.url}/${fault}` })
    const stalled = await start(await from(5, 'slow'), fresh)
    const [missing, broken, truncated, flaky] = await Promise.all([
      from(1, '404').then((inputs) => run(inputs, fresh)),
      from(2, '500').then((inputs) => run(inputs, fresh)),
      from(3, 'truncate').then((inputs) => run(inputs, fresh)),
      from(4, 'flaky').then((inputs) => run(inputs, fresh)),
      // Otherwise it would retry for two minutes, and then fail like the others.
      stalled.sees('no data for 20000 ms').then(() => stalled.signal('SIGKILL')),
    ])
    await stalled.done
    expect(await tracesOf(lab, [1, 2, 3, 5])).toEqual(before)

    for (const result of [missing, broken, truncated]) {
      const { failure, outputs } = failed(result)
      expect(outputs['changed']).toBe('false')
      expect(failure).toMatch(
        new RegExp(
          `cannot download ${lab.mirror.url}/(404|500|truncate)/v${VERSION}/etcd-v${VERSION}-linux-`,
        ),
      )
      expect(failure).toContain('nothing was changed on any host')
    }
    expect(missing.outputs['failure']).toContain('answers 404')
    expect(missing.outputs['failure']).toMatch(new RegExp(`^etcd ${VERSION} was not found`))
    expect(broken.outputs['failure']).toMatch(/answers 500\b.* 5 times/)
    expect(truncated.outputs['failure']).toMatch(/\d+ of \d+ bytes.* 5 times/)
    expect(flaky.log.match(/answers 500\b.*next try/g)).toHaveLength(2)
    expect(flaky.errors).toEqual([])
    expect(flaky.outputs['healthy']).toBe('true')
    expect(stalled.log()).toMatch(/no data for 20000 ms.*next try/)
  })

  test(
    'an upload over a slow link does not time out the connection or other commands',
    { tags: ['long'] },
    async () => {
      await lab.command('slow', '1', '2mbit')
      passed(await run(await alone(1, {}), fresh))
    },
  )

  test('refuses an archive whose checksum differs from archive-sha256, the pinned one or SHA256SUMS', async () => {
    const archive = lab.mirror.archives[VERSION]?.file ?? ''
    const digest = await sha256OfFile(archive)
    const wrong = 'f'.repeat(64)
    const said = await refused(lab, await alone(1, { 'archive-sha256': wrong }), [1])
    expect(said.failure).toContain(`${digest}, expected ${wrong} (archive-sha256)`)
    expect(said.failure).toContain('nothing was changed on any host')

    const page = join(dir, 'page.tar.gz')
    await writeFile(page, '<!DOCTYPE html><title>Please log in</title>')
    const asPage = await refused(lab, await alone(1, { archive: page }), [1])
    expect(asPage.failure).toContain('a web page')

    mirror.sums(wrong)
    const unpinned = { 'archive-sha256': 'none', version: NO_RELEASE, 'download-base-url': mirror.url }
    const listed = await refused(lab, await alone(1, unpinned), [1])
    expect(listed.failure).toContain(`expected ${wrong} (${mirror.url}/v${NO_RELEASE}/SHA256SUMS)`)
    expect(listed.warnings.join()).toContain(`No checksum is pinned for etcd ${NO_RELEASE}`)
    expect(listed.warnings.join()).toContain('not a forged release')
  })

  test('an archive that cannot be unpacked or run, or has the wrong version, leaves no files and blocks no later deploy', async () => {
    const digest = await sha256OfFile(lab.mirror.archives[VERSION]?.file ?? '')
    mirror.sums(digest)
    const foreign = await repacked(lab, dir, 'foreign', async (etcd) => {
      const file = await open(etcd, 'r+')
      // e_machine of the ELF header: 0xf3 is RISC-V, which has no release of etcd.
      await file.write(Buffer.from([0xf3, 0]), 0, 2, 18)
      await file.close()
    })
    const corrupt = await repacked(lab, dir, 'corrupt', async (etcd) => {
      const { size } = await stat(etcd)
      const file = await open(etcd, 'r+')
      // Keep the ELF header and overwrite the code.
      await file.write(Buffer.alloc(1 << 20, 0xff), 0, Math.min(1 << 20, size - 4096), 4096)
      await file.close()
    })
    // Enough bytes but too few inodes, which must be detected before the upload.
    await lab.on(
      2,
      'mkdir -p /opt/kube /run/lab && mount -t tmpfs -o size=400M,nr_inodes=7 lab /opt/kube && echo /opt/kube >>/run/lab/mounts',
    )
    const [full, alien, broken, other] = await Promise.all([
      run(await alone(2, {})),
      run(await alone(3, foreign)),
      run(await alone(4, corrupt)),
      run(
        await alone(5, { 'archive-sha256': 'none', version: NO_RELEASE, 'download-base-url': mirror.url }),
        fresh,
      ),
    ])
    expect(findingsOf(failed(full))).toContainEqual(finding('no-inodes', where(2), '/opt/kube/bin', ' 16 '))
    expect(await lab.on(2, 'ls -A /opt/kube')).toBe('')
    for (const [host, result] of [alien, broken, other].entries()) {
      const { failure } = failed(result)
      expect(failure).toMatch(new RegExp(`^${where(host + 3)} .*: cannot install etcd`))
      expect(failure).toContain('no member was started')
    }
    expect(alien.outputs['failure']).toContain('built for riscv64')
    expect(broken.outputs['failure']).toContain('etcd does not run')
    expect(other.outputs['failure']).toContain(`'etcd Version: ${VERSION}', expected ${NO_RELEASE}`)
    for (const host of [3, 4, 5]) {
      const left = await lab.on(
        host,
        'find /opt/kube/bin -type f; pgrep -x etcd; systemctl cat etcd 2>/dev/null; true',
      )
      expect(left.trim()).toBe('')
    }

    await lab.on(2, 'umount /opt/kube')
    const right = await run(await lab.inputs([2, 3, 5], VERSION))
    expect(right.errors).toEqual([])
    expect(right.outputs['healthy']).toBe('true')
  })
})

/** Repacks the lab's archive with a modified etcd binary, and returns the inputs that use it. */
const repacked = async (
  lab: Lab,
  dir: string,
  name: string,
  change: (etcd: string) => Promise<void>,
): Promise<Record<string, string>> => {
  const call = promisify(execFile)
  const work = join(dir, name)
  const archive = join(dir, `${name}.tar.gz`)
  await mkdir(work)
  await call('tar', ['-xzf', lab.mirror.archives[VERSION]?.file ?? '', '-C', work, '--exclude=*.md'])
  const etcd = (await call('find', [work, '-name', 'etcd', '-type', 'f'])).stdout.trim()
  await change(etcd)
  await call('tar', ['-C', work, '-I', 'gzip -1', '-cf', archive, basename(dirname(etcd))])
  await rm(work, { recursive: true })
  return { archive, 'archive-sha256': await sha256OfFile(archive) }
}
