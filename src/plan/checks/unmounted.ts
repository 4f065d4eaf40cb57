import { shell } from '../../advised-command.js'
import type { ManualFinding } from '../findings.js'

/** Reports a mount point of /etc/fstab that is not mounted. `more` continues the sentence with the advice. */
export const unmountedDiskFinding = (point: string, more: string): ManualFinding => ({
  kind: 'disk-not-mounted',
  problem: `${point} is listed in /etc/fstab, but is not mounted`,
  next: `mount it (${shell`mount ${point}`}) and run again${more}`,
})

/** Like `unmountedDiskFinding`, for a disk that may hold data. `data` describes it: "the member's data". */
export const unmountedDataDiskFinding = (point: string, data: string): ManualFinding =>
  unmountedDiskFinding(point, `: ${data} may be on it; if that disk is gone, correct /etc/fstab`)
