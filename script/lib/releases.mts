/** Prints the releases of etcd that the shards deploy, as `lab/lab --versions` takes them. */
import './uncaught-errors.js'
import { RELEASES } from '../../__tests__/e2e/support/lab.js'

console.log(RELEASES.join(' '))
