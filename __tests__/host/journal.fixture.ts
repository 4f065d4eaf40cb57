/** Builds the output of start-history.sh. */
const NOW = 1_800_000_000

const systemd = (id: string, invocation: string, more = '') =>
  `MESSAGE_ID=${id}\nINVOCATION_ID=${invocation}\n${more}`
export const starting = (id: string) => systemd('7d4958e842da4a758f6c1cdc7b36dcc5', id)
export const started = (id: string) => [
  starting(id),
  systemd('39f53479d3a045ac8e11786248231fbf', id, 'JOB_RESULT=done\n'),
]
export const stopping = (id: string) => systemd('de5b426a63be47a7b6ac3eaac82e2f6f', id)
export const failed = (id: string, result: string) =>
  systemd('d9b373ed55a64feb8242e02dbe79a49c', id, `UNIT_RESULT=${result}\n`)
export const restartScheduled = (id: string) => systemd('5eb03494b6584870a536b337290809b3', id)
export const crashed = (id: string, result = 'signal') => [failed(id, result), restartScheduled(id)]
export const audit = (text: string) => `MESSAGE=${text} run=https://example.com/1 actor=octocat\n`

/** The entries are one hour apart, and the first one is `hours` old. */
export const journalOutput = (
  restarts: number | undefined,
  entries: readonly string[],
  hours = entries.length,
): string =>
  [
    `NOW=${NOW}\n`,
    restarts === undefined ? '' : `NRestarts=${restarts}\n`,
    ...entries.map((entry, index) => `__REALTIME_TIMESTAMP=${NOW - 3600 * (hours - index)}000000\n${entry}`),
    'END=\n',
  ].join('')
