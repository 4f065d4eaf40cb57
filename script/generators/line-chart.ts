/** A line of a chart. Each point includes the range of its values. */
export interface Line {
  readonly name: string
  readonly points: readonly {
    readonly x: number
    readonly y: number
    readonly least: number
    readonly most: number
  }[]
}

export interface LineChart {
  readonly title: string
  readonly xTitle: string
  readonly yTitle: string
  readonly lines: readonly Line[]
}

/**
 * These colors are readable on both white and GitHub's dark background, because an image cannot detect the
 * theme.
 */
const TEXT = '#6e7781'
const COLOURS = ['#2f81f7', '#d1620f', '#2da44e', '#bf4b8a'] as const
/** One dash pattern per line, so that lines can be told apart without color. */
const DASHES = ['none', '7 4', '2 4', '10 4 2 4']

const [WIDTH, HEIGHT] = [720, 400]
const FRAME = { left: 64, right: 484, top: 48, bottom: 344 }

/** Renders a standalone, deterministic SVG without background, scripts or fonts. Both axes start at 0. */
export const lineChart = ({ title, xTitle, yTitle, lines }: LineChart): string => {
  const points = lines.flatMap((line) => line.points)
  const xs = [...new Set(points.map(({ x }) => x))].sort((a, b) => a - b)
  const ticks = ticksUpTo(Math.max(...points.map(({ most }) => most)))
  const place = (from: number, to: number, most: number) => (value: number) =>
    round(from + ((to - from) * value) / most)
  const x = place(FRAME.left, FRAME.right, Math.max(...xs))
  const y = place(FRAME.bottom, FRAME.top, ticks.at(-1) ?? 1)
  const middle = (FRAME.left + FRAME.right) / 2
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${WIDTH} ${HEIGHT}" font-family="sans-serif" font-size="13" fill="${TEXT}" role="img">`,
    `<title>${escape(title)}</title>`,
    text(FRAME.left, 24, title, 'font-size="16" font-weight="bold"'),
    text(middle, HEIGHT - 14, xTitle, 'text-anchor="middle"'),
    text(FRAME.left, FRAME.top - 8, yTitle, 'text-anchor="middle"'),
    ...ticks.flatMap((tick) => [
      `<path d="M${FRAME.left} ${y(tick)}H${FRAME.right}" stroke="${TEXT}" stroke-opacity="0.35"/>`,
      text(FRAME.left - 8, y(tick) + 4, String(tick), 'text-anchor="end"'),
    ]),
    ...xs.map((tick) => text(x(tick), FRAME.bottom + 20, String(tick), 'text-anchor="middle"')),
    ...lines.flatMap((line, index) => drawn(line, index, x, y)),
    '</svg>\n',
  ].join('\n')
}

const drawn = (
  { name, points }: Line,
  index: number,
  x: (value: number) => number,
  y: (value: number) => number,
): readonly string[] => {
  const colour = COLOURS[index % COLOURS.length] ?? TEXT
  const dash = DASHES[index % DASHES.length]
  const way = points.map((point, at) => `${at === 0 ? 'M' : 'L'}${x(point.x)} ${y(point.y)}`).join('')
  const key = FRAME.top + 12 + index * 26
  const stroke = `stroke="${colour}" stroke-width="2" fill="none"`
  return [
    `<path d="${way}" ${stroke} stroke-dasharray="${dash}"/>`,
    ...points.map(
      ({ x: at, least, most }) =>
        `<path d="M${x(at)} ${y(least)}V${y(most)}" stroke="${colour}" stroke-width="5" stroke-opacity="0.4"/>`,
    ),
    ...points.map((point) => `<circle cx="${x(point.x)}" cy="${y(point.y)}" r="3.5" fill="${colour}"/>`),
    `<path d="M${FRAME.right + 16} ${key}h28" ${stroke} stroke-dasharray="${dash}"/>`,
    text(FRAME.right + 50, key + 4, name),
  ]
}

/** Returns ticks from 0 to at least `most`, in up to six steps of 1, 2 or 5 times a power of ten. */
const ticksUpTo = (most: number): readonly number[] => {
  const power = 10 ** Math.floor(Math.log10(most / 6))
  const step = power * ([1, 2, 5, 10].find((times) => most / (times * power) <= 6) ?? 10)
  const count = Math.ceil(most / step)
  return Array.from({ length: count + 1 }, (_, index) => Number((index * step).toPrecision(6)))
}

const round = (value: number): number => Math.round(value * 10) / 10
const escape = (words: string): string => words.replaceAll('&', '&amp;').replaceAll('<', '&lt;')
const text = (x: number, y: number, words: string, more = ''): string =>
  `<text x="${x}" y="${y}"${more === '' ? '' : ` ${more}`}>${escape(words)}</text>`
