import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { parseAllDocuments } from 'yaml'
import { readActionWithoutPlaceholders } from '../../script/generators/action-tables.js'
import { NOT_ON_GITLAB } from '../../script/generators/gitlab-template.js'
import { SECRET_INPUTS, variableOf } from '../../src/inputs/table.js'

const file = (name: string): string => readFileSync(new URL(`../../${name}`, import.meta.url), 'utf8')
const yaml = file('action.yml')
const { inputs, outputs } = readActionWithoutPlaceholders(yaml)

describe('node24/action.yml', () => {
  it('differs from action.yml only in the runtime and the paths of the bundles', () => {
    const [old, made] = [yaml.split('\n'), file('node24/action.yml').split('\n')]
    expect(made).toHaveLength(old.length)
    expect(made.flatMap((line, at) => (line === old[at] ? [] : [`${old[at]} -> ${line}`]))).toEqual([
      '  using: node20 ->   using: node24',
      '  main: dist/index.js ->   main: ../dist/index.js',
      '  post: dist/post.js ->   post: ../dist/post.js',
    ])
  })
})

interface Template {
  readonly spec: { readonly inputs: Record<string, { description?: string; default?: string }> }
}

interface Job {
  readonly variables: Record<string, string | { value: string; expand: boolean }>
  readonly artifacts: { readonly reports: Record<string, string> }
}

describe('the GitLab component', () => {
  const text = file('templates/etcd-deploy.yml')
  const [spec, jobs] = parseAllDocuments(text).map((document) => document.toJS() as unknown)
  const offered = (spec as Template).spec.inputs
  const [job] = Object.values(jobs as Record<string, Job>)
  const handed = Object.keys(inputs).filter((name) => offered[name] !== undefined)

  it('has every input of action.yml with its default, except credentials and those for GitHub', () => {
    const missing = Object.keys(inputs).filter((name) => ![...handed, ...NOT_ON_GITLAB].includes(name))
    expect(missing.sort()).toEqual(
      [...SECRET_INPUTS, 'ssh-known-hosts'].filter((name) => !NOT_ON_GITLAB.includes(name)).sort(),
    )
    for (const name of handed) expect(offered[name]?.default).toBe(inputs[name]?.default ?? '')
    for (const name of missing) expect(text).toContain(`\n#   ${variableOf(name)}`)
  })

  it('has no key in its header that GitLab before 18.10 rejects', () => {
    expect(Object.keys((spec as Template).spec)).toEqual(['inputs'])
  })

  it('passes each input in its ETCD_DEPLOY_ variable', () => {
    const valueOf = (name: string): string | undefined => {
      const variable = job?.variables[variableOf(name)]
      return typeof variable === 'object' ? variable.value : variable
    }
    for (const name of handed) expect(valueOf(name)).toBe(`$[[ inputs.${name} ]]`)
  })

  it('uses exactly the inputs that it declares', () => {
    const used = [...text.matchAll(/\$\[\[ inputs\.([a-z0-9-]+) \]\]/g)].map(([, name]) => name)
    expect([...new Set(used)].sort()).toEqual(Object.keys(offered).sort())
  })

  it('does not let GitLab expand the variables in hook commands', () => {
    for (const name of ['BEFORE_MEMBER', 'AFTER_MEMBER'])
      expect(job?.variables[`ETCD_DEPLOY_${name}`]).toMatchObject({ expand: false })
  })
})

describe('src/inputs/action.json', () => {
  it('has the inputs and the outputs of action.yml', () => {
    const made = JSON.parse(file('src/inputs/action.json')) as Record<string, { name: string }[]>
    expect(made['inputs']?.map(({ name }) => name)).toEqual(Object.keys(inputs))
    expect(made['outputs']?.map(({ name }) => name)).toEqual(Object.keys(outputs))
  })
})
