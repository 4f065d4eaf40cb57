import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { generateX25519Identity, identityToRecipient } from 'age-encryption'
import { describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import { assumedState } from '../../src/cluster/request.js'
import { withBackupKey } from '../../src/init/backup-key.js'
import { parseForSurvey, parseInputs } from '../../src/init/request.js'
import { backupAdvice, keyFiles, keysAdvice } from '../../src/init/results.js'
import type { InitRequest } from '../../src/init/types.js'
import { workflowFiles } from '../../src/init/workflows.js'
import type { Workflow } from '../workflows/workflow.js'
import { answering } from './answers.js'
import { FOR_BLANK_HOSTS, newRepository } from './setting.js'

const IDENTITY = await generateX25519Identity()
const RECIPIENT = await identityToRecipient(IDENTITY)

/** Returns what `init` writes and prints for a request, if the hosts already run etcd. */
const resultOf = (request: InitRequest) => {
  const inputs = { ...request.inherited, ...FOR_BLANK_HOSTS, ...request.givenInputs }
  const desired = assumedState(parseInputs({ ...inputs, operation: 'plan' }, {}).request)
  const survey = { inputs, desired, isNewCluster: false }
  const workflows = workflowFiles(request, inputs).map(({ text }) => text)
  const steps = (parse(workflows.at(-1) ?? 'jobs: {}') as Workflow).jobs['backup']?.steps ?? []
  return {
    workflows,
    recipients: desired.snapshot.encryptTo,
    upload: steps.find(({ uses }) => uses?.startsWith('actions/upload-artifact@')),
    key: keyFiles(request, survey, 'ed25519').find(({ path }) => path.endsWith('/backup-key.txt')),
    advice: [...keysAdvice(request, survey, undefined), ...backupAdvice(request, survey)].join('\n'),
  }
}

describe('the backups that init sets up', () => {
  it('are uploaded on github.com, encrypted for a new key that no workflow gets', async () => {
    const { workflows, recipients, upload, key, advice } = resultOf(await newRepository().request('eu'))
    expect(key?.isPrivate).toBe(true)
    expect(recipients).toEqual([await identityToRecipient(/^AGE-.*/m.exec(key!.text)![0])])
    expect(upload?.with).toMatchObject({ path: 'etcd-backup/*.age', 'if-no-files-found': 'error' })
    expect(workflows.join()).not.toMatch(/identity|AGE-SECRET/i)
    expect(advice).toContain('password manager')
  })

  it.each([
    ['a flag', [`--snapshot-encrypt-to=${RECIPIENT}`], {}],
    [
      'the defaults in the cluster file',
      [],
      { 'etcd-clusters.yml': `defaults:\n  snapshot-encrypt-to: ${RECIPIENT}\nclusters:\n  us: {}\n` },
    ],
  ])('use the recipient in %s, and get no new key', async (_, flags, files) => {
    const { recipients, upload, key } = resultOf(await newRepository(files).request('eu', ...flags))
    expect([recipients, upload !== undefined, key]).toEqual([[RECIPIENT], true, undefined])
  })

  const requestWithKeyFile = (text: string): Promise<InitRequest> => {
    const repository = newRepository()
    const keys = join(repository.root, '../keys')
    mkdirSync(keys)
    writeFileSync(join(keys, 'backup-key.txt'), text)
    return repository.request('eu', `--keys-dir=${keys}`)
  }

  it('use the key that is already in the key directory, and do not replace it', async () => {
    const result = resultOf(await requestWithKeyFile(`# created earlier\r\n${IDENTITY}\r\n`))
    expect(result).toMatchObject({ recipients: [RECIPIENT], key: undefined })
  })

  it.each([
    ['empty', ''],
    ['only a public key', RECIPIENT],
    ['truncated', IDENTITY.slice(0, -3)],
  ])('are refused if that key file is %s', async (_, text) => {
    await expect(requestWithKeyFile(text)).rejects.toThrow(/backup-key\.txt: it has no valid age identity/)
  })

  it.each([
    ['without workflows', '--ci=none', 'docs/backup.md#off-site-copies'],
    ['on Gitea', '--uses=https://git.example.org/a/b@v1', 'docs/examples/s3.yml'],
    ['if encryption is disabled', '--snapshot-encrypt-to=none', 'docs/examples/s3.yml'],
  ])('stay on the hosts %s, and init links to an alternative', async (_, flag, page) => {
    const { upload, key, advice } = resultOf(await newRepository().request('eu', flag))
    expect([upload, key]).toEqual([undefined, undefined])
    expect(advice).toContain(page)
  })

  it('stay on the hosts if the user declines the upload', async () => {
    const request = { ...(await newRepository().request('eu', '--ci=none')), ci: 'github' } as const
    const dialog = answering(['maybe', 'No'])
    expect(await withBackupKey(request, { dialog, maskSecret: () => {} })).toEqual(request)
    expect(dialog.shown[0]).toContain('Anyone who can read the repository')
  })

  it('are refused before any login if the recipient is malformed', () => {
    const inputs = { ...FOR_BLANK_HOSTS, 'snapshot-encrypt-to': 'age1x' }
    expect(() => parseForSurvey(inputs, {})).toThrow('is not an age recipient')
  })
})
