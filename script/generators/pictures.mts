import '../lib/uncaught-errors.js'
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type Lab, labUp } from '../../lab/lab.js'
import { run, type RunResult } from '../../lab/runner.js'
import { RECOMMENDED_VERSION } from '../../src/etcd/releases/release.js'
import { drawPage } from './draw-page.js'

const FROM = '3.5.37'
const TO = RECOMMENDED_VERSION
/** The width of a README on GitHub, in pixels. */
const README_WIDTH = 830
const HOSTS = [1, 2, 3]
/** The settings that `init` writes, as the README shows them. */
const QUICK_START = {
  'bin-dir': '/usr/local/bin',
  'ca-dir': '/etc/etcd/pki',
  'certificate-subject': 'CN=etcd',
}
const TLS = QUICK_START['ca-dir']
const ETCDCTL = `${QUICK_START['bin-dir']}/etcdctl --cacert=${TLS}/ca.pem --cert=${TLS}/etcd.pem --key=${TLS}/etcd-key.pem`
const PICTURES_DIR = join(import.meta.dirname, '../../docs/pictures')

/** A loopback port for the metrics, to which a member can move without any warning. */
const NEW_METRICS_PORT = 2391

const repository = await mkdtemp(join(tmpdir(), 'pictures-'))

/** Returns the inputs of the quick start. The cluster file gives the cluster its name in the summaries. */
const inputsFor = async (lab: Lab, version: string): Promise<Record<string, string>> => {
  const { hosts, ...inputs } = await lab.inputs(HOSTS, version)
  const config = join(repository, 'etcd-clusters.yml')
  await writeFile(config, JSON.stringify({ clusters: { production: { hosts, ...QUICK_START } } }))
  return { ...inputs, config, cluster: 'production' }
}

/** Draws the summary page of a run in both themes. Throws if the run did not end with `exitCode`. */
const draw = async (name: string, result: RunResult, exitCode: 0 | 1, width?: number): Promise<void> => {
  if (result.exitCode !== exitCode) throw new Error(`${name}: exit status ${result.exitCode}\n${result.log}`)
  for (const theme of ['light', 'dark'] as const) {
    const file = join(PICTURES_DIR, theme === 'light' ? `${name}.png` : `${name}-${theme}.png`)
    const bytes = await drawPage(result.summary, file, theme, width)
    console.log(`${file}: ${Math.round(bytes / 1024)} KiB`)
  }
}

/** Returns inputs with which the second member cannot start, because another program has its port. */
const inputsWithPortTaken = async (lab: Lab): Promise<Record<string, string>> => {
  const command = `${join(import.meta.dirname, '../../lab/lab')} --lab ${lab.lab}`
  const cases = HOSTS.map(
    (host) =>
      `etcd-${lab.hosts[host - 1]?.address}) ${command} occupy ${host} ${NEW_METRICS_PORT} 127.0.0.1 ;;`,
  )
  return {
    ...(await inputsFor(lab, TO)),
    'metrics-urls': `http://127.0.0.1:${NEW_METRICS_PORT}`,
    'before-member': `echo >>turns; [ $(wc -l <turns) != 2 ] || case $ETCD_DEPLOY_MEMBER in ${cases.join(' ')} esac`,
  }
}

const FIRST_TABLE = /^(?:\|.*\n)+/m
const FIRST_LIST = /^(?:- .*\n(?: +.*\n)*)+/m

/** Crops a run's summary page below the first match. Throws if there is none. */
const cropped = (result: RunResult, lastPart: RegExp): RunResult => {
  const match = lastPart.exec(result.summary)
  if (match === null) throw new Error(`the summary has nothing like ${String(lastPart)}\n${result.log}`)
  return { ...result, summary: result.summary.slice(0, match.index + match[0].length) }
}

const main = async (): Promise<void> => {
  await mkdir(PICTURES_DIR, { recursive: true })
  const lab = await labUp(process.env['PICTURES_LAB'] ?? 'pictures', 3, [FROM, TO])
  await lab.command('reset', 'all')
  const deployed = await run(await inputsFor(lab, FROM))
  if (deployed.exitCode !== 0) throw new Error(deployed.log)
  // The snapshot of an empty cluster has revision 0, which looks like a bug.
  await lab.on(
    1,
    `for key in $(seq 40); do ${ETCDCTL} --endpoints=https://${lab.hosts[0]?.address}:2379 put /app/$key value; done`,
  )

  const upgrade = await inputsFor(lab, TO)
  await draw('plan', cropped(await run({ ...upgrade, operation: 'plan' }), FIRST_LIST), 0, README_WIDTH)
  const rolled = await run(upgrade)
  await draw('roll', rolled, 0)
  await draw('roll-top', cropped(rolled, FIRST_TABLE), 0, README_WIDTH)
  const back = await run(await inputsWithPortTaken(lab))
  await draw('roll-put-back', cropped(back, FIRST_TABLE), 1, README_WIDTH)
}

await main().finally(() => rm(repository, { recursive: true }))
