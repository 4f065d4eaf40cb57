import { lifeWithSudoPassword } from './sudo-life.js'

lifeWithSudoPassword('cis', /^Sudo version /)
