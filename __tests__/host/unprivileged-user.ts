import { spawn, type ChildProcess } from 'node:child_process'

/** A user that every system has and that is not root: "daemon". */
export const SOMEBODY = 1

/** Starts a process as that user, or as root if `uid` is 0. It runs the script, prints `ready` and waits. */
export const processOf = (script: string, uid = SOMEBODY): Promise<ChildProcess> =>
  new Promise((resolve, reject) => {
    const child = spawn('sh', ['-c', `${script}\necho ready\nread -r _`], {
      uid,
      gid: uid,
      cwd: '/',
      stdio: ['pipe', 'pipe', 'ignore'],
    })
    child.stdout.once('data', () => resolve(child))
    child.once('error', reject)
    child.once('exit', (code) => reject(new Error(`it ended with ${code}`)))
  })
