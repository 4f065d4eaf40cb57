import { testFaults } from './fault-suite.js'
import { NETWORK_FAULTS } from './fault-table.js'
import { NETWORK_INJECTIONS } from './network-injections.js'

testFaults(NETWORK_FAULTS, NETWORK_INJECTIONS)
