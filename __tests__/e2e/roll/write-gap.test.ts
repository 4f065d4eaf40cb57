import { expect, onTestFinished, test } from 'vitest'
import { delayed } from '../../../bench/ssh-routes.js'
import { runningCluster } from '../support/running-cluster.js'
import { reportOf } from '../support/findings.js'
import { OLD, RELEASES_THERE, VERSION } from '../support/lab.js'
import { passed } from '../support/shape.js'

/** At this rate, the socket buffers hold several seconds of an upload. */
const BYTES_PER_MS = 500

test("an upload that fills the runner's slow link causes neither a write gap nor a failed write", async () => {
  const cluster = await runningCluster(3, OLD)
  onTestFinished(cluster.leave)
  // The hosts keep the releases of earlier tests, and would then need no upload.
  await cluster.onAll(`rm -rf ${RELEASES_THERE}/v${VERSION}-*`)
  const route = await delayed(cluster.lab, 3, 0, undefined, BYTES_PER_MS)
  onTestFinished(() => route.close())
  const result = await cluster.go(VERSION, await route.inputs(VERSION))
  passed(result)
  const { failed, longestMs, during, unmeasuredMs } = reportOf(result).writeGap!
  expect(failed).toBe(0)
  expect(during?.phase === 'preparation' ? longestMs : 0).toBeLessThan(1000)
  expect(unmeasuredMs).toBeGreaterThan(1000)
  expect(result.summary).toMatch(/no failed writes · not measured for .* of the preparation/)
  expect(result.log).toMatch(/write gap was not measured for .* SSH connections were congested/)
})
