/** Generates the example workflows from the code that `init` uses. */
import { alertStep, heartbeatStep } from '../../src/init/workflow-steps.js'
import { renderWorkflows, type WorkflowSettings } from '../../src/init/workflows.js'

const workflowsFor = (ci: WorkflowSettings['ci']) =>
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
      uses: 'your-org/etcd-deploy@v1',
    },
    { 'ca-cert': '@production/ca.pem' },
  )

/** Replaces the step of the same name in a handwritten example. */
const withStep = (example: string, step: string): string => {
  const present = new RegExp(`^ {6}${step.split('\n')[0]}(?:\n {8}.*)*`, 'm')
  if (!present.test(example)) throw new Error(`an example has no step that matches ${present}`)
  return example.replace(present, () => step.replace(/^/gm, ' '.repeat(6)))
}

/** Each example has its own issue, so that one workflow's success cannot close the issue of another. */
const withAlerts =
  (job: 'health' | 'backup', name: string) =>
  (example: string): string =>
    withStep(
      withStep(example, alertStep(`production ${name}`)),
      heartbeatStep(`${job.toUpperCase()}_HEARTBEAT_URL`),
    )

export const EXAMPLE_WORKFLOWS: Readonly<Record<string, (present: string) => string>> = {
  'docs/examples/azure.yml': withAlerts('backup', 'backup to Azure'),
  'docs/examples/backup.yml': withAlerts('backup', 'backup to an artifact'),
  'docs/examples/backup-on-host.yml': () => workflowsFor('github').backup,
  'docs/examples/deploy.yml': () => workflowsFor('github').deploy,
  'docs/examples/deploy-reviewed.yml': () => workflowsFor('github-review').deploy,
  'docs/examples/gcs.yml': withAlerts('backup', 'backup to Cloud Storage'),
  'docs/examples/health.yml': () => workflowsFor('github').health,
  'docs/examples/health-without-root.yml': withAlerts('health', 'health check without root'),
  'docs/examples/plan.yml': () => workflowsFor('github').plan,
  'docs/examples/s3.yml': withAlerts('backup', 'backup to S3'),
}
