/** The table that ends `status` and `health`. It fits into 80 columns. */
import { unbreakableUnits } from '../advised-command.js'
import { isNearQuota, shortSize } from '../cluster/sizes.js'
import { upperBoundNotes } from '../health/latency.js'
import {
  type ClusterStatus,
  clusterStatus,
  type MemberAtAGlance,
  RENEWAL_DUE_DAYS,
} from '../health/status.js'
import { uncheckedItems } from '../health/verdict.js'
import { count, type StyledText } from '../text.js'
import { formatAge } from '../time/format.js'
import { TABLE_WIDTH } from './columns.js'
import type { Outcome } from './outcome.js'

/** Returns the cluster's status; undefined unless the run is a health check that has reached a verdict. */
export const statusOfOutcome = ({ verdict, statusDetails }: Outcome): ClusterStatus | undefined =>
  verdict && statusDetails && clusterStatus(verdict, statusDetails)

/** Renders the table and the lines below it, each line as styled pieces. Empty if the run has no status. */
export const statusLines = (outcome: Outcome): readonly (readonly StyledText[])[] => {
  const status = statusOfOutcome(outcome)
  if (status === undefined) return []
  // `health` has already logged these with its verdict.
  const { notes = [], unchecked = [] } = (outcome.operation === 'status' && outcome.verdict) || {}
  return [
    [],
    ...memberLines(status.members),
    [],
    ...labelledLines('Cluster ID', status.clusterId === null ? UNKNOWN : { text: status.clusterId }),
    ...labelledLines('Newest snapshot', snapshotCell(status, outcome.startedAt)),
    ...footnotes('Unknown (?)', reasonsForUnknowns(status)),
    ...footnotes('Upper bound (<)', upperBoundNotes(outcome.verdict?.endpoints ?? [])),
    ...footnotes('Note', notes),
    ...footnotes('Not checked', uncheckedItems({ unchecked })),
    [],
  ]
}

const UNKNOWN: StyledText = { text: '?', tone: 'faint' }
/** Fills the cells that do not apply to a member that is down. */
const NOT_APPLICABLE: StyledText = { text: '-', tone: 'faint' }

interface StatusColumn {
  readonly title: string
  readonly isNumber?: true
  readonly cell: (member: MemberAtAGlance) => StyledText
}

const HEALTH_CELLS: Readonly<Record<NonNullable<MemberAtAGlance['health']>, StyledText>> = {
  ok: { text: 'ok', tone: 'good' },
  learner: { text: 'joining', tone: 'warning' },
  alarm: { text: 'alarm', tone: 'bad' },
  failing: { text: 'failing', tone: 'bad' },
  down: { text: 'down', tone: 'bad' },
}

const missingValueCell = ({ health }: MemberAtAGlance): StyledText =>
  health === 'down' ? NOT_APPLICABLE : UNKNOWN

const COLUMNS: readonly StatusColumn[] = [
  { title: 'MEMBER', cell: ({ name }) => ({ text: name }) },
  { title: 'HEALTH', cell: ({ health }) => (health === null ? UNKNOWN : HEALTH_CELLS[health]) },
  {
    title: 'ROLE',
    cell: (one) =>
      one.role === null
        ? missingValueCell(one)
        : { text: one.role, ...(one.role === 'leader' && { tone: 'strong' }) },
  },
  { title: 'VERSION', cell: (one) => (one.version === null ? missingValueCell(one) : { text: one.version }) },
  { title: 'SIZE / QUOTA', isNumber: true, cell: (one) => sizeCell(one) },
  { title: 'LATENCY', isNumber: true, cell: (one) => latencyCell(one) },
  { title: 'CERT', isNumber: true, cell: (one) => certificateCell(one) },
]

const sizeCell = (member: MemberAtAGlance): StyledText => {
  const { dbSize, quota } = member
  if (dbSize === null) return missingValueCell(member)
  const text = `${shortSize(dbSize)} / ${quota === null ? '?' : quota === 0 ? 'none' : shortSize(quota)}`
  return quota && isNearQuota(dbSize, quota) ? { text, tone: dbSize < quota ? 'warning' : 'bad' } : { text }
}

const latencyCell = ({ latencyMs: ms, isLatencyUpperBound, health }: MemberAtAGlance): StyledText => {
  if (ms === null) return health === null || health === 'ok' ? UNKNOWN : NOT_APPLICABLE
  const text = ms >= 999.5 ? `${(ms / 1000).toFixed(1)} s` : `${ms.toFixed(ms < 99.95 ? 1 : 0)} ms`
  return { text: isLatencyUpperBound ? `<${text}` : text }
}

const certificateCell = ({ hasCertificate, certificateDaysLeft: days }: MemberAtAGlance): StyledText => {
  if (hasCertificate === false) return { text: 'no TLS', tone: 'warning' }
  if (days === null) return UNKNOWN
  if (days < 0) return { text: 'expired', tone: 'bad' }
  return { text: `${days} d`, ...(days < RENEWAL_DUE_DAYS && { tone: 'warning' }) }
}

