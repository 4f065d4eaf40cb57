import { mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { onTestFinished } from 'vitest'
import { parseProgramArguments } from '../../src/command-line/arguments.js'
import { writeNewFiles } from '../../src/init/files.js'
import { repositoryFiles } from '../../src/init/repository.js'
import type { InputTexts } from '../../src/init/types.js'
import { readInitRequest } from '../../src/init/request.js'
import { NEW_CLUSTER } from '../../src/init/survey.js'
import { workflowFiles } from '../../src/init/workflows.js'
import { anyHost, ca, sshKey } from '../inputs/setting.js'
import { gitIn } from '../workflows/git.js'
import { answering } from './answers.js'

/** The inputs that `init` finds for three blank hosts. */
export const FOR_BLANK_HOSTS: InputTexts = {
  ...NEW_CLUSTER,
  hosts: '192.168.1.1\n192.168.1.2\n192.168.1.3',
  version: '3.6.18',
  'ssh-user': 'root',
  'ssh-private-key': sshKey,
  'ssh-known-hosts': anyHost,
  'ca-cert': ca.certPem,
  'ca-key': ca.keyPem,
}

/** Creates a Git repository with these files, and removes it after the test. */
export const newRepository = (files: Readonly<Record<string, string | Buffer>> = {}) => {
  const home = realpathSync(mkdtempSync(join(tmpdir(), 'etcd-deploy-init-')))
  onTestFinished(() => rmSync(home, { recursive: true }))
  const root = join(home, 'repository')
  gitIn(home)('init', root)
  const dialog = answering()
  const all = { '.git/refs/remotes/origin/HEAD': 'ref: refs/remotes/origin/main\n', ...files }
  for (const [path, content] of Object.entries(all)) {
    mkdirSync(dirname(join(root, path)), { recursive: true })
    writeFileSync(join(root, path), content)
  }
  const requestIn = (cwd: string, ...words: readonly string[]) =>
    readInitRequest(parseProgramArguments(['init', ...words, '--hosts=192.168.1.1']), {
      env: { HOME: home, SSH_AUTH_SOCK: join(home, 'agent') },
      cwd,
      dialog,
      maskSecret: () => {},
    })
  const request = (...words: readonly string[]) => requestIn(root, ...words)
  return {
    root,
    request,
    requestIn,
    shown: dialog.shown,
    read: (path: string): string => readFileSync(join(root, path), 'utf8'),
    /** Writes the files that `init` would write with these arguments, after finding these inputs. */
    init: async (words: readonly string[], found: InputTexts = {}) => {
      const asked = await request(...words)
      const inputs = { ...FOR_BLANK_HOSTS, ...found }
      const { config, files: beside } = repositoryFiles(asked, inputs)
      const workflows = workflowFiles(asked, inputs)
      writeNewFiles([...beside, ...workflows], config)
      return workflows
    },
  }
}
