import { execFileSync, spawnSync } from 'node:child_process'
import { chmodSync, existsSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'

/** Flags that etcd accepts or once accepted, but that no release's help lists. */
const UNNAMED = ['config-file', 'h', 'help', 'version', 'log-output']

/** Returns the lab's release archives on this machine, by version. */
export const archivesHere = (): ReadonlyMap<string, string> => {
  const mirror = join(process.env['ETCD_DEPLOY_LAB_DIR'] ?? '/var/cache/etcd-deploy-lab', 'mirror')
  if (!existsSync(mirror)) return new Map()
  return new Map(
    readdirSync(mirror).flatMap((dir) => {
      const version = dir.replace(/^v/, '')
      const archive = readdirSync(join(mirror, dir)).find((name) => name.endsWith('.tar.gz'))
      return archive === undefined ? [] : [[version, join(mirror, dir, archive)] as const]
    }),
  )
}

/**
 * Returns the flags (without dashes) that an archive's etcd accepts, testing those in its help and
 * `candidates`. The help omits some flags, and lists some removed ones (`--discovery` in 3.7). Throws if etcd
 * does not run.
 */
export const flagsOf = (archive: string, candidates: Iterable<string>): ReadonlySet<string> => {
  const dir = mkdtempSync(join(tmpdir(), 'etcd-flags-'))
  try {
    const etcd = join(dir, 'etcd')
    const unpack = ['-xzOf', archive, '--wildcards', '*/etcd']
    writeFileSync(etcd, execFileSync('tar', unpack, { maxBuffer: 1 << 28 }))
    chmodSync(etcd, 0o755)
    const help = spawnSync(etcd, ['--help'], { encoding: 'utf8' })
    const named = [...`${help.stdout}${help.stderr}`.matchAll(/^ *--?([a-z0-9][a-z0-9-]*)/gm)].map(
      ([, name]) => name ?? '',
    )
    if (named.length < 50) throw new Error(`${archive}: its help names ${named.length} flags only`)
    return new Set([...new Set([...named, ...candidates, ...UNNAMED])].filter((name) => reads(etcd, name)))
  } finally {
    rmSync(dir, { recursive: true })
  }
}

/** etcd parses all flags before it uses any of them, and `--version` keeps it from starting. */
const reads = (etcd: string, name: string): boolean =>
  !/not defined/.test(spawnSync(etcd, [`--${name}=?`, '--version'], { encoding: 'utf8' }).stderr)
