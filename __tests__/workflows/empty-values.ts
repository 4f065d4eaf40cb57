/** Follows a job's steps in a run whose variables, outputs and inputs are all empty. */
import { spawnSync } from 'node:child_process'
import { expand, holds, type Job, type Step } from './workflow.js'

/** Values for a deploy in which everything is empty, and the snapshot was stored unencrypted. */
export const emptyValues =
  (job: Job) =>
  (name: string): string => {
    if (name === 'inputs.operation') return 'deploy'
    if (name === 'job.status') return 'success'
    if (name === 'env.STAGE') return job.env?.['STAGE'] ?? ''
    return name.endsWith('.snapshot-file') ? 'etcd-backup/snapshot.db' : ''
  }

const isRun = (step: Step, job: Job): boolean => holds(step.if, emptyValues(job))

/** Runs a step that validates values. The empty PATH limits its script to shell builtins. */
export const failsJob = (step: Step, job: Job): boolean => {
  if (!step.run?.includes('::error::') || !isRun(step, job)) return false
  const env = Object.entries(step.env ?? {}).map(
    ([name, text]) => [name, expand(text, emptyValues(job))] as const,
  )
  const { status, stdout } = spawnSync('/bin/bash', ['--norc', '-ec', step.run], {
    env: { ...Object.fromEntries(env), PATH: '/nonexistent' },
    encoding: 'utf8',
  })
  return status === 1 && stdout.includes('::error::')
}

export const isReached = (step: Step, job: Job): boolean =>
  isRun(step, job) &&
  (/always\(|cancelled\(|failure\(/.test(step.if ?? '') ||
    !job.steps.slice(0, job.steps.indexOf(step)).some((earlier) => failsJob(earlier, job)))
