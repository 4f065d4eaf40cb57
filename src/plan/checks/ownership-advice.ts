import { shell } from '../../advised-command.js'

/** The advice for a path of a running member that only root should be able to write to. */
export const giveToRootAdvice = (path: string): string =>
  `run ${shell`chown root ${path}`} and ${shell`chmod go-w ${path}`}; etcd need not be restarted`
