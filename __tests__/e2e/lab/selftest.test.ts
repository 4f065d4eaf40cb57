import { spawnSync } from 'node:child_process'
import { expect, test } from 'vitest'
import { pathOf } from '../../workflows/workflow.js'

test('the test hosts behave as lab/README.md describes', () => {
  const { status, stdout, stderr } = spawnSync(pathOf('lab/selftest'), { encoding: 'utf8', timeout: 900_000 })
  expect(status, `${stdout.replace(/^ok .*\n/gm, '')}${stderr}`).toBe(0)
})
