import { DISK_INJECTIONS } from './disk-injections.js'
import { testFaults } from './fault-suite.js'
import { DISK_FAULTS } from './fault-table.js'

testFaults(DISK_FAULTS, DISK_INJECTIONS)