/**
 * Renders the heading and a row for each member. If that is too wide, the columns move closer, and then a
 * name that is too long gets a line of its own.
 */
const memberLines = (members: readonly MemberAtAGlance[]): readonly (readonly StyledText[])[] => {
  const heading = COLUMNS.map(({ title }): StyledText => ({ text: title, tone: 'strong' }))
  const rows = [heading, ...members.map((member) => COLUMNS.map(({ cell }) => cell(member)))]
  const [longestName = 0, ...widths] = COLUMNS.map((_, at) =>
    Math.max(...rows.map((row) => row[at]!.text.length)),
  )
  const roomForNames = (gap: number): number =>
    widths.reduce((left, width) => left - gap - width, TABLE_WIDTH)
  const gap = longestName > roomForNames(2) && longestName <= roomForNames(1) ? 1 : 2
  const nameWidth = Math.min(longestName, roomForNames(gap))
  return rows.flatMap(([name = UNKNOWN, ...cells]) => {
    const rest = cells.map((cell, at) => {
      const text = COLUMNS[at + 1]!.isNumber ? cell.text.padStart(widths[at]!) : cell.text.padEnd(widths[at]!)
      return { ...cell, text: ' '.repeat(gap) + text }
    })
    return name.text.length > nameWidth
      ? [[name], [{ text: ' '.repeat(nameWidth) }, ...rest]]
      : [[{ ...name, text: name.text.padEnd(nameWidth) }, ...rest]]
  })
}

const LABEL_WIDTH = 'Newest snapshot  '.length

/** Renders a text beside its label, wrapped at blanks. */
export const labelledLines = (
  label: string,
  { text, ...style }: StyledText,
): readonly (readonly StyledText[])[] => {
  const lines: string[] = []
  for (const word of unbreakableUnits(text)) {
    const last = lines.at(-1)
    if (last === undefined) lines.push(word)
    else if (LABEL_WIDTH + last.length + 1 + word.length > TABLE_WIDTH) lines.push(`  ${word}`)
    else lines[lines.length - 1] = `${last} ${word}`
  }
  return lines.map((line, at) => [
    { text: (at === 0 ? label : '').padEnd(LABEL_WIDTH), tone: 'strong' },
    { text: line, ...style },
  ])
}

const footnotes = (label: string, texts: readonly string[]): readonly (readonly StyledText[])[] =>
  texts.flatMap((text, at) => labelledLines(at === 0 ? label : '', { text, tone: 'faint' }))

const snapshotCell = ({ snapshots, clusterId }: ClusterStatus, now: string): StyledText => {
  if (snapshots === null || snapshots.hostsRead === 0) return UNKNOWN
  const { newest, dir, hosts, hostsRead } = snapshots
  const unread = hostsRead < hosts ? `; ${count(hosts - hostsRead, 'host')} could not be read` : ''
  if (newest === null) return { text: `none in ${dir}${unread}`, tone: 'warning' }
  const age = formatAge(Math.max(0, Date.parse(now) - Date.parse(newest.time)))
  const whose = newest.clusterId === clusterId ? '' : `, of cluster ${newest.clusterId}`
  return { text: `${age} old (${newest.time}), on ${newest.member}${whose}${unread}` }
}

const reasonsForUnknowns = ({ from, members, snapshots, clusterId }: ClusterStatus): readonly string[] => {
  const explain = (matches: (one: MemberAtAGlance) => boolean, sentence: (names: string) => string) => {
    const names = members.filter(matches).map(({ name }) => name)
    if (names.length === 0) return []
    return [sentence(names.length === members.length ? 'the members' : names.join(', '))]
  }
  return [
    ...explain(
      ({ health }) => health === null,
      (names) => `This run could not query ${names}.`,
    ),
    ...explain(
      ({ health, version }) => health !== null && health !== 'down' && version === null,
      (names) => `etcd did not report the status of ${names}.`,
    ),
    ...explain(
      ({ dbSize, quota }) => dbSize !== null && quota === null,
      (names) => `The quota of ${names} could not be read: etcd reports it since 3.6.`,
    ),
    ...explain(
      ({ health, latencyMs }) => health === 'ok' && latencyMs === null,
      (names) => `No read through ${names} was timed.`,
    ),
    ...explain(
      (one) => one.health !== null && one.hasCertificate === true && one.certificateDaysLeft === null,
      (names) => `The certificate of ${names} could not be read.`,
    ),
    ...(from === 'metrics' ? ["Certificates, snapshots and the cluster's ID need root."] : []),
    ...(from !== 'metrics' && clusterId === null ? ['The members reported no cluster ID, or several.'] : []),
    ...(from === 'endpoints' ? ['Snapshots are on the hosts, which endpoints do not reach.'] : []),
    ...(snapshots?.hostsRead === 0 ? [`No host listed its snapshots in ${snapshots.dir}.`] : []),
  ]
}
