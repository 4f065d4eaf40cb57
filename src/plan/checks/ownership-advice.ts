import { shellWord } from '../../text.js'

/** The advice for a path of a running member that only root should be able to write to. */
export const giveToRootAdvice = (path: string): string =>
  `run chown root ${shellWord(path)} and chmod go-w ${shellWord(path)}; etcd need not be restarted`
