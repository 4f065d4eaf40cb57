import { lifeWithSudoPassword } from './sudo-life.js'

lifeWithSudoPassword('debian-13', /^sudo-rs /)
