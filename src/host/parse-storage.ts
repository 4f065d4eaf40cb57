/** Parses the rows of sh/facts/storage.sh: mounts and free space. */
import type { MountFact, DirectoryFact } from '../cluster/facts/files.js'
import type { Rows } from './rows.js'

export interface StorageRows {
  /** `mount`: label of a directory, mount ID. */
  readonly mounts: Rows
  /** `mountinfo`: a line of /proc/self/mountinfo. */
  readonly lines: Rows
  /** `storage`: "INODES FREE-INODES FREE-BLOCKS BLOCK-BYTES BLOCKS" by label. Reserved ones are not free. */
  readonly storage: Rows
  /** Labels in the order of the script. */
  readonly labels: readonly string[]
}

/** Free space and mount, by the label of a directory. */
export type Storage = ReadonlyMap<string, Space & Pick<DirectoryFact, 'mount'>>

type Space = Partial<Pick<DirectoryFact, 'availableInodes' | 'availableBytes' | 'totalBytes'>>

/**
 * Parses the rows of sh/facts/mount-of.sh and storage.sh into the mount and free space of each directory, by
 * its label. Leaves out malformed values, and all free space unless each of `labels` has its row.
 */
export const parseStorage = ({ mounts, lines, storage, labels }: StorageRows): Storage => {
  const mountsById = new Map(
    lines.flatMap(([line = '']) => {
      const mount = parseMountLine(line)
      return mount === undefined ? [] : [mount]
    }),
  )
  const mountIds = new Map(mounts.map(([label, id]) => [label, id]))
  const hasAllRows = storage.length === labels.length
  return new Map(
    [...new Set([...labels, ...mountIds.keys()])].map((label = '', index) => {
      const mount = mountsById.get(mountIds.get(label) ?? '')
      const free = hasAllRows ? parseFreeSpace(storage[index]?.[0] ?? '') : {}
      return [label, { ...free, ...(mount === undefined ? {} : { mount }) }]
    }),
  )
}

/** Omits the inodes if their total is 0, as on btrfs and other file systems that create them on demand. */
const parseFreeSpace = (text: string): Space => {
  const [, inodes, freeInodes, blocks, bytes, allBlocks] =
    /^(\d{1,20}) (\d{1,20}) (\d{1,20}) (\d{1,20})(?: (\d{1,20}))?$/.exec(text) ?? []
  if (inodes === undefined) return {}
  return {
    availableBytes: Number(blocks) * Number(bytes),
    ...(Number(allBlocks) > 0 && { totalBytes: Number(allBlocks) * Number(bytes) }),
    ...(Number(inodes) === 0 ? {} : { availableInodes: Number(freeInodes) }),
  }
}

/**
 * Parses a line of /proc/self/mountinfo (proc(5)), or returns undefined if it is malformed:
 * `36 35 98:0 /root /point rw,noatime master:1 - ext3 /dev/root rw,errors=continue`.
 */
const parseMountLine = (line: string): readonly [id: string, mount: MountFact] | undefined => {
  const fields = line.split(' ')
  const [id = '', , device = '', , point = '', options = ''] = fields
  const dash = fields.indexOf('-', 6)
  const type = fields[dash + 1] ?? ''
  if (!/^\d+$/.test(id) || !/^\d+:\d+$/.test(device) || dash < 0 || type === '') return undefined
  return [id, { device, point: unescapeOctal(point), type, noexec: options.split(',').includes('noexec') }]
}

/** Decodes the octal escapes that the kernel writes for spaces, tabs, newlines and backslashes. */
const unescapeOctal = (text: string): string =>
  text.replace(/\\([0-7]{3})/g, (_, digits: string) => String.fromCharCode(parseInt(digits, 8)))
