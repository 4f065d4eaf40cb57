/** Fetches every release of etcd that the end-to-end tests deploy, as they do themselves before the first of them. */
import { setup } from '../../__tests__/e2e/global-setup.js'

setup()
