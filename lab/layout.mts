import '../script/lib/uncaught-errors.js'
import { labUp } from './lab.js'
import { FORM_NAMES, FORMS, layOut } from './layouts/lay-out.js'

const [wanted, labName] = process.argv.slice(2)
const form = FORM_NAMES.find((name) => name === wanted)
if (form === undefined || labName === undefined) {
  console.error('usage: script/as-root npx tsx lab/layout.mts FORM LAB\n')
  console.error('Resets hosts 1 to 3 of the lab and lays out a cluster in one of these forms:')
  for (const name of FORM_NAMES) console.error(`  ${name.padEnd(13)}${FORMS[name].summary}`)
  process.exit(2)
}

const lab = await labUp(labName, 3)
await lab.command('reset', '1', '2', '3')
const { clusterId, clientUrls, events, ca, client } = await layOut(lab, form)
console.log(`cluster      ${clusterId} is healthy at ${clientUrls.join(',')}`)
if (events) console.log(`events       ${events.clusterId} is healthy at ${events.clientUrls.join(',')}`)
console.log(`CA           ${ca.certFile} ${ca.keyFile}`)
console.log(`client pair  ${client.certFile} ${client.keyFile}`)
console.log(`login        ${lab.ssh.user} with ${lab.ssh.keyFile}, host keys in ${lab.ssh.knownHostsFile}`)
