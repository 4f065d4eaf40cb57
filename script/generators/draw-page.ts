import { execFile } from 'node:child_process'
import { mkdtemp, readFile, rm, stat, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { marked } from 'marked'
import { resolveMermaidModule } from '../mermaid/resolve.js'

const WIDTH = 1060
/** The window height of the first pass, which only measures the page. */
const FIRST_HEIGHT = 3000

const FLAGS = [
  '--headless',
  '--no-sandbox',
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--hide-scrollbars',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  '--host-resolver-rules=MAP * ~NOTFOUND',
  '--virtual-time-budget=20000',
]

export type Theme = 'light' | 'dark'

/** Draws a job summary into a PNG as GitHub shows it, without network access. Returns the file's size. */
export const drawPage = async (
  markdown: string,
  file: string,
  theme: Theme,
  width = WIDTH,
): Promise<number> => {
  const dir = await mkdtemp(join(tmpdir(), 'etcd-deploy-page-'))
  try {
    const page = join(dir, 'page.html')
    await writeFile(page, await renderHtml(markdown, theme))
    const chromium = (...args: readonly string[]) =>
      promisify(execFile)(
        process.env['CHROMIUM'] ?? 'chromium',
        [...FLAGS, `--user-data-dir=${join(dir, 'profile')}`, ...args, `file://${page}`],
        { maxBuffer: 1 << 26, timeout: 120_000 },
      )
    const { stdout } = await chromium(`--window-size=${width},${FIRST_HEIGHT}`, '--dump-dom')
    const [, height, failed] = /data-height="(\d+)" data-failed="([^"]*)"/.exec(stdout) ?? []
    if (height === undefined) throw new Error('the page was not drawn')
    if (failed !== '') throw new Error(`mermaid: ${failed}`)
    await chromium(`--window-size=${width},${height}`, `--screenshot=${file}`)
    return (await stat(file)).size
  } finally {
    await rm(dir, { recursive: true, force: true })
  }
}

/** Converts markdown to a self-contained HTML page. Folds stay closed, as on GitHub. */
const renderHtml = async (markdown: string, theme: Theme): Promise<string> => {
  const mermaid = await readFile(resolveMermaidModule('mermaid/dist/mermaid.min.js'), 'utf8')
  const renderer = new marked.Renderer()
  const code = renderer.code.bind(renderer)
  renderer.code = (token) => {
    if (token.lang === 'diff') return code(token).replace(/^((?:<pre><code[^>]*>)?)([-+].*)$/gm, colouredLine)
    if (token.lang !== 'mermaid') return code(token)
    return `<pre class="mermaid">${token.text.replace(/&/g, '&amp;').replace(/</g, '&lt;')}</pre>`
  }
  const body = await marked.parse(markdown, { renderer, gfm: true })
  return `<!doctype html><meta charset="utf-8"><style>${COLOURS[theme]}${STYLE}</style><article>${body}</article>
<script>${mermaid.replace(/<\/script/g, '<\\/script')}</script>
<script>
mermaid.initialize({ startOnLoad: false, theme: '${theme === 'dark' ? 'dark' : 'default'}' })
mermaid.run().then(() => '', (error) => String(error.message ?? error)).then((failed) => {
  document.body.dataset.height = Math.ceil(document.querySelector('article').getBoundingClientRect().bottom + 24)
  document.body.dataset.failed = failed
})
</script>`
}

/** Colours an added or removed line of a diff, as GitHub does. */
const colouredLine = (_: string, before: string, line: string): string =>
  `${before}<span class="${line.startsWith('+') ? 'added' : 'removed'}">${line}</span>`

const COLOURS: Readonly<Record<Theme, string>> = {
  light: `:root { --back: #fff; --text: #1f2328; --line: #d1d9e0; --soft: #f6f8fa; --link: #0969da;
  --added: #116329; --added-back: #dafbe1; --removed: #82071e; --removed-back: #ffebe9 }`,
  dark: `:root { --back: #0d1117; --text: #f0f6fc; --line: #3d444d; --soft: #151b23; --link: #4493f8;
  --added: #aff5b4; --added-back: #033a16; --removed: #ffdcd7; --removed-back: #67060c }`,
}

/** An approximation of GitHub's style. */
const STYLE = `
body { margin: 0; background: var(--back); color: var(--text); font: 14px/1.5 'DejaVu Sans', sans-serif; }
article { margin: 20px 24px; }
h2 { font-size: 21px; border-bottom: 1px solid var(--line); padding-bottom: 6px; margin: 0 0 14px; }
h3 { font-size: 17px; margin: 22px 0 12px; }
table { border-collapse: collapse; display: block; max-width: 100%; overflow: auto; margin: 0 0 14px; font-size: 12.5px; }
th, td { border: 1px solid var(--line); padding: 5px 11px; text-align: left; }
tr:nth-child(2n) td { background: var(--soft); }
pre { background: var(--soft); border-radius: 6px; padding: 14px; font: 12px/1.45 monospace; overflow: auto; }
pre.mermaid { background: none; border: 1px solid var(--line); text-align: center; padding: 8px; }
code { font-family: monospace; }
.added { color: var(--added); background: var(--added-back); }
.removed { color: var(--removed); background: var(--removed-back); }
details { margin: 0 0 14px; }
ul { padding-left: 24px; }
a { color: var(--link); }
`
