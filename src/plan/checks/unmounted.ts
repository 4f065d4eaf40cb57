import { shell } from '../../advised-command.js'
import type { ManualFinding } from '../findings.js'

/** Reports a mount point of /etc/fstab that is not mounted. `more` continues the sentence with the advice. */
export const unmountedDisk = (point: string, more: string): ManualFinding => ({
  kind: 'disk-not-mounted',
  problem: `${point} is listed in /etc/fstab, but is not mounted`,
  next: `mount it (${shell`mount ${point}`}) and run again${more}`,
})

/** Like `unmountedDisk`, for a disk that may hold the data that `data` names. */
export const unmountedDataDisk = (point: string, data: string): ManualFinding =>
  unmountedDisk(point, `: ${data} may be on it; if that disk is gone, correct /etc/fstab`)
