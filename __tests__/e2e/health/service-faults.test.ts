import { testFaults } from './fault-suite.js'
import { SERVICE_FAULTS } from './fault-table.js'
import { SERVICE_INJECTIONS } from './service-injections.js'

testFaults(SERVICE_FAULTS, SERVICE_INJECTIONS)
