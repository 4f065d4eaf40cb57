import { lifeWithSudoPassword } from './sudo-life.js'

lifeWithSudoPassword('debian-12', /^Sudo version /)
