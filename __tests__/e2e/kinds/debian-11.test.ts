import { LATEST } from '../support/lab.js'
import { lifeOn } from './life.js'

// Debian's builds of etcd, which the lab may use for its layouts and releases, need a newer C library.
lifeOn({
  name: 'debian-11',
  marks: { 'systemctl --version': /^systemd 247 / },
  releases: [LATEST[0], LATEST[1]],
  forms: false,
})
