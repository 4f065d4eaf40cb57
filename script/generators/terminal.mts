import '../lib/uncaught-errors.js'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { playFirstDay } from '../../lab/first-day.js'
import { labUp } from '../../lab/lab.js'
import { RECOMMENDED_VERSION } from '../../src/etcd/releases/release.js'
import { firstDayPicture } from './terminal-picture.js'

const FROM = '3.5.37'
const FILE = join(import.meta.dirname, '../../docs/pictures/terminal.svg')

const lab = await labUp(process.env['PICTURES_LAB'] ?? 'pictures', 3, [FROM, RECOMMENDED_VERSION])
await lab.command('reset', 'all')
const home = await mkdtemp(join(tmpdir(), 'home-'))
try {
  const scenes = await playFirstDay({ lab, hosts: [1, 2, 3], from: FROM, to: RECOMMENDED_VERSION, home })
  await writeFile(FILE, firstDayPicture(scenes))
} finally {
  await rm(home, { recursive: true })
}
