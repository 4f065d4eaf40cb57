import { existsSync, readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { parse, parseAllDocuments } from 'yaml'
import { FILES } from '../../src/ci/files.js'
import { MASKED_INPUTS, INPUT_NAMES, type InputName } from '../../src/inputs/table.js'

const path = (name: string): URL => new URL(`../../${name}`, import.meta.url)
const file = (name: string): string => readFileSync(path(name), 'utf8')
const page = file('docs/other-ci.md')
const cliPage = file('docs/cli.md')

/** Returns the code blocks of a page in one language. */
const blocks = (language: string, of = page): readonly string[] =>
  [...of.matchAll(new RegExp(`\`\`\`${language}\\n([\\s\\S]*?)\`\`\``, 'g'))].map(([, text]) => text ?? '')

describe('docs/other-ci.md and docs/cli.md', () => {
  it('use only inputs that the GitLab component has', () => {
    const { include } = parse(blocks('yaml')[0] ?? '') as { include: readonly { inputs: object }[] }
    const [spec] = parseAllDocuments(file('templates/etcd-deploy.yml'))
    const { inputs } = (spec?.toJS() as { spec: { inputs: Record<string, { default?: string }> } }).spec
    const needed = Object.keys(inputs).filter((name) => inputs[name]?.default === undefined)
    expect(include).toHaveLength(2)
    for (const given of include.map((each) => Object.keys(each.inputs))) {
      expect(Object.keys(inputs)).toEqual(expect.arrayContaining(given))
      expect(given).toEqual(expect.arrayContaining(needed))
    }
  })

  it('use only plugin settings that are inputs', () => {
    const { steps } = parse(blocks('yaml')[1] ?? '') as { steps: [{ settings: object }] }
    expect(INPUT_NAMES).toEqual(expect.arrayContaining(Object.keys(steps[0].settings)))
  })

  it('use only flags that are inputs, and pass secrets only as files', () => {
    const used = [
      ...blocks('groovy'),
      ...blocks('sh', cliPage).filter((text) => text.includes('--hosts')),
    ].flatMap((text) => [...text.matchAll(/--([a-z-]+)([= ]\S*)/g)])
    expect(used.length).toBeGreaterThan(8)
    for (const [, name, value] of used) {
      expect(INPUT_NAMES).toContain(name)
      if (MASKED_INPUTS.has(name as InputName)) expect(value).toMatch(/^[= ]@/)
    }
  })

  it('list every result file', () => {
    for (const name of Object.values(FILES)) expect(cliPage).toContain(`| \`${name}\` `)
  })
})

describe('the container image', () => {
  const lines = file('Dockerfile').split('\n')

  it('copies files that exist and that .dockerignore allows', () => {
    const [, ...copied] =
      lines
        .find((line) => line.startsWith('COPY '))
        ?.split(' ')
        .slice(0, -1) ?? []
    expect(copied).toEqual(['dist/*index.js', 'dist/licenses.txt'])
    for (const name of copied) {
      expect(existsSync(path(name.replace('*', '')))).toBe(true)
      expect(file('.dockerignore').split('\n')).toContain(`!${name}`)
    }
  })

  it('uses the Node version that the end-to-end tests use', () => {
    const { devDependencies } = JSON.parse(file('lab/node-versions/package.json')) as {
      devDependencies: Record<string, string>
    }
    expect(lines).toContain(`FROM node:${devDependencies['node26']!.split('@')[1]}-bookworm-slim`)
  })

  it("starts the package's CLI under the name that GitLab jobs call", () => {
    const { bin } = JSON.parse(file('package.json')) as { bin: Record<string, string> }
    expect(bin).toEqual({ 'etcd-deploy': 'dist/index.js' })
    expect(lines).toContain('ENTRYPOINT ["/usr/local/bin/etcd-deploy"]')
    expect(file('Dockerfile')).toContain(' /usr/local/bin/etcd-deploy\n')
    expect(file('templates/etcd-deploy.yml')).toContain('\n    - etcd-deploy\n')
  })
})
