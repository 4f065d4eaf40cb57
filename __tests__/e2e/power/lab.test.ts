/** The disks of the lab's kind `power`, on which the other tests of this shard and the campaign rely. */
import { beforeAll, describe, expect, test } from 'vitest'
import { HOSTS } from '../smoke/runs.js'
import { addDisks, FILE_SYSTEMS, usePowerLab } from './disks.js'

const lab = usePowerLab()
beforeAll(() => addDisks(lab(), HOSTS, '/srv'))

describe.each(FILE_SYSTEMS)('the simulated disk of test host %i (%s)', (host, fileSystem) => {
  const on = (line: string) => lab().on(host, line)
  const command = (...words: readonly string[]) => lab().command(...words, String(host))
  const writeBoth = (name: string) =>
    on(
      `for at in /root /srv; do echo yes >$at/${name}; sync $at/${name} $at; echo no >$at/${name}-lost; done`,
    )
  const survivors = (name: string) => on(`cat /root/${name}* /srv/${name}* 2>/dev/null || :`)

  test('keeps only synced files in a power loss', async () => {
    expect(await on('findmnt -no FSTYPE /srv')).toBe(`${fileSystem.toLowerCase()}\n`)
    await writeBoth('cut')
    await command('kill')
    await command('boot')
    expect(await survivors('cut')).toBe('yes\nyes\n')
  })

  test('returns to a saved state', async () => {
    await writeBoth('early')
    await command('save', 'early')
    await writeBoth('late')
    await command('load', 'early')
    await command('boot')
    expect([await survivors('early'), await survivors('late')]).toEqual(['yes\nyes\n', ''])
  })

  test('can be filled and freed', async () => {
    const write = () => on('head -c 4M /dev/zero >/srv/large && sync /srv/large')
    await lab().command('fill', String(host), 'on')
    await expect(write()).rejects.toThrow('No space left')
    await lab().command('fill', String(host), 'off')
    await expect.poll(() => write().then(() => true), { timeout: 10_000 }).toBe(true)
  })
})
