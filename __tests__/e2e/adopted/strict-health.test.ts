import { afterAll, beforeAll, expect, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { FORM_NAMES } from '../../../lab/layouts/lay-out.js'
import { run } from '../../../lab/runner.js'
import { type HealthFinding, mergedMessages } from '../../../src/health/finding.js'
import { longUnless } from '../../long.js'
import { adopt } from '../support/adopted.js'
import { reportOf } from '../support/findings.js'
import { blankHosts, e2eLab } from '../support/lab.js'

let lab: Lab
beforeAll(async () => {
  lab = await e2eLab()
})
afterAll(() => blankHosts(lab))

/** A machine that is busy with other tests really has these. */
const OF_BUSY_MACHINE = ['slow-disk', 'slow-requests', 'slow-link']

for (const form of FORM_NAMES) {
  test(
    `a healthy ${form} cluster passes with fail-on: warning, without an annotation`,
    longUnless(['debian', 'kubespray'].includes(form)),
    async () => {
      const { inputs } = await adopt(lab, form)
      const result = await run({ ...inputs, 'archive-sha256': '', operation: 'health', 'fail-on': 'warning' })
      const { findings = [] } = reportOf(result).verdict!
      // To simulate etcdadm's joins, the lab stops all members, which is a real outage.
      const real = form === 'etcdadm' ? [...OF_BUSY_MACHINE, 'recent-outage'] : OF_BUSY_MACHINE
      expect(findings.filter(({ kind }) => !real.includes(kind))).toEqual([])
      // One cause on several members is one warning.
      expect(result.warnings).toEqual(mergedMessages(findings as HealthFinding[]))
      expect(result.exitCode).toBe(findings.length === 0 ? 0 : 1)
    },
  )
}
