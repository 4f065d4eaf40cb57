import { spawnSync } from 'node:child_process'
import { describe, expect, it, test } from 'vitest'
import { partPaths, readShell, scriptPaths, shellScript } from '../../script/generators/shell-json.js'
import { sh } from '../../src/host/scripts.js'
import { SHELLS } from '../host/local-session.js'

const scripts: Readonly<Record<string, string>> = sh

describe('the bundled host scripts in src/host/sh.json', () => {
  test.each(SHELLS)('have no syntax errors for $name', ({ argv: [shell = '', ...flags] }) => {
    const wrong = Object.entries(scripts).flatMap(([name, input]) => {
      const { status, stderr } = spawnSync(shell, [...flags, '-n'], { input, encoding: 'utf8' })
      return status === 0 && stderr === '' ? [] : [`${name}: ${stderr}`]
    })
    expect(wrong).toEqual([])
  })

  it('include every library script, and only those', () => {
    const texts = [...scriptPaths(), ...partPaths()].map(readShell)
    const included = texts.flatMap((text) => [...text.matchAll(/^\s*\. (\S+)$/gm)].map(([, path]) => path))
    expect([...new Set([...included, 'lib/head.sh'])].sort()).toEqual(partPaths().toSorted())
  })

  it('are all self-contained', () => {
    expect(Object.keys(scripts).filter((name) => /^\s*\. /m.test(scripts[name] ?? ''))).toEqual([])
  })

  it('identify etcd-deploy in the header of each script that stays on a host', () => {
    const titled = Object.keys(scripts).filter((name) => scripts[name]?.includes('\n# '))
    expect(titled).toEqual(['auth-timer', 'rollback'])
    expect(sh['auth-timer']).toMatch(/^#!\/bin\/sh\n# Left by etcd-deploy /)
    expect(sh.rollback).toMatch(/^#!\/bin\/sh\n# Left by etcd-deploy [^]*?\n(?!#)set -u\n/)
  })
})

describe('a bundled host script', () => {
  const FILES: Readonly<Record<string, string>> = {
    'lib/head.sh': '# Of all.\nset -u\n',
    'lib/one.sh': '# One.\n\none() { :; }\n',
    'lib/two.sh': '. lib/one.sh\ntwo() { one; }\n',
  }
  const made = (text: string): string => shellScript(text, (path) => FILES[path] ?? `no ${path}`)

  test.each([
    ['starts with lib/head.sh', 'echo\n', 'set -u\necho\n'],
    [
      'strips comment lines and blank lines',
      '# What.\n\nif x; then\n  # Why.\n  y # z\nfi\n',
      'set -u\nif x; then\n  y # z\nfi\n',
    ],
    ['inlines an included file', 'a=1\n. lib/one.sh\none\n', 'set -u\na=1\none() { :; }\none\n'],
    [
      'inlines a nested include only once',
      '. lib/two.sh\n. lib/one.sh\ntwo\n',
      'set -u\none() { :; }\ntwo() { one; }\ntwo\n',
    ],
    [
      'keeps the header comment after a shebang',
      '#!/bin/sh\n# Whose.\n\n# How.\nx\n',
      '#!/bin/sh\n# Whose.\nset -u\nx\n',
    ],
  ])('%s', (_what, text, script) => expect(made(text)).toBe(script))
})
