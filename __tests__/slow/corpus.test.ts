import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { planRequests } from '../corpus/plans.js'
import { loadRecording, plansPath, recordingNames } from '../corpus/recording.js'
import { recordedSessions } from '../corpus/sessions.js'

it.each(recordingNames())('%s is planned as before', { timeout: 600_000 }, async (name) => {
  const recording = loadRecording(name)
  const sessions = recordedSessions(recording)
  const plans = await planRequests(recording, sessions).finally(() =>
    expect([...sessions.missing], 'record the corpus again: script/generate corpus').toEqual([]),
  )
  await expect(plans).toMatchFileSnapshot(plansPath(name))
})

it('has at least 1,000 plans', () => {
  const lines = recordingNames().flatMap((name) => readFileSync(plansPath(name), 'utf8').trim().split('\n'))
  expect(lines.length).toBeGreaterThanOrEqual(1000)
})
