import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { planRequests } from '../corpus/plans.js'
import { loadRecording, plansPath, recordingNames } from '../corpus/recording.js'
import { recordedSessions } from '../corpus/sessions.js'

it.each(recordingNames())(
  'replaying the recorded hosts %s finds the same members for every request, and gives the saved plans',
  { timeout: 600_000 },
  async (name) => {
    const recording = loadRecording(name)
    const sessions = recordedSessions(recording)
    const { text, members } = await planRequests(recording, sessions).finally(() =>
      expect([...sessions.missing], 'record the corpus again: script/generate corpus').toEqual([]),
    )
    await expect(text).toMatchFileSnapshot(plansPath(name))
    expect(text).not.toContain('(circular)')

    expect(members.get('none')).toEqual(Array(3).fill(expect.objectContaining({ holdsData: true })))
    for (const [request, found] of members) {
      // This recording has another service name and other ports, so an unused peer port means a second
      // cluster.
      const isSecondCluster = name.startsWith('config-file') && request.includes('port')
      expect(found, request).toEqual(
        isSecondCluster ? [undefined, undefined, undefined] : members.get('none'),
      )
    }
  },
)

it('the recorded hosts have at least 1,000 saved plans', () => {
  const lines = recordingNames().flatMap((name) => readFileSync(plansPath(name), 'utf8').trim().split('\n'))
  expect(lines.length).toBeGreaterThanOrEqual(1000)
})
