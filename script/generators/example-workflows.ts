/** Generates the example workflows from the code that `init` uses. */
import { readFileSync } from 'node:fs'
import type { InputTexts } from '../../src/init/types.js'
import { heartbeatStep, UPLOAD_ALERT_STEP } from '../../src/init/workflow-steps.js'
import { renderWorkflows, type WorkflowSettings } from '../../src/init/workflows.js'

const workflowsFor = (ci: WorkflowSettings['ci'], inputs: InputTexts = {}) =>
  renderWorkflows(
    {
      ci,
      server: 'github.com',
      cluster: 'production',
      root: '/',
      configPath: '/etcd-clusters.yml',
      branches: ['main'],
      environment: 'etcd-production',
      runsOn: 'self-hosted',
      actionRef: 'your-org/etcd-deploy@v1',
    },
    { 'ca-cert': '@production/ca.pem', ...inputs },
  )

/** Replaces the step of the same name in a handwritten example. */
const withStep = (example: string, step: string): string => {
  const present = new RegExp(`^ {6}${step.split('\n')[0]}(?:\n {8}.*)*`, 'm')
  if (!present.test(example)) throw new Error(`an example has no step that matches ${present}`)
  return example.replace(present, () => step.replace(/^/gm, ' '.repeat(6)))
}

const withHeartbeat = (example: string, secret: string): string =>
  withStep(example, heartbeatStep(secret).replace('- ', '- name: Send a heartbeat\n  '))

const withUploadAlerts = (example: string): string =>
  withHeartbeat(withStep(example, UPLOAD_ALERT_STEP), 'BACKUP_HEARTBEAT_URL')

const FLEET_JOBS_HEADER = `# The jobs that fleet.yml calls. Copy this file too, because GitHub gives your self-hosted runners only to
# workflows of your own account or organization. It does not run on GitHub Enterprise Server.
#
# @v1 tracks the latest v1 release. To pin a release, replace v1 with its commit SHA.
`

/** Returns the reusable workflow for a user's repository, where it cannot check out the action beside itself. */
const fleetJobs = (): string =>
  readFileSync('.github/workflows/fleet.yml', 'utf8')
    .replace(/^(?:# .*\n)+/, FLEET_JOBS_HEADER)
    .replace('name: etcd fleet', 'name: etcd fleet jobs')
    .replace(/ {6}ACTION_TOKEN:\n.*\n/, '')
    .replace(/ {6}#.*\n {6}- &check-out-action\n(?: {8}.*\n)+\n/, '')
    .replaceAll('      - *check-out-action\n', '')
    .replaceAll('uses: ./.etcd-deploy', 'uses: your-org/etcd-deploy@v1')

export const EXAMPLE_WORKFLOWS: Readonly<Record<string, (present: string) => string>> = {
  'docs/examples/azure.yml': withUploadAlerts,
  'docs/examples/backup.yml': withUploadAlerts,
  'docs/examples/backup-and-upload.yml': () =>
    workflowsFor('github', { 'snapshot-encrypt-to': 'age1' }).backup,
  'docs/examples/backup-on-host.yml': () => workflowsFor('github').backup,
  'docs/examples/deploy.yml': () => workflowsFor('github').deploy,
  'docs/examples/deploy-reviewed.yml': () => workflowsFor('github-review').deploy,
  'docs/examples/fleet-jobs.yml': fleetJobs,
  'docs/examples/gcs.yml': withUploadAlerts,
  'docs/examples/health.yml': () => workflowsFor('github').health,
  'docs/examples/health-without-root.yml': (example) => withHeartbeat(example, 'HEALTH_HEARTBEAT_URL'),
  'docs/examples/plan.yml': () => workflowsFor('github').plan,
  'docs/examples/plan-reviewed.yml': () => workflowsFor('github-review').plan,
  'docs/examples/s3.yml': withUploadAlerts,
}
