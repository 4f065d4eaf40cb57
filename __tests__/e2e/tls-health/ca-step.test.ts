/** @module-tag long */
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { parse } from 'yaml'
import type { Lab } from '../../../lab/lab.js'
import { run } from '../../../lab/runner.js'
import { readPage } from '../../docs/markdown.js'
import { textOf } from '../../workflows/workflow.js'
import { e2eLab, VERSION } from '../support/lab.js'
import { certificateText } from '../support/openssl.js'
import { deployTwice, makeToolCache, passed } from '../support/shape.js'
import { type StepCa, startStepCa } from './step-ca.js'
import { findTool } from '../support/tools.js'

const HOSTS = [1, 2, 3]
const TITLE = 'signing with a real step-ca, as docs/certificates.md describes'

const TOOLS = ['step', 'step-ca'].map(findTool)
const missing = TOOLS.flatMap((tool) => ('missing' in tool ? [tool.missing] : []))

/** The page's code blocks: for the CA's host, for the runner before the deploy, and the inputs. */
const [onCa = '', onRunner = '', inputs = ''] = (
  /^### step-ca$([\s\S]*?)^### /m.exec(textOf('docs/certificates.md')) ?? []
)
  .slice(1)
  .flatMap((section) => readPage(section).blocks.map(({ text }) => text))

describe.skipIf(missing.length > 0)(
  missing.length > 0 ? `${TITLE} (skipped: ${missing.join('; ')})` : TITLE,
  () => {
    let lab: Lab
    let cache: Awaited<ReturnType<typeof makeToolCache>>
    let ca: StepCa

    beforeAll(async () => {
      lab = await e2eLab()
      cache = await makeToolCache()
      ca = await startStepCa(TOOLS.flatMap((tool) => ('path' in tool ? [tool.path] : [])))
    })
    afterAll(async () => {
      await ca?.close()
      await cache?.remove()
    })

    test('members and clients get certificates of its intermediate CA, and new ones without a restart', async () => {
      const caCert = await ca.onHost(onCa)
      await ca.restart()
      await ca.onRunner(onRunner)
      const client = join(ca.folder, 'client')
      const given = {
        ...(await lab.inputs(HOSTS, VERSION)),
        ...(parse(inputs) as Record<string, string>),
        'ca-cert': caCert,
        'ca-key': '',
        'client-certificates': `monitor=${client}`,
      }
      const options = { env: { ...cache.options.env, ...ca.runner } }
      await deployTwice({ lab, hosts: HOSTS, inputs: given, options })
      const process = () => lab.on(1, 'systemctl show -p MainPID -p ExecMainStartTimestampMonotonic etcd')
      const served = async () =>
        certificateText(await lab.on(1, 'cat /etc/kubernetes/ssl/etcd.pem'), ca.caFile)
      expect(await served()).toMatch(/Issuer: .*Intermediate CA/)

      const before = await process()
      const wider = await run({ ...given, 'certificate-sans': 'etcd.example.com' }, options)
      passed(wider)
      expect(await served()).toContain('DNS:etcd.example.com')
      expect(await process()).toBe(before)
    })
  },
)
