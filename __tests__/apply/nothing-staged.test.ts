import { describe, expect, it } from 'vitest'
import { clearStagedOnFailure } from '../../src/apply/apply-stages.js'
import { siteOf } from '../host/site.js'
import { names } from '../plan/fixtures.js'

/** Sessions in which every command fails on the first host. */
const sites = () => {
  const ran: string[] = []
  const cleanupSites = names.map((member) =>
    siteOf({
      member,
      target: 'root@host:22',
      run: ({ label }) => {
        ran.push(`${member}: ${label}`)
        return member === names[0]
          ? Promise.reject(new Error('the connection is lost'))
          : Promise.resolve({ code: 0, stdout: '', stderr: '' })
      },
    }),
  )
  return { ran, cleanupSites }
}

const { signal } = new AbortController()
const reason = new Error('the run was cancelled')

describe('files that were uploaded for a change but not yet installed', () => {
  it('are kept if the work succeeds', async () => {
    const { ran, cleanupSites } = sites()
    await clearStagedOnFailure({ cleanupSites, signal }, () => Promise.resolve())
    expect(ran).toEqual([])
  })

  it('are removed from every host after a failure or cancel, and the original error is rethrown', async () => {
    const { ran, cleanupSites } = sites()
    const failing = clearStagedOnFailure({ cleanupSites, signal }, () => Promise.reject(reason))
    await expect(failing).rejects.toBe(reason)
    expect(ran).toEqual(names.map((name) => `${name}: remove the files staged for the member`))
  })

  it('delay a cancel only briefly if a host no longer answers', async () => {
    const silent = siteOf({
      member: 'm',
      target: 'x',
      run: () => new Promise(() => undefined),
    })
    const cancelled = { cleanupSites: [silent], signal: AbortSignal.abort(reason) }
    await expect(clearStagedOnFailure(cancelled, () => Promise.reject(reason))).rejects.toBe(reason)
  })
})
