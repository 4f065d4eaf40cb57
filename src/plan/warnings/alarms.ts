import type { Observed } from '../../cluster/observed.js'
import { alarmFindings } from '../checks/checks.js'
import { subjectName } from '../plan.js'

/** Warns of each alarm for a plan whose repair must come before the alarm can be cleared. */
export const alarmsAfterRepair = (cluster: Observed['cluster']): readonly string[] =>
  alarmFindings(cluster).map(
    ({ about, problem }) => `the run will stop after the repair: ${subjectName(about)} ${problem}`,
  )
