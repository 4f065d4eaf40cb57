import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { runInNewContext } from 'node:vm'
import { expect, onTestFinished, test } from 'vitest'

const BUNDLE = `(function() { return {
name: 'outer', package:
/***/ (function(longName) {
return longName * 2
/***/ }), module:
/***/ (function(first) {
;// CONCATENATED MODULE: ./src/own.ts
const text = \`
// no comment
\`;
const sum = (a, b = 2) =>
  // A line break after return would end the statement.
  a + b;
const object = () => ({ sign: 'µ' });
const later = async(a) => { return await a };
const adder = (a) => (b) => a + b;
const own = () => this.name;
const given = () => arguments[0];
const bare = a => a;
const open = () => { return 'open' }
(first)
return later(7).then((seven) => [sum(1), object().sign, seven, adder(1)(4), own(), given(), bare(6), open(), text.trim(), this.package(4)].join());
/***/ })
}.module('argument') })()`

test('the rewritten bundle has the same results, with plain functions where that is safe', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'etcd-deploy-bundle-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const file = join(folder, 'index.js')
  writeFileSync(file, BUNDLE)
  execFileSync(process.execPath, ['script/faster-start.mjs', file])
  const rewritten = readFileSync(file, 'utf8')

  for (const code of [BUNDLE, rewritten])
    expect(await runInNewContext(code)).toBe('3,µ,7,5,outer,argument,6,open,// no comment,8')
  expect(rewritten).not.toMatch(/longName|A line break/)
  expect(rewritten.match(/\b\w+(?= = (?:async )?function)/g)).toEqual(['sum', 'object', 'later', 'adder'])
})
